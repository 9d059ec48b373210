package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.Uid;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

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
    return with(
        copy -> {
          copy.lastStable = Optional.of(stable);
          copy.lostNodes = Collections.emptySortedMap();
        });
  }

  /** Adds lost nodes. A node that is already listed keeps its entry. */
  public DisruptionState withLostNodes(Map<String, LostNode> added) {
    TreeMap<String, LostNode> all = new TreeMap<>(added);
    all.putAll(lostNodes);
    return with(copy -> copy.lostNodes = all);
  }

  /** Sets {@link LostNode#restarted} for those of the pods that are listed as lost. */
  public DisruptionState withRestarted(Set<String> pods, boolean restarted) {
    TreeMap<String, LostNode> all = new TreeMap<>(lostNodes);
    for (String pod : pods) {
      all.computeIfPresent(
          pod, (_, lost) -> new LostNode(lost.pod(), lost.clusterKey(), lost.since(), restarted));
    }
    return with(copy -> copy.lostNodes = all);
  }

  public DisruptionState withCurrent(CurrentDisruption next) {
    return with(copy -> copy.current = Optional.of(next));
  }

  public DisruptionState withoutCurrent() {
    return with(copy -> copy.current = Optional.empty());
  }

  /** Records that a scale-down has started. It replaces the current disruption. */
  public DisruptionState withScaleDown(ScaleDownProgress started) {
    return with(
        copy -> {
          copy.current = Optional.empty();
          copy.scaleDown = Optional.of(started);
        });
  }

  public DisruptionState withoutScaleDown() {
    return with(copy -> copy.scaleDown = Optional.empty());
  }

  public DisruptionState withScaleDownRollback(Optional<ScaleDownRollback> next) {
    return with(copy -> copy.scaleDownRollback = next);
  }

  public DisruptionState withCancelled(List<CurrentDisruption> all) {
    return with(copy -> copy.cancelled = all);
  }

  public DisruptionState withIneffectiveRestarts(SortedMap<String, String> all) {
    return with(copy -> copy.ineffectiveRestarts = all);
  }

  public DisruptionState withRefill(Refill next) {
    return with(copy -> copy.refill = Optional.of(next));
  }

  /** Returns whether the pod with this UID has run out of free blocks in any namespace. */
  public boolean wasOutOfBlocks(Uid pod) {
    return outOfBlocks.values().stream().anyMatch(pods -> pods.contains(pod));
  }

  public DisruptionState withOutOfBlocks(SortedMap<String, List<Uid>> all) {
    return with(copy -> copy.outOfBlocks = all);
  }

  private DisruptionState with(Consumer<Builder> change) {
    Builder copy = new Builder();
    change.accept(copy);
    return new DisruptionState(
        copy.lastStable,
        copy.lostNodes,
        copy.current,
        copy.scaleDown,
        copy.scaleDownRollback,
        copy.cancelled,
        copy.ineffectiveRestarts,
        copy.refill,
        copy.outOfBlocks);
  }

  /** A mutable copy of the components. */
  private final class Builder {
    Optional<StableClusterSnapshot> lastStable = lastStable();
    SortedMap<String, LostNode> lostNodes = lostNodes();
    Optional<CurrentDisruption> current = current();
    Optional<ScaleDownProgress> scaleDown = scaleDown();
    Optional<ScaleDownRollback> scaleDownRollback = scaleDownRollback();
    List<CurrentDisruption> cancelled = cancelled();
    SortedMap<String, String> ineffectiveRestarts = ineffectiveRestarts();
    Optional<Refill> refill = refill();
    SortedMap<String, List<Uid>> outOfBlocks = outOfBlocks();
  }
}
