/**
 * An example of a custom adapter: an {@code AerospikeInfoReader} that replays recorded responses.
 *
 * <p>Implement the port, verify it with the port's contract test from {@code acko-port-contracts},
 * and override the binding with a Guice module. {@code SimulatedOperator} also accepts custom
 * Aerospike and Kubernetes adapters.
 */
@NullMarked
package io.acko.adapters.simulation.example;

import org.jspecify.annotations.NullMarked;
