package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.SortedMap;

/**
 * All servers seen as one cluster at rest.
 *
 * @param clusterKey on which all agreed; it is new after every change of the cluster
 * @param pods who they were
 * @param since when they were first seen so
 */
public record StableClusterSnapshot(String clusterKey, SortedMap<String, Uid> pods, Instant since) {
  public StableClusterSnapshot {
    pods = ImmutableSortedMap.copyOf(pods);
  }

  /** Whether this is the same cluster of the same pods. */
  public boolean isSameAs(StableClusterSnapshot other) {
    return clusterKey.equals(other.clusterKey) && pods.equals(other.pods);
  }
}
