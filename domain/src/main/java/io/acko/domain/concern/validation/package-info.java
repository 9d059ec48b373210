/**
 * Validates the spec with the same rules as the admission webhook.
 *
 * <p>The webhook is optional, and an invalid value would otherwise crash one pod after another.
 */
@NullMarked
package io.acko.domain.concern.validation;

import org.jspecify.annotations.NullMarked;
