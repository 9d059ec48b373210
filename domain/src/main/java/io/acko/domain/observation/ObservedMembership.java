package io.acko.domain.observation;

import io.acko.domain.failure.Reading;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One Aerospike node's view of its cluster (server 8.1.2).
 *
 * <p>For about two seconds after a member has left, the others still report the old size, key and
 * stability.
 *
 * @param size {@code cluster_size}; the old value while a new cluster forms, 0 without a cluster
 * @param key {@code cluster_key}; equal on all members, new after each change, {@code 0} without a
 *     cluster
 * @param generation {@code cluster_generation}: how many clusters this process has been a member of
 * @param integrity false while members are known to be missing
 * @param member false for a node without a cluster
 * @param duplicateIds {@code cluster_duplicate_nodes}: the IDs that several nodes use. A node with
 *     such an ID cannot join a cluster
 * @param connections {@code heartbeat_connections}: about one for each node that this node reaches,
 *     whether or not they have formed a cluster
 * @param stability the {@code cluster-stable} response for the number of queried nodes
 */
public record ObservedMembership(
    Reading<Integer> size,
    Reading<String> key,
    Reading<Integer> generation,
    Reading<Boolean> integrity,
    Reading<Boolean> member,
    Reading<String> duplicateIds,
    Reading<Integer> connections,
    Reading<ClusterStableResponse> stability) {

  /** The value of {@code cluster_key} on a node without a cluster. */
  public static final String NO_CLUSTER = "0";

  /** The value of {@code cluster_duplicate_nodes} if there are no duplicates. */
  public static final String NO_DUPLICATES = "null";

  /** Returns why the size, key, integrity or membership is unknown; empty if all four are known. */
  public Optional<String> unknown() {
    return Stream.of(size, key, integrity, member)
        .flatMap(reading -> reading.unknownReason().stream())
        .findFirst();
  }
}
