package io.acko.domain.disruption.facts;

import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.WaitingServers;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.status.MigrationStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Detects migrations that cannot finish by themselves. The fix for such a stall must not wait for a
 * stable cluster. In server 8.1.2, a stall has two possible causes:
 *
 * <ul>
 *   <li>If nodes have different replication factors when they connect to each other, they keep
 *       their old cluster keys and partition maps until the membership changes. Making the factors
 *       equal does not help, and {@code recluster} is rejected. {@link #isStalled(ObservedCluster)}
 *       detects this stall.
 *   <li>A node without free storage blocks acknowledges no migrated records until it restarts with
 *       more storage, or until a pod that lacks the namespace starts with it and takes its share.
 *       {@code endsWithRestartOf} detects this stall.
 * </ul>
 */
public final class StalledMigrations {
  /**
   * How long {@link #isStalled(ObservedCluster)} must stay true before {@code
   * ReplicationFactorPolicy} makes a node rejoin. After each membership change, even a healthy
   * cluster looks stalled for milliseconds, or for seconds on a slow host. {@code OrphanNodes}
   * gives a starting node the same time to join, unless its factor shows that it cannot.
   *
   * <p>The stall of a node without free blocks has its own threshold, {@code NO_PROGRESS}.
   */
  public static final Duration STALL_THRESHOLD = OrphanNodes.TIME_TO_JOIN;

  /** Explains a stall that follows different replication factors. */
  public static final String MESSAGE =
      "no Aerospike node allows migrations. If this lasts, either the network between the pods loses packets, or the nodes met with different replication factors. The operator makes them rejoin after two minutes";

  /**
   * How long the number of partitions left to migrate must stay the same before a full node counts
   * as stalled.
   */
  static final Duration NO_PROGRESS = Duration.ofSeconds(30);

  private StalledMigrations() {}

  /**
   * Returns whether migrations are stalled on nodes without free blocks, and a restart of these
   * pods would end the stall. The result is false unless every member of the cluster serves
   * requests.
   */
  static boolean endsWithRestartOf(SafetyContext context, List<String> pods) {
    return (awaitsFreeBlocks(context, pods) || awaitsNamespaceOn(context, pods))
        && context.members().stream()
            .allMatch(name -> context.pod(name).filter(ObservedPod::isServerReady).isPresent());
  }

  /**
   * Returns whether migrations are stuck because these pods have no free blocks, and a restart
   * gives them more blocks. The pods may hold the only replica of some records, so all data has to
   * be on PVCs.
   */
  private static boolean awaitsFreeBlocks(SafetyContext context, List<String> pods) {
    return makeNoProgress(context)
        && pods.stream().allMatch(pod -> FullNodes.getsFreeBlocks(context, pod))
        && NonPersistentNamespaces.lostInPlannedRestart(context.observed().resource()).isEmpty();
  }

  /**
   * Returns whether migrations are stuck because these pods lack a namespace for which other nodes
   * have no free blocks. The stall holds up the migrations of every namespace, so the pods must
   * return with all the records that they have.
   */
  private static boolean awaitsNamespaceOn(SafetyContext context, List<String> pods) {
    return makeNoProgress(context)
        && pods.stream()
            .allMatch(pod -> relievesFullNode(context, pod) && keepsRecords(context, pod));
  }

  private static boolean keepsRecords(SafetyContext context, String pod) {
    SuccessorStorage successor = new SuccessorStorage(context, pod);
    return successor.namespaces().stream().allMatch(name -> successor.loss(name).isEmpty());
  }

  private static boolean relievesFullNode(SafetyContext context, String pod) {
    return FullNodes.of(context).stream()
        .filter(FullNodes.Node::isOutOfBlocks)
        .anyMatch(node -> FullNodes.getsNamespace(context, pod, node.name()));
  }

  /**
   * Returns whether migrations are stuck on nodes without free blocks, and no restart will end
   * that.
   */
  public static boolean needRoomWithoutRestart(SafetyContext context) {
    List<String> full =
        FullNodes.of(context).stream()
            .filter(FullNodes.Node::isOutOfBlocks)
            .map(FullNodes.Node::pod)
            .toList();
    return !full.isEmpty()
        && makeNoProgress(context)
        && !awaitsFreeBlocks(context, full)
        && context.members().stream().noneMatch(pod -> awaitsNamespaceOn(context, List.of(pod)));
  }

  private static boolean makeNoProgress(SafetyContext context) {
    long remaining =
        context.nodes().stream()
            .mapToLong(node -> node.migrations().partitionsRemaining().known().orElse(0L))
            .sum();
    Optional<MigrationStatus> stored = context.observed().resource().status().migration();
    return remaining > 0
        && stored
            .filter(before -> before.remainingPartitions() == remaining)
            // Despite its name, lastChecked is when the number of remaining partitions last
            // changed. That must be at least NO_PROGRESS ago.
            .filter(before -> !before.lastChecked().plus(NO_PROGRESS).isAfter(context.now()))
            .isPresent()
        && context.nodes().stream().allMatch(StalledMigrations::hasRebalanced);
  }

  /**
   * Detects the stall that follows different replication factors. Returns whether all serving nodes
   * are connected to each other but no node allows migrations, which may be temporary. Cluster keys
   * are not compared, because they differ if the stall began after a network partition.
   */
  public static boolean isStalled(ObservedCluster observed) {
    List<AerospikeEndpoint> servers = observed.servers();
    // The others count a silent server whose factor has caused the stall, even after a revert.
    long silent =
        observed.pods().stream()
            .filter(pod -> WaitingServers.isWaiting(observed, pod.name()))
            .count();
    return servers.size() > 1
        && servers.stream()
            .allMatch(
                server ->
                    observed
                        .node(server.pod())
                        .map(
                            node ->
                                isStalled(node, servers.size())
                                    || isStalled(node, servers.size() + (int) silent))
                        .is(true));
  }

  private static boolean isStalled(AerospikeNodeInfo node, int size) {
    return node.migrations().allowed().is(false)
        && node.membership().member().is(true)
        && node.namespaces()
            .map(all -> all.values().stream().anyMatch(one -> one.clusterSize().is(size)))
            .is(true);
  }

  private static boolean hasRebalanced(AerospikeNodeInfo node) {
    return node.migrations().allowed().is(true)
        && node.migrations().partitionGeneration().map(generation -> generation >= 0).is(true);
  }
}
