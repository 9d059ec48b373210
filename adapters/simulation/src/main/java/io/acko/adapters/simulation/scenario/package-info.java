/**
 * Whole runs: a user, faults and an operator from one seed, judged by all oracles.
 *
 * <p>Not modelled, so that no run says anything of it:
 *
 * <ul>
 *   <li>what pods ask of a host beside memory, its taint, its name and to be alone on it;
 *   <li>losses beyond the number of copies: the operator answers there for what it takes itself
 *       (ADR 0043);
 *   <li>two operators that both go on: one that was overtaken makes the one write that it had
 *       decided on and ends. A lease is held or not; its renewal has tests of its own;
 *   <li>partitions of the network that cut off more than single servers or the operator, and
 *       servers that stop writes for their clocks;
 *   <li>the requests behind caches, which are lists and watches here, and are made at depth W;
 *   <li>TLS, DNS, the network of pods, the kernel, pauses below the ports.
 * </ul>
 */
@NullMarked
package io.acko.adapters.simulation.scenario;

import org.jspecify.annotations.NullMarked;
