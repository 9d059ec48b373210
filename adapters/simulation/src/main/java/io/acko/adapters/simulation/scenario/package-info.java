/**
 * Complete simulation runs: a user, faults and the operator, checked by all oracles (the
 * correctness checks of the simulation).
 *
 * <p>Not modeled:
 *
 * <ul>
 *   <li>scheduling constraints other than pod count, taints, node names and anti-affinity;
 *   <li>more failures than the replication factor tolerates (in that case, only the disruptions
 *       that the operator itself causes are checked);
 *   <li>two active leaders (a former leader sends its pending write and exits) and lease renewal;
 *   <li>network partitions that isolate more than one server or the operator;
 *   <li>the HTTP requests of informers, which the Kubernetes adapter's tests cover;
 *   <li>TLS, DNS, pod networking and the kernel.
 * </ul>
 */
@NullMarked
package io.acko.adapters.simulation.scenario;

import org.jspecify.annotations.NullMarked;
