package io.acko.adapters.simulation.api;

import io.acko.domain.api.PublicApi;

/**
 * What the simulated clients have deleted, in all namespaces.
 *
 * @param deleted the records with an acknowledged delete
 * @param returned the deleted records that a client can read again
 */
@PublicApi
public record Deletes(long deleted, long returned) {}
