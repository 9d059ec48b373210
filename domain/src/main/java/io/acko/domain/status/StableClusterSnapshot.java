package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An observation in which all Aerospike nodes formed one cluster without migrations.
 *
 * @param clusterKey the key that all nodes reported; it changes with every membership change
 * @param pods the UIDs of the member pods, by name
 * @param since when this state was first observed
 * @param storage where the records were
 * @param sources the pods that each have the only copy of some records, until the pods that have
 *     joined them have received these records. Empty for a stable cluster
 * @param stops how the servers of these pods have stopped since
 */
public record StableClusterSnapshot(
    String clusterKey,
    SortedMap<String, Uid> pods,
    Instant since,
    StorageSnapshot storage,
    List<String> sources,
    StopEvidence stops) {
  /**
   * The cluster key of a snapshot that the operator has reconstructed, because the status had no
   * history. No cluster has this key.
   */
  public static final String NEVER_OBSERVED = "unknown";

  /** Creates a snapshot in which no stop is recorded yet. */
  public StableClusterSnapshot(
      String clusterKey,
      SortedMap<String, Uid> pods,
      Instant since,
      StorageSnapshot storage,
      List<String> sources) {
    this(clusterKey, pods, since, storage, sources, StopEvidence.NONE);
  }

  /** Creates a snapshot without sources. */
  public StableClusterSnapshot(
      String clusterKey, SortedMap<String, Uid> pods, Instant since, StorageSnapshot storage) {
    this(clusterKey, pods, since, storage, List.of());
  }

  /** Creates a snapshot of the membership only. */
  public StableClusterSnapshot(String clusterKey, SortedMap<String, Uid> pods, Instant since) {
    this(clusterKey, pods, since, StorageSnapshot.EMPTY);
  }

  public StableClusterSnapshot withStorage(StorageSnapshot other) {
    return new StableClusterSnapshot(clusterKey, pods, since, other, sources, stops);
  }

  public StableClusterSnapshot withStops(StopEvidence other) {
    return new StableClusterSnapshot(clusterKey, pods, since, storage, sources, other);
  }

  public StableClusterSnapshot {
    pods = ImmutableSortedMap.copyOf(pods);
    sources = List.copyOf(sources);
  }

  /**
   * Returns the {@code spec.replicas} that a StatefulSet needs to run all its pods in this
   * snapshot. That is the highest ordinal plus one, or 0 if the snapshot has none of its pods.
   */
  public int replicasOf(String statefulSet) {
    for (int replicas = ClusterSpec.MAX_SIZE; replicas > 0; replicas--) {
      if (pods.containsKey(statefulSet + "-" + (replicas - 1))) {
        return replicas;
      }
    }
    return 0;
  }

  /** Returns whether both have the same cluster key and pods. */
  public boolean isSameAs(StableClusterSnapshot other) {
    return clusterKey.equals(other.clusterKey) && pods.equals(other.pods);
  }

  /** Adds the pods of the other snapshot. A pod that is in both keeps its present entries. */
  public StableClusterSnapshot withMembersOf(StableClusterSnapshot joined) {
    return new StableClusterSnapshot(
        clusterKey,
        union(joined.pods, pods),
        since,
        new StorageSnapshot(
            storage.replicas(),
            union(joined.storage.containers(), storage.containers()),
            union(joined.storage.pvcs(), storage.pvcs()),
            union(joined.storage.dataFiles(), storage.dataFiles()),
            union(storage.namespaceSources(), joined.storage.namespaceSources())),
        sources,
        stops);
  }

  /**
   * Returns a snapshot in which the pods of {@code joined} receive their records from these
   * sources. Every other pod is left out. A partition that has migrated has the replicas that the
   * joined pods report.
   */
  public StableClusterSnapshot copiedFrom(List<String> holders, StableClusterSnapshot joined) {
    SortedMap<String, Uid> kept = new TreeMap<>(pods);
    kept.keySet().retainAll(holders);
    SortedMap<String, String> containers = new TreeMap<>(storage.containers());
    containers.keySet().retainAll(holders);
    SortedMap<String, String> pvcs = new TreeMap<>(storage.pvcs());
    pvcs.keySet().removeIf(pvc -> holders.stream().noneMatch(pod -> pvc.endsWith("-" + pod)));
    StorageSnapshot copied =
        new StorageSnapshot(
            union(storage.replicas(), joined.storage.replicas()),
            containers,
            pvcs,
            storage.dataFilesOf(holders));
    return new StableClusterSnapshot(clusterKey, kept, joined.since, copied, holders, stops)
        .withMembersOf(joined);
  }

  private static <T> SortedMap<String, T> union(
      SortedMap<String, T> one, SortedMap<String, T> other) {
    SortedMap<String, T> both = new TreeMap<>(one);
    both.putAll(other);
    return both;
  }
}
