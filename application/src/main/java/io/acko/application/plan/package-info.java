/**
 * Previews the effect of a spec change, for {@code acko plan} and {@code acko render}.
 *
 * <p>A preview runs the real reconciler on the observed state with the proposed spec, so it cannot
 * diverge from the operator's behaviour. It never writes.
 */
@NullMarked
package io.acko.application.plan;

import org.jspecify.annotations.NullMarked;
