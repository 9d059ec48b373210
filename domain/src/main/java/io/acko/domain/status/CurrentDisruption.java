package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A disruption that is recorded in the status before it starts, and kept until it ends.
 *
 * <p>The record is also a stability reading. The disruption starts only if all Aerospike nodes
 * report the same cluster key in a later one.
 *
 * @param type the kind of disruption
 * @param pods the pods to restart or remove
 * @param wasReady whether the pods were ready, in which case the cluster key changes when they
 *     leave
 * @param clusterKey the cluster key of that reading; empty if no reading was required
 * @param startTime the time of that reading
 */
public record CurrentDisruption(
    DisruptionType type,
    SortedMap<String, Uid> pods,
    boolean wasReady,
    String clusterKey,
    Instant startTime) {

  public CurrentDisruption {
    pods = ImmutableSortedMap.copyOf(pods);
  }

  /** Returns whether both are equal except for their time. */
  public boolean isSameAs(CurrentDisruption other) {
    return hasSameTargetAs(other)
        && wasReady == other.wasReady
        && clusterKey.equals(other.clusterKey);
  }

  /** Returns whether both have the same type and pods, and therefore need the same writes. */
  public boolean hasSameTargetAs(CurrentDisruption other) {
    return type.isSameAs(other.type) && pods.equals(other.pods);
  }

  /** Returns the plan of a restart with refill; empty for other disruptions. */
  public Optional<RefillPlan> refill() {
    return type instanceof DisruptionType.Restart restart ? restart.refill() : Optional.empty();
  }
}
