/**
 * The CRDs and their mapping to the domain model.
 *
 * <p>Resources are read leniently. A malformed resource must not stop the watch on the others, and
 * must still reach the validation rules.
 */
@NullMarked
package io.acko.adapters.crd;

import org.jspecify.annotations.NullMarked;
