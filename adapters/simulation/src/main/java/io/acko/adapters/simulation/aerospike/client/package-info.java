/**
 * Simulated database clients.
 *
 * <p>No server statistic reveals lost records, so the simulation's checks compare the data with the
 * writes that clients saw acknowledged.
 */
@NullMarked
package io.acko.adapters.simulation.aerospike.client;

import org.jspecify.annotations.NullMarked;
