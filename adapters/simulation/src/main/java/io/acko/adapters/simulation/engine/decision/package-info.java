/**
 * Records and replays the random choices of a run.
 *
 * <p>Shrinking reduces a failing run to the few choices that cause the failure. A seed alone cannot
 * be shrunk, because removing one event would shift every later draw. A script of recorded choices
 * can be shrunk, because removing one choice leaves the other choices unchanged. Add new faults
 * through {@link io.acko.adapters.simulation.engine.decision.FaultScheduler}. Other randomness,
 * such as latency, still follows the seed but cannot be shrunk.
 */
@NullMarked
package io.acko.adapters.simulation.engine.decision;

import org.jspecify.annotations.NullMarked;
