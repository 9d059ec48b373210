/**
 * The simulated servers in the pods of the deterministic world, and the operator's probe and
 * control of them.
 *
 * <p>Pods and claims drive the model of {@link io.acko.adapters.simulation.server}; what the probe
 * and the control tell was read from info answers.
 */
@NullMarked
package io.acko.adapters.simulation.aerospike;

import org.jspecify.annotations.NullMarked;
