package io.acko.domain.disruption.facts;

import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.StableClusterSnapshot;
import io.acko.domain.status.StorageSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Applies a lowered replication factor to the history of the {@link RecordHolders}.
 *
 * <p>A lower factor counts as soon as one member of a cluster has it, because the nodes drop the
 * other replicas at their next rebalance. The operator stores that factor in the history. It then
 * still counts if those nodes stop, or if the user raises the factor again. A higher factor counts
 * only once the migrations have created its replicas.
 */
public final class LoweredFactors {
  private LoweredFactors() {}

  /** Returns the history with the factors that the servers have lowered since it was stored. */
  public static DisruptionState track(
      PersistedOperatorState stored, ObservedCluster observed, Instant now) {
    DisruptionState before = stored.disruption();
    DisruptionState lowered = before.withSnapshots(one -> applyTo(one, observed));
    if (lowered.equals(before)) {
      return before;
    }
    return RecordHolders.latest(SafetyContext.of(observed, stored, now))
        .flatMap(holders -> withoutAbsentPods(holders, before))
        .map(lowered::withHolders)
        .orElse(lowered);
  }

  /** Returns the snapshot in which no namespace has more replicas than a member is set to keep. */
  static StableClusterSnapshot applyTo(StableClusterSnapshot snapshot, ObservedCluster observed) {
    StorageSnapshot storage = snapshot.storage();
    SortedMap<String, Integer> replicas = new TreeMap<>(storage.replicas());
    replicas.replaceAll((name, count) -> configured(observed, name).reduce(count, Math::min));
    return replicas.equals(storage.replicas())
        ? snapshot
        : snapshot.withStorage(storage.withReplicas(replicas));
  }

  /**
   * Returns the factor of each server that has partitions. Any other server drops no replicas. It
   * may have started with an outdated factor, with which it cannot join.
   */
  static Stream<Integer> configured(ObservedCluster observed, String namespace) {
    return observed.pods().stream()
        .flatMap(
            pod ->
                observed.node(pod.name()).flatMap(AerospikeNodeInfo::namespaces).known().stream())
        .flatMap(all -> Stream.ofNullable(all.get(namespace)))
        .filter(one -> !one.replicationFactor().is(0))
        .flatMap(one -> one.configuredReplicationFactor().known().stream());
  }

  /**
   * Returns the running members as the new holders, if the lower factor alone would make the absent
   * pods look necessary.
   *
   * <p>For example, two of five pods are away, and the factor is lowered from 3 to 2. The two pods
   * left while each record had three copies, so the other three have every record. Each of the
   * three is needed until their migrations have finished, but the cluster must not wait for the
   * absent pods.
   */
  private static Optional<StableClusterSnapshot> withoutAbsentPods(
      RecordHolders holders, DisruptionState before) {
    List<FormedCluster> clusters = FormedCluster.allOf(holders.context().observed());
    Optional<Integer> replicas = holders.protectedReplicas();
    if (replicas.isEmpty() || clusters.size() != 1 || !clusters.getFirst().isFullyObserved()) {
      return Optional.empty();
    }
    StorageSnapshot former = before.holders().or(before::lastStable).orElseThrow().storage();
    int formerReplicas =
        holders.protectedNamespaces().stream()
            .map(name -> former.replicas().getOrDefault(name, 1))
            .min(Integer::compare)
            .orElseThrow();
    List<String> absent = holders.without(clusters.getFirst().pods());
    // A pod that the stored history does not list as lost may have left after the change.
    boolean leftBeforeChange = before.lostNodes().keySet().containsAll(absent);
    if (!leftBeforeChange
        || holders.couldHoldAllCopies(absent, formerReplicas)
        || !holders.couldHoldAllCopies(absent, replicas.get())) {
      return Optional.empty();
    }
    List<String> present = holders.pods().stream().filter(pod -> !absent.contains(pod)).toList();
    StableClusterSnapshot noNewPods =
        new StableClusterSnapshot(
            holders.snapshot().clusterKey(), new TreeMap<>(), holders.context().now());
    return Optional.of(holders.snapshot().copiedFrom(present, noNewPods));
  }
}
