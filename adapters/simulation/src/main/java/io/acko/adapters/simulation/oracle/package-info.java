/**
 * The oracles of the simulation. An oracle is a class that checks an invariant during a run. It
 * sees the true state of the simulation, and not only what the operator has observed.
 *
 * <p>Most oracles apply to every run. Some need a special run, for example:
 *
 * <ul>
 *   <li>{@link DurabilityOracle} and {@link LastReplicaOracle} need a client that writes.
 *   <li>{@link RevertOracle} needs a run that changes the spec and reverts it.
 *   <li>The counts of {@link WriteBudgetOracle} are compared only in tests that crash the operator
 *       at a chosen point.
 * </ul>
 */
@NullMarked
package io.acko.adapters.simulation.oracle;

import org.jspecify.annotations.NullMarked;
