package io.acko.domain.status;

import io.acko.domain.spec.Uid;
import java.time.Instant;

/**
 * An Aerospike node that has left its cluster.
 *
 * @param pod the UID of its pod; a recreated pod with the same name runs a different node
 * @param clusterKey the key of the cluster that it left
 * @param since when it was first observed to be missing
 * @param evicted whether it left by an eviction that the PDB allowed
 */
public record LostNode(Uid pod, String clusterKey, Instant since, boolean evicted) {}
