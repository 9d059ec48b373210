package io.acko.domain.disruption;

import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ClusterStableResponse;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.MigrationStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Detects migrations that only a restart can resume, so that waiting for a stable cluster would
 * block the cure. Server 8.1.2 has two causes:
 *
 * <ul>
 *   <li>Nodes that joined with different replication factors keep their old partition maps until a
 *       member leaves. Making the factors equal does not help, and {@code recluster} is rejected.
 *   <li>A node without free blocks acknowledges no migrated records until it restarts with more.
 * </ul>
 */
public final class StalledMigrations {
  /**
   * After each cluster change every cluster looks stalled for milliseconds, or seconds on a slow
   * host.
   */
  static final Duration STALL_THRESHOLD = Duration.ofMinutes(2);

  static final String MESSAGE =
      "no Aerospike node allows migrations. If this lasts for minutes, the nodes "
          + "joined with different replication factors and one of them must restart. The "
          + "operator restarts one if no node has changed since the cluster was last "
          + "stable. Otherwise run kubectl delete pod on one pod, which loses the "
          + "in-memory data that only this pod holds";

  /** How long the partitions that remain for a full node must stay the same. */
  private static final Duration NO_PROGRESS = Duration.ofSeconds(30);

  private StalledMigrations() {}

  /** Returns whether every member serves, and only the restart of these pods can end a stall. */
  static boolean endsWithRestartOf(SafetyContext context, List<String> pods) {

    return (isStalledWithAllReplicas(context) || awaitsFreeBlocks(context, pods))
        && context.members().stream()
            .allMatch(name -> context.pod(name).filter(ObservedPod::isServerReady).isPresent());
  }

  /** The pods may hold the only replica of some records, so all data has to be on PVCs. */
  private static boolean awaitsFreeBlocks(SafetyContext context, List<String> pods) {
    long remaining =
        context.nodes().stream()
            .mapToLong(node -> node.migrations().partitionsRemaining().known().orElse(0L))
            .sum();
    Optional<MigrationStatus> stored = context.observed().resource().status().migration();
    return remaining > 0
        && stored
            .filter(before -> before.remainingPartitions() == remaining)
            .filter(before -> !before.lastChecked().plus(NO_PROGRESS).isAfter(context.now()))
            .isPresent()
        && MembershipChecks.rebalanced(context).isEmpty()
        && pods.stream().allMatch(pod -> StopWritesCheck.getsFreeBlocks(context, pod))
        && StopWritesCheck.lostInRestart(context).isEmpty();
  }

  /**
   * Returns whether a stalled cluster is known to hold every replica: it has the last stable
   * cluster key and no process has restarted since. A restart is then as safe as in a stable
   * cluster.
   */
  public static boolean isStalledWithAllReplicas(SafetyContext context) {
    return context.members().size() > 1
        && isStalled(context)
        && all(
            context,
            node ->
                node.membership()
                    .stability()
                    .known()
                    .filter(StalledMigrations::isUnstable)
                    .isPresent())
        && all(context, node -> node.migrations().partitionGeneration().map(n -> n >= 0).is(true))
        && MembershipChecks.migrations(context).isEmpty()
        && matchesLastStable(context);
  }

  private static boolean isUnstable(ClusterStableResponse stability) {
    return stability instanceof ClusterStableResponse.Unstable;
  }

  private static boolean matchesLastStable(SafetyContext context) {
    Map<String, Uid> pods = context.uids(context.members());
    return context.operatorState().disruption().lostNodes().isEmpty()
        && NodeLossChecks.lostNodes(context).isEmpty()
        && context
            .operatorState()
            .disruption()
            .lastStable()
            .filter(stable -> stable.pods().equals(pods))
            .filter(
                stable -> MembershipChecks.key(context).equals(Optional.of(stable.clusterKey())))
            .isPresent();
  }

  /**
   * Returns whether all nodes form one cluster and none allows migrations, which may be temporary.
   */
  static boolean isStalled(SafetyContext context) {
    return !context.members().isEmpty()
        && context.nodes().size() == context.members().size()
        && all(context, node -> node.migrations().allowed().is(false))
        && all(context, node -> node.membership().member().is(true))
        && MembershipChecks.size(context).isEmpty()
        && MembershipChecks.checkSameKey(context).isEmpty();
  }

  private static boolean all(SafetyContext context, Predicate<AerospikeNodeInfo> condition) {
    return context.nodes().stream().allMatch(condition);
  }
}
