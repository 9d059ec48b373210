/**
 * The validation rules, with one class per topic. {@code RuleCatalog} lists them all, so that the
 * webhook, the reconcile and the CLI apply the same rules.
 */
@NullMarked
package io.acko.domain.admission.rules;

import org.jspecify.annotations.NullMarked;
