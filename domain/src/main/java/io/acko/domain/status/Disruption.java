package io.acko.domain.status;

import io.acko.domain.json.ApiEnum;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A restart, removal or stop of pods by the operator. It is written to the {@link Journal} in the
 * status before any pod is touched.
 *
 * <p>The entry includes the cluster key, an ID that changes whenever an Aerospike node joins or
 * leaves. The disruption starts only if all nodes still report that key in a later reconcile, which
 * shows that the cluster has stayed stable.
 *
 * @param type the kind of disruption
 * @param pods the pods to restart or remove
 * @param wasReady whether the pods were ready, in which case the cluster key changes when they
 *     leave
 * @param clusterKey the key that the nodes reported. It is empty if no key was required, or if the
 *     pods stopped although the disruption had been cancelled
 * @param startTime when the cluster key was read
 */
public record Disruption(
    DisruptionType type,
    SortedMap<String, Uid> pods,
    boolean wasReady,
    String clusterKey,
    Instant startTime,
    Stage stage) {

  /** How far a disruption has come. */
  public enum Stage implements ApiEnum {
    /**
     * The disruption has passed the safety checks once. The operator may have sent the API request
     * that stops the pods, but has not seen them stop yet.
     */
    RECORDED,
    /** The pods of the disruption have stopped, and the cluster has not become stable again yet. */
    STARTED,
    /**
     * The operator has cancelled the disruption. An API request that was sent earlier could still
     * arrive late and stop the pods (ADR 0047).
     */
    CANCELLED
  }

  /** Creates a recorded disruption. */
  public Disruption(
      DisruptionType type,
      SortedMap<String, Uid> pods,
      boolean wasReady,
      String clusterKey,
      Instant startTime) {
    this(type, pods, wasReady, clusterKey, startTime, Stage.RECORDED);
  }

  public Disruption {
    pods = ImmutableSortedMap.copyOf(pods);
  }

  public Disruption withStage(Stage next) {
    return new Disruption(type, pods, wasReady, clusterKey, startTime, next);
  }

  /**
   * Returns the entry after its pods have stopped. A delayed API request can stop the pods although
   * the disruption was cancelled. The cluster key is then cleared, except for a scale-down, so that
   * the disruption does not count as approved by the safety checks.
   */
  public Disruption started() {
    String key = stage == Stage.CANCELLED && !isScaleDown() ? "" : clusterKey;
    return new Disruption(type, pods, wasReady, key, startTime, Stage.STARTED);
  }

  /** Returns a copy with only the selected pods; empty if no pod is selected. */
  public Optional<Disruption> limitedTo(Predicate<String> selected) {
    SortedMap<String, Uid> part = new TreeMap<>(pods);
    part.keySet().removeIf(selected.negate());
    return part.isEmpty()
        ? Optional.empty()
        : Optional.of(new Disruption(type, part, wasReady, clusterKey, startTime, stage));
  }

  public boolean isScaleDown() {
    return type instanceof DisruptionType.ScaleDown;
  }

  /** Returns whether both disruptions are equal except for their start time and stage. */
  public boolean isSameAs(Disruption other) {
    return hasSameTargetAs(other)
        && wasReady == other.wasReady
        && clusterKey.equals(other.clusterKey);
  }

  /** Returns whether both have the same type and pods, and therefore need the same writes. */
  public boolean hasSameTargetAs(Disruption other) {
    return type.isSameAs(other.type) && pods.equals(other.pods);
  }

  /** Returns the plan of a restart or repair with refill; empty for other disruptions. */
  public Optional<RefillPlan> refill() {
    return switch (type) {
      case DisruptionType.Restart restart -> restart.refill();
      case DisruptionType.Repair repair -> repair.refill();
      case DisruptionType.ScaleDown _, DisruptionType.Hibernation _ -> Optional.empty();
    };
  }
}
