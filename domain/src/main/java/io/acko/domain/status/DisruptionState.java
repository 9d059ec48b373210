package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.Uid;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the safety checks need to know about the cluster's past.
 *
 * @param lastStable the last observation of a stable cluster; absent if there has been none
 * @param lostNodes the Aerospike nodes that have left since then, by pod name. A node that returns
 *     stays listed until the cluster is stable again, because it may have returned without data
 * @param current the one disruption that is recorded or in progress
 * @param scaleDown the scale-down that has started and is not yet verified
 * @param scaleDownRollback the scale-down that was rolled back because records were missing
 * @param cancelled disruptions that were recorded and then cancelled, kept until a delayed write
 *     can no longer carry them out (ADR 0047)
 * @param ineffectiveRestarts the names of pods that were still outdated after a restart, by the UID
 *     of each replacement
 * @param refill the refill that is in progress or ended last
 * @param outOfBlocks the pods that have run out of free blocks and may lack writes, by namespace
 */
public record DisruptionState(
    Optional<StableClusterSnapshot> lastStable,
    SortedMap<String, LostNode> lostNodes,
    Optional<CurrentDisruption> current,
    Optional<ScaleDownProgress> scaleDown,
    Optional<ScaleDownRollback> scaleDownRollback,
    List<CurrentDisruption> cancelled,
    SortedMap<String, String> ineffectiveRestarts,
    Optional<Refill> refill,
    SortedMap<String, List<Uid>> outOfBlocks) {

  /** No history and no disruption. */
  public static final DisruptionState EMPTY =
      new DisruptionState(
          Optional.empty(),
          Collections.emptySortedMap(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          List.of(),
          Collections.emptySortedMap(),
          Optional.empty(),
          Collections.emptySortedMap());

  public DisruptionState {
    lostNodes = ImmutableSortedMap.copyOf(lostNodes);
    cancelled = List.copyOf(cancelled);
    ineffectiveRestarts = ImmutableSortedMap.copyOf(ineffectiveRestarts);
    outOfBlocks = ImmutableSortedMap.copyOf(outOfBlocks);
  }

  /** Records a stable cluster and clears the lost nodes. */
  public DisruptionState withStable(StableClusterSnapshot stable) {
    return new DisruptionState(
        Optional.of(stable),
        Collections.emptySortedMap(),
        current,
        scaleDown,
        scaleDownRollback,
        cancelled,
        ineffectiveRestarts,
        refill,
        outOfBlocks);
  }

  /** Adds lost nodes. A node that is already listed keeps its entry. */
  public DisruptionState withLostNodes(Map<String, LostNode> added) {
    TreeMap<String, LostNode> all = new TreeMap<>(added);
    all.putAll(lostNodes);
    return new DisruptionState(
        lastStable,
        all,
        current,
        scaleDown,
        scaleDownRollback,
        cancelled,
        ineffectiveRestarts,
        refill,
        outOfBlocks);
  }

  public DisruptionState withCurrent(CurrentDisruption next) {
    return new DisruptionState(
        lastStable,
        lostNodes,
        Optional.of(next),
        scaleDown,
        scaleDownRollback,
        cancelled,
        ineffectiveRestarts,
        refill,
        outOfBlocks);
  }

  public DisruptionState withoutCurrent() {
    return new DisruptionState(
        lastStable,
        lostNodes,
        Optional.empty(),
        scaleDown,
        scaleDownRollback,
        cancelled,
        ineffectiveRestarts,
        refill,
        outOfBlocks);
  }

  /** Records that a scale-down has started. It replaces the current disruption. */
  public DisruptionState withScaleDown(ScaleDownProgress started) {
    return new DisruptionState(
        lastStable,
        lostNodes,
        Optional.empty(),
        Optional.of(started),
        scaleDownRollback,
        cancelled,
        ineffectiveRestarts,
        refill,
        outOfBlocks);
  }

  public DisruptionState withoutScaleDown() {
    return new DisruptionState(
        lastStable,
        lostNodes,
        current,
        Optional.empty(),
        scaleDownRollback,
        cancelled,
        ineffectiveRestarts,
        refill,
        outOfBlocks);
  }

  public DisruptionState withScaleDownRollback(Optional<ScaleDownRollback> next) {
    return new DisruptionState(
        lastStable,
        lostNodes,
        current,
        scaleDown,
        next,
        cancelled,
        ineffectiveRestarts,
        refill,
        outOfBlocks);
  }

  public DisruptionState withCancelled(List<CurrentDisruption> all) {
    return new DisruptionState(
        lastStable,
        lostNodes,
        current,
        scaleDown,
        scaleDownRollback,
        all,
        ineffectiveRestarts,
        refill,
        outOfBlocks);
  }

  public DisruptionState withIneffectiveRestarts(SortedMap<String, String> all) {
    return new DisruptionState(
        lastStable,
        lostNodes,
        current,
        scaleDown,
        scaleDownRollback,
        cancelled,
        all,
        refill,
        outOfBlocks);
  }

  public DisruptionState withRefill(Refill next) {
    return new DisruptionState(
        lastStable,
        lostNodes,
        current,
        scaleDown,
        scaleDownRollback,
        cancelled,
        ineffectiveRestarts,
        Optional.of(next),
        outOfBlocks);
  }

  /** Returns whether the pod with this UID has run out of free blocks in any namespace. */
  public boolean wasOutOfBlocks(Uid pod) {
    return outOfBlocks.values().stream().anyMatch(pods -> pods.contains(pod));
  }

  public DisruptionState withOutOfBlocks(SortedMap<String, List<Uid>> all) {
    return new DisruptionState(
        lastStable,
        lostNodes,
        current,
        scaleDown,
        scaleDownRollback,
        cancelled,
        ineffectiveRestarts,
        refill,
        all);
  }
}
