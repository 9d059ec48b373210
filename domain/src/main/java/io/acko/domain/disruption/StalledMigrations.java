package io.acko.domain.disruption;

import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ClusterStableResponse;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Detects a cluster whose nodes joined with different replication factors.
 *
 * <p>The nodes keep serving with their old partition maps, but never migrate. Making the factors
 * equal does not help, and {@code recluster} is rejected. The stall ends only when a member leaves
 * (server 8.1.2).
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

  private StalledMigrations() {}

  /**
   * Returns whether a stalled cluster is known to hold every replica: it has the last stable
   * cluster key and no process has restarted since. A restart is then as safe as in a stable
   * cluster.
   */
  public static boolean isStalledWithAllReplicas(
      ObservedCluster observed, PersistedOperatorState state, Instant now) {
    return isStalledWithAllReplicas(SafetyContext.withoutTarget(observed, state, now));
  }

  static boolean isStalledWithAllReplicas(SafetyContext context) {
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
