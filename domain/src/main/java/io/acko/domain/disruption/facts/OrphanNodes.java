package io.acko.domain.disruption.facts;

import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedMembership;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import java.time.Duration;

/**
 * Detects orphans: Aerospike nodes that could not join the cluster, because they started while the
 * nodes had different replication factors.
 *
 * <p>An orphan's report is contradictory: it claims to be a member, but its cluster size is 0.
 * Migrations stay stalled until a member leaves, even after the factors are equal again (server
 * 8.1.2). An orphan owns no partitions, so restarting it loses no data.
 *
 * <p>Every node gives that report for a moment while it joins. A node therefore counts as an orphan
 * at once only if its factor differs from that of another node, and otherwise after two minutes.
 *
 * <p>A node that has formed a cluster of its own is not an orphan. It may receive a write at any
 * time, and it rejoins without a restart: see {@link StalledMigrations}.
 */
public final class OrphanNodes {

  /** How long a starting node may take to join the cluster, even on a slow host. */
  static final Duration TIME_TO_JOIN = Duration.ofMinutes(2);

  private OrphanNodes() {}

  /** Returns whether the pod is an orphan; false if any required value is unknown. */
  public static boolean isOrphan(ObservedCluster observed, String pod) {
    return observed
        .node(pod)
        .known()
        .filter(node -> hadTimeToJoin(node) || isKeptOutByFactor(observed, node))
        .filter(node -> !hasLostCluster(node))
        .filter(OrphanNodes::isOrphan)
        .isPresent();
  }

  /**
   * Returns whether the pod runs a node that has no partition map, and cannot join because the
   * cluster has its maximum size; false if any required value is unknown.
   */
  public static boolean isExcessNode(ObservedCluster observed, String pod) {
    return observed.node(pod).map(OrphanNodes::hasNeverJoined).is(true)
        && observed.servers().stream()
                .flatMap(other -> observed.node(other.pod()).known().stream())
                .filter(other -> other.membership().size().is(ClusterSpec.MAX_SIZE))
                .count()
            == ClusterSpec.MAX_SIZE;
  }

  /** Returns whether the server has had no partition map since its start; false if unknown. */
  public static boolean hasNeverJoined(AerospikeNodeInfo node) {
    return node.migrations().partitionGeneration().map(generation -> generation < 0).is(true);
  }

  /**
   * Returns whether the node's cluster has shrunk below {@code min-cluster-size}. Such a node keeps
   * its records in memory, so a restart would lose them. Only such a node reports unavailable
   * partitions (server 8.1.2).
   */
  static boolean hasLostCluster(AerospikeNodeInfo node) {
    return node.namespaces().known().stream()
        .flatMap(all -> all.values().stream())
        .anyMatch(one -> one.partitions().unavailable().map(count -> count > 0).is(true));
  }

  /**
   * Returns whether the node has never joined, and has met a node with another replication factor.
   * The nodes then abandon the new cluster, and do not try again until the membership changes
   * ({@code exchange.c:2726}, server 8.1.2).
   */
  private static boolean isKeptOutByFactor(ObservedCluster observed, AerospikeNodeInfo node) {
    if (!hasNeverJoined(node) || !(ReplicationFactors.of(node) instanceof Reading.Known(var own))) {
      return false;
    }
    return observed.startedServers().stream()
        .flatMap(server -> observed.node(server.pod()).known().stream())
        .filter(other -> other.membership().member().is(true))
        .filter(other -> other.migrations().allowed().is(false))
        .anyMatch(other -> ReplicationFactors.of(other).map(own::differFrom).is(true));
  }

  /** Returns whether the node has run long enough to join. */
  private static boolean hadTimeToJoin(AerospikeNodeInfo node) {
    return node.host().uptime().map(up -> up.compareTo(TIME_TO_JOIN) > 0).is(true);
  }

  private static boolean isOrphan(AerospikeNodeInfo node) {
    return node.membership().size().is(0)
        && node.membership().key().is(ObservedMembership.NO_CLUSTER)
        && node.membership().member().is(true)
        && node.membership().integrity().is(true)
        && node.migrations().allowed().is(false);
  }
}
