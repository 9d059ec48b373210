package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.SortedMap;

/**
 * A scale-down that has started. It ends when the remaining Aerospike nodes are stable, have all
 * records and no longer list the removed node.
 *
 * @param pods the pods being removed
 * @param wasReady whether the pods were ready, in which case the cluster key changes when they
 *     leave
 * @param clusterKey the cluster key before the scale-down; empty if no reading was required
 * @param startTime when the scale-down was recorded
 */
public record ScaleDownProgress(
    DisruptionType.ScaleDown scaleDown,
    SortedMap<String, Uid> pods,
    boolean wasReady,
    String clusterKey,
    Instant startTime) {
  public ScaleDownProgress {
    pods = ImmutableSortedMap.copyOf(pods);
  }
}
