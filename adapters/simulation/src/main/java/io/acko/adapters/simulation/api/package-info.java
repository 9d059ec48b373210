/**
 * The API for tests that run the operator against a simulated cluster. Start with {@link
 * io.acko.adapters.simulation.api.SimulatedCluster}. The simulator's other packages are internal.
 */
@NullMarked
package io.acko.adapters.simulation.api;

import org.jspecify.annotations.NullMarked;
