package io.acko.domain.disruption.tracking;

import io.acko.domain.disruption.facts.FormedCluster;
import io.acko.domain.disruption.facts.NamespaceFacts;
import io.acko.domain.disruption.facts.RecordHolders;
import io.acko.domain.disruption.facts.RequiredMembers;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.state.storage.ReplicatedStorage;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.StableClusterSnapshot;
import io.acko.domain.status.StorageSnapshot;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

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
   * If the cluster has recovered, or no holder is left, records its members as the new holders.
   * Otherwise adds the pods that have joined to the known holders.
   */
  static DisruptionState track(DisruptionState state, SafetyContext context) {
    Optional<RecordHolders> holders = RecordHolders.latest(context);
    List<FormedCluster> clusters = FormedCluster.allOf(context.observed());
    if (context.observed().objects(ObjectKind.PERSISTENT_VOLUME_CLAIM).findAny().isEmpty()) {
      return holders
          .flatMap(known -> withJoinedPodsInMemory(known, clusters))
          .map(state::withHolders)
          .orElse(state);
    }
    Optional<FormedCluster> settled =
        clusters.stream()
            .filter(cluster -> clusters.size() == 1 && cluster.hasFinishedMigrations())
            .findFirst();
    if (holders.isEmpty()) {
      return firstHolders(context, clusters, settled).map(state::withHolders).orElse(state);
    }
    return settled
        .filter(cluster -> hasRecovered(cluster, holders.get()))
        .map(cluster -> snapshot(context, cluster.key(), cluster.pods()))
        .or(() -> afterTotalLoss(holders.get(), clusters))
        .or(() -> withJoinedPods(holders.get(), clusters))
        .or(() -> settled.flatMap(cluster -> afterPartialRecovery(holders.get(), cluster)))
        .map(state::withHolders)
        .orElse(state);
  }

  /**
   * Returns the members of the first cluster that forms after every holder has lost its records. No
   * holder is left that they could join, but clients already write to them. One of them may have
   * served alone at first, so they all count as sources until their migrations end.
   */
  private static Optional<StableClusterSnapshot> afterTotalLoss(
      RecordHolders holders, List<FormedCluster> clusters) {
    SafetyContext context = holders.context();
    if (clusters.size() != 1
        || !clusters.getFirst().isFullyObserved()
        || holders.protectedReplicas().isEmpty()
        || RequiredMembers.of(context).isPresent()) {
      return Optional.empty();
    }
    StableClusterSnapshot before = holders.snapshot();
    List<String> members = clusters.getFirst().pods();
    StableClusterSnapshot added = snapshot(context, before.clusterKey(), members);
    return Optional.of(before.copiedFrom(List.of(), added).copiedFrom(members, added));
  }

  /**
   * Returns the holders after a cluster has recovered the records of only one namespace; empty if
   * that changes nothing. An absent pod stays a holder for the other namespace, but misses all
   * further writes. That matters if the cluster has fewer members than the history has replicas,
   * because the absent pods could then reach the minimum by themselves. The members therefore
   * become the sources of the namespace that they have recovered.
   */
  private static Optional<StableClusterSnapshot> afterPartialRecovery(
      RecordHolders holders, FormedCluster cluster) {
    List<String> members = cluster.pods();
    if (holders.protectedReplicas().filter(replicas -> members.size() < replicas).isEmpty()) {
      return Optional.empty();
    }
    StorageSnapshot before = holders.snapshot().storage();
    StorageSnapshot after = before;
    for (String name : holders.protectedNamespaces()) {
      if (holders.haveRemainingRecords(members, name)) {
        after = after.withSources(name, members);
      }
    }
    return after.equals(before)
        ? Optional.empty()
        : Optional.of(holders.snapshot().withStorage(after));
  }

  /**
   * Returns the first holders of a cluster that has records but no history. Clients can use a
   * cluster that has never been observed stable, for example because one pod stays Pending.
   *
   * <p>If the cluster was created again, its old PVCs may have records that the running servers
   * lack. The history then starts with the pods of all these PVCs, so that the loss is reported.
   */
  private static Optional<StableClusterSnapshot> firstHolders(
      SafetyContext context, List<FormedCluster> clusters, Optional<FormedCluster> settled) {
    if (NamespaceFacts.recordCounts(context).values().stream().allMatch(count -> count == 0)) {
      return Optional.empty();
    }
    Optional<RequiredMembers> required = RequiredMembers.of(context);
    return AssumedHolders.onOlderPvcs(context)
        .filter(old -> clusters.stream().anyMatch(one -> lacksRecords(one, context, old)))
        .or(
            () ->
                settled
                    .filter(one -> required.isEmpty() || required.get().areAmong(one.pods()))
                    .map(one -> snapshot(context, one.key(), one.pods())));
  }

  private static boolean lacksRecords(
      FormedCluster cluster, SafetyContext context, StableClusterSnapshot snapshot) {
    PersistedOperatorState assumed =
        context.operatorState().withDisruption(state -> state.withHolders(snapshot));
    RecordHolders holders =
        RecordHolders.latest(SafetyContext.of(context.observed(), assumed, context.now()))
            .orElseThrow();
    return cluster.isFullyObserved()
        && holders.storedReplicas().keySet().stream()
            .anyMatch(
                name -> holders.couldHoldAllCopies(holders.without(cluster.pods(), name), name));
  }

  /**
   * Returns the holders with the pods that have joined them; empty if no pod has. A pod holds
   * records from the time at which it joins, because the other nodes drop each partition that has
   * moved to it.
   *
   * <p>Each of the earlier holders may have the only copy of some records. That is so if one node
   * ran alone, or if lost storage has left some records with one replica. These holders then become
   * the sources, and the emptied pods count as new holders. While every record still has a copy,
   * that is recorded only once an emptied pod has rejoined.
   */
  private static Optional<StableClusterSnapshot> withJoinedPods(
      RecordHolders holders, List<FormedCluster> clusters) {
    StableClusterSnapshot before = holders.snapshot();
    List<String> all = holders.pods();
    List<String> intact = holders.intact();
    List<String> emptied = all.stream().filter(pod -> !intact.contains(pod)).toList();
    boolean isRefilling =
        clusters.stream().anyMatch(cluster -> !Collections.disjoint(cluster.pods(), emptied));
    boolean hasSingleCopies =
        all.size() == 1
            || (isRefilling && lacksNewNamespace(holders))
            || (!emptied.isEmpty()
                && holders
                    .protectedReplicas()
                    .map(replicas -> isRefilling ? replicas - 1 : replicas)
                    .filter(count -> holders.couldHoldAllCopies(emptied, count))
                    .isPresent());
    List<String> known = hasSingleCopies ? intact : all;
    List<String> seen = joinedTo(known, clusters);
    List<String> joined = Stream.concat(seen.stream(), joinedUnseen(holders)).distinct().toList();
    if (joined.isEmpty()) {
      return Optional.empty();
    }
    StableClusterSnapshot added = snapshot(holders.context(), before.clusterKey(), joined);
    if (all.size() == 1) {
      added = withAtLeastTwoReplicas(added, holders);
    }
    // The emptied holders stay listed until a cluster has formed, so that their loss is reported.
    boolean startsCopy = hasSingleCopies && (emptied.isEmpty() || !seen.isEmpty());
    return Optional.of(startsCopy ? before.copiedFrom(intact, added) : before.withMembersOf(added));
  }

  /** The pod that brings a new namespace has the only copy of the records in it. */
  private static boolean lacksNewNamespace(RecordHolders holders) {
    SafetyContext context = holders.context();
    Set<String> known = holders.snapshot().storage().replicas().keySet();
    return ReplicatedStorage.factors(context.spec(), context.observed().names()).keySet().stream()
        .anyMatch(name -> !known.contains(name) && NamespaceFacts.names(context).contains(name));
  }

  /**
   * Without PVCs, no stopped pod keeps records, so only a node that ran alone is a source. A pod
   * that has joined still counts, because records are lost if it stops together with another
   * holder.
   */
  private static Optional<StableClusterSnapshot> withJoinedPodsInMemory(
      RecordHolders holders, List<FormedCluster> clusters) {
    StableClusterSnapshot before = holders.snapshot();
    List<String> joined =
        Stream.concat(joinedTo(holders.pods(), clusters).stream(), joinedUnseen(holders))
            .distinct()
            .toList();
    if (joined.isEmpty()) {
      return Optional.empty();
    }
    StableClusterSnapshot added = snapshot(holders.context(), before.clusterKey(), joined);
    return Optional.of(
        holders.pods().size() == 1
            ? before.copiedFrom(holders.pods(), added)
            : before.withMembersOf(added));
  }

  /** Returns the other members of each cluster that has one of the known pods. */
  private static List<String> joinedTo(List<String> known, List<FormedCluster> clusters) {
    return clusters.stream()
        .map(FormedCluster::pods)
        .filter(pods -> !Collections.disjoint(pods, known))
        .flatMap(List::stream)
        .filter(pod -> !known.contains(pod))
        .toList();
  }

  /**
   * A stopped pod reports no replicas. A partition that has migrated has at least two, if the spec
   * replicates its namespace.
   */
  private static StableClusterSnapshot withAtLeastTwoReplicas(
      StableClusterSnapshot joined, RecordHolders holders) {
    StorageSnapshot storage = joined.storage();
    TreeMap<String, Integer> replicas = new TreeMap<>(storage.replicas());
    holders.protectedNamespaces().forEach(name -> replicas.putIfAbsent(name, 2));
    return joined.withStorage(storage.withReplicas(replicas));
  }

  /**
   * Returns the pods that may have joined and stopped again between two observations. For a few
   * seconds, the other nodes still count such a pod as a member. If all holders have stopped too,
   * any server that is being stopped may have been a member.
   */
  private static Stream<String> joinedUnseen(RecordHolders holders) {
    SafetyContext context = holders.context();
    List<ObservedPod> others =
        context.observed().pods().stream()
            .filter(pod -> !holders.pods().contains(pod.name()))
            .toList();
    long explained =
        holders.pods().size() + others.stream().filter(ObservedPod::isServerStarted).count();
    boolean countsMore =
        FormedCluster.allOf(context.observed()).stream()
            .flatMap(cluster -> cluster.nodes().values().stream())
            .anyMatch(node -> node.membership().size().map(size -> size > explained).is(true));
    boolean allStopped = holders.pods().stream().allMatch(holders::hasStopped);
    return others.stream()
        .filter(pod -> pod.server() != ServerContainerState.ABSENT)
        .filter(
            pod ->
                (countsMore && !pod.isServerStarted())
                    || (ranOnLostNode(pod)
                        ? !hasRecoveredWithout(holders, pod)
                        : allStopped && pod.terminating() && !pod.server().isKnownToBeDown()))
        .map(ObservedPod::name);
  }

  /** A server that ran when its Kubernetes node became unreachable may have joined just before. */
  private static boolean ranOnLostNode(ObservedPod pod) {
    return pod.server() == ServerContainerState.UNKNOWN
        && pod.containers().containerRunId().isPresent();
  }

  /**
   * Returns whether the holders come from a recovery during which this pod already existed. A pod
   * on a lost Kubernetes node looks the same until that node returns. It must not count as a holder
   * again, or the next failure would be an outage.
   */
  private static boolean hasRecoveredWithout(RecordHolders holders, ObservedPod pod) {
    StableClusterSnapshot latest = holders.snapshot();
    Optional<StableClusterSnapshot> stable = holders.context().lastStable();
    if (stable.filter(one -> one.clusterKey().equals(latest.clusterKey())).isPresent()) {
      return false;
    }
    // The two times come from different clocks, so they decide only for a pod without a history.
    return stable.filter(one -> one.pods().containsValue(pod.uid())).isPresent()
        || pod.creationTime().filter(latest.since()::isAfter).isPresent();
  }

  /**
   * Returns whether the cluster has every record that still exists. Finished migrations do not
   * prove that, because the nodes do not know of records that are only on absent pods.
   */
  private static boolean hasRecovered(FormedCluster cluster, RecordHolders holders) {
    if (cluster.key().equals(holders.snapshot().clusterKey())) {
      return false;
    }
    return holders.protectedNamespaces().isEmpty()
        ? cluster.pods().containsAll(holders.intact())
        : holders.haveRemainingRecords(cluster.pods());
  }

  private static StableClusterSnapshot snapshot(
      SafetyContext context, String key, List<String> pods) {
    return new StableClusterSnapshot(
        key, context.uids(pods), context.now(), DataLossDetector.snapshot(context, pods));
  }
}
