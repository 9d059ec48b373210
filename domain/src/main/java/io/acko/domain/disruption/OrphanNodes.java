package io.acko.domain.disruption;

import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedMembership;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.topology.RackTopology;
import java.util.Map;

/**
 * Detects Aerospike nodes that started while replication factors differed.
 *
 * <p>Such a node reports that it is a member but belongs to no cluster. Migrations stay stalled,
 * even after the factors are equal again, until a member leaves (server 8.1.2). The node owns no
 * partitions, so restarting it loses no data.
 *
 * <p>A node that discovered the others late stays in a single-node cluster with its own partition
 * map. It counts as an orphan only if it is empty and not ready. A ready one may get a write at any
 * time, and rejoins without a restart.
 */
public final class OrphanNodes {

  private OrphanNodes() {}

  /** Returns whether the pod is an orphan; false if any required value is unknown. */
  public static boolean isOrphan(ObservedCluster observed, String pod) {
    boolean isReady = observed.pod(pod).filter(ObservedPod::isServerReady).isPresent();
    return observed
        .node(pod)
        .known()
        .filter(OrphanNodes::hadTimeToJoin)
        .filter(
            node ->
                isOrphan(node)
                    || (!isReady
                        && isLeftAlone(node)
                        && RackTopology.of(observed).pods().size() != 1))
        .isPresent();
  }

  /**
   * Returns whether the pod runs a node that has no partition map and no records, and cannot join
   * because the cluster has its maximum size; false if any required value is unknown.
   */
  public static boolean isEmptyExcessNode(ObservedCluster observed, String pod) {
    return observed.node(pod).known().filter(OrphanNodes::holdsNothing).isPresent()
        && observed.servers().stream()
                .flatMap(other -> observed.node(other.pod()).known().stream())
                .filter(other -> other.membership().size().is(ClusterSpec.MAX_SIZE))
                .count()
            == ClusterSpec.MAX_SIZE;
  }

  private static boolean holdsNothing(AerospikeNodeInfo node) {
    return node.migrations().partitionGeneration().map(generation -> generation < 0).is(true)
        && node.namespaces()
            .map(
                all ->
                    !all.isEmpty() && all.values().stream().allMatch(one -> one.objects().is(0L)))
            .is(true);
  }

  /** Every node reports the values of an orphan for the first seconds after its start. */
  private static boolean hadTimeToJoin(AerospikeNodeInfo node) {
    return node.host()
        .uptime()
        .map(up -> up.compareTo(StalledMigrations.STALL_THRESHOLD) > 0)
        .is(true);
  }

  private static boolean isOrphan(AerospikeNodeInfo node) {
    return node.membership().size().is(0)
        && node.membership().key().is(ObservedMembership.NO_CLUSTER)
        && node.membership().member().is(true)
        && node.membership().integrity().is(true)
        && node.migrations().allowed().is(false);
  }

  private static boolean isLeftAlone(AerospikeNodeInfo node) {
    return node.membership().size().is(1)
        && node.membership().member().is(true)
        && node.membership().integrity().is(true)
        && node.migrations().allowed().is(false)
        && node.namespaces().map(OrphanNodes::areEmpty).is(true);
  }

  static boolean areEmpty(Map<String, ObservedNamespace> namespaces) {
    return !namespaces.isEmpty()
        && namespaces.values().stream().allMatch(one -> one.masterObjects().is(0L));
  }
}
