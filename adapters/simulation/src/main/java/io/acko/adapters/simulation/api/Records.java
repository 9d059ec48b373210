package io.acko.adapters.simulation.api;

import io.acko.domain.api.PublicApi;

/**
 * What the simulated clients have written, in all namespaces.
 *
 * @param written the records with an acknowledged write
 * @param lost the written records whose acknowledged value is gone
 * @param failedWrites the writes that were not acknowledged
 */
@PublicApi
public record Records(long written, long lost, long failedWrites) {}
