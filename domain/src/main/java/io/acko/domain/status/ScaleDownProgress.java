package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.SortedMap;

/**
 * A removal that has begun, until the others are at rest without the one that left, no record is
 * missing, and they have forgotten it.
 *
 * @param pods who leaves
 * @param served whether they served, so that the cluster key changes when they go
 * @param clusterKey of the cluster they leave; empty if none had to be asked
 * @param since when the removal was announced
 */
public record ScaleDownProgress(
    DisruptionType.ScaleDown removal,
    SortedMap<String, Uid> pods,
    boolean served,
    String clusterKey,
    Instant since) {
  public ScaleDownProgress {
    pods = ImmutableSortedMap.copyOf(pods);
  }
}
