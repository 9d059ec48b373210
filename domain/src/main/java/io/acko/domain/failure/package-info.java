/**
 * Failures, validation findings and unknown readings as values. The kind of a failure decides
 * whether the operator retries automatically.
 */
@NullMarked
package io.acko.domain.failure;

import org.jspecify.annotations.NullMarked;
