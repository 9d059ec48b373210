package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An observation in which all Aerospike nodes formed one cluster without migrations.
 *
 * @param clusterKey the key that all nodes reported; it changes with every membership change
 * @param pods the UIDs of the member pods, by name
 * @param since when this state was first observed
 * @param storage where the records were
 */
public record StableClusterSnapshot(
    String clusterKey, SortedMap<String, Uid> pods, Instant since, StorageSnapshot storage) {
  /** Creates a snapshot of the membership only. */
  public StableClusterSnapshot(String clusterKey, SortedMap<String, Uid> pods, Instant since) {
    this(clusterKey, pods, since, StorageSnapshot.EMPTY);
  }

  public StableClusterSnapshot withStorage(StorageSnapshot other) {
    return new StableClusterSnapshot(clusterKey, pods, since, other);
  }

  public StableClusterSnapshot {
    pods = ImmutableSortedMap.copyOf(pods);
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

  /** Adds pods that have joined. */
  public StableClusterSnapshot withMembersOf(StableClusterSnapshot joined) {
    return new StableClusterSnapshot(
        clusterKey,
        union(pods, joined.pods),
        since,
        new StorageSnapshot(
            storage.replicas(),
            union(storage.containers(), joined.storage.containers()),
            union(storage.pvcs(), joined.storage.pvcs())));
  }

  private static <T> SortedMap<String, T> union(
      SortedMap<String, T> one, SortedMap<String, T> other) {
    SortedMap<String, T> both = new TreeMap<>(one);
    both.putAll(other);
    return both;
  }
}
