package io.acko.domain.disruption.tracking;

import io.acko.domain.disruption.facts.FormedCluster;
import io.acko.domain.disruption.facts.NamespaceFacts;
import io.acko.domain.disruption.facts.RecordHolders;
import io.acko.domain.disruption.facts.RequiredMembers;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.StableClusterSnapshot;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Tracks which pods hold the stored records (the {@link RecordHolders}) while the cluster is not
 * stable.
 *
 * <p>When a pod stays away, the other nodes copy its records. Once they have finished, the cluster
 * has recovered: it is not stable, because a pod is missing, but it survives the next failure.
 */
final class RecoveryTracker {
  private RecoveryTracker() {}

  /**
   * If the cluster has recovered, records its members as the new holders. Otherwise adds the pods
   * that have joined to the known holders.
   */
  static DisruptionState track(DisruptionState state, SafetyContext context) {
    if (context.observed().objects(ObjectKind.PERSISTENT_VOLUME_CLAIM).findAny().isEmpty()) {
      return state;
    }
    Optional<RecordHolders> holders = RecordHolders.latest(context);
    List<FormedCluster> clusters = FormedCluster.allOf(context.observed());
    if (clusters.size() == 1 && clusters.getFirst().hasFinishedMigrations()) {
      FormedCluster cluster = clusters.getFirst();
      if (holders
          .map(known -> hasRecovered(cluster, known))
          .orElseGet(() -> startsHistory(cluster, context))) {
        return state.withHolders(snapshot(context, cluster.key(), cluster.pods()));
      }
    }
    if (holders.isEmpty()) {
      return state;
    }
    StableClusterSnapshot before = holders.get().snapshot();
    List<String> joined = joined(clusters, holders.get().pods());
    if (joined.isEmpty()) {
      return state;
    }
    return state.withHolders(before.withMembersOf(snapshot(context, before.clusterKey(), joined)));
  }

  /**
   * Returns whether to record the first holders of a cluster that has no history. Clients can use a
   * cluster that has never been observed stable, for example because one pod stays Pending.
   */
  private static boolean startsHistory(FormedCluster cluster, SafetyContext context) {
    return NamespaceFacts.recordCounts(context).values().stream().anyMatch(count -> count > 0)
        && RequiredMembers.of(context).stream()
            .allMatch(required -> required.areAmong(cluster.pods()));
  }

  /**
   * Returns the pods to add to the holders. A pod holds records from the time at which it joins,
   * because the other nodes drop each partition that has moved to it. No pod is added if there is
   * only one holder. Until the migrations have ended, that node has the only copy of some records,
   * so no other pod can take its place.
   */
  private static List<String> joined(List<FormedCluster> clusters, List<String> holders) {
    if (holders.size() == 1) {
      return List.of();
    }
    return clusters.stream()
        .map(FormedCluster::pods)
        .filter(pods -> !Collections.disjoint(pods, holders))
        .flatMap(List::stream)
        .filter(pod -> !holders.contains(pod))
        .toList();
  }

  /**
   * Returns whether the cluster has every record that still exists. Finished migrations do not
   * prove that, because the nodes do not know of records that are only on absent pods.
   */
  private static boolean hasRecovered(FormedCluster cluster, RecordHolders holders) {
    if (cluster.key().equals(holders.snapshot().clusterKey())) {
      return false;
    }
    List<String> intact = holders.intact();
    if (cluster.pods().containsAll(intact)) {
      return true;
    }
    List<String> missing =
        holders.pods().stream()
            .filter(pod -> !intact.contains(pod) || !cluster.pods().contains(pod))
            .toList();
    return missing.size() < RequiredMembers.protectedReplicas(holders).orElse(1);
  }

  private static StableClusterSnapshot snapshot(
      SafetyContext context, String key, List<String> pods) {
    return new StableClusterSnapshot(
        key, context.uids(pods), context.now(), DataLossDetector.snapshot(context, pods));
  }
}
