/**
 * Invariants that are checked during every simulation run, one class each.
 *
 * <p>Oracles see the true state of the simulation. Most apply to every run. {@link
 * DurabilityOracle} and {@link LastReplicaOracle} need a client workload. {@link RevertOracle}
 * applies to a fifth of the runs outside the short profile. The counts of {@link WriteBudgetOracle}
 * are compared only in crash-point tests.
 */
@NullMarked
package io.acko.adapters.simulation.oracle;

import org.jspecify.annotations.NullMarked;
