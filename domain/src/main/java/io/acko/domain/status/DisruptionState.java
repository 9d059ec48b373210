package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.Uid;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What the safety checks need to know about the cluster's past.
 *
 * @param lastStable the last observation of a stable cluster; absent if the cluster was never
 *     observed to be stable
 * @param holders the pods that hold the records now, if they differ from {@code lastStable}. That
 *     happens when the cluster has recovered without a pod, or another pod has joined. A recovery
 *     is recorded only for a cluster with PVCs
 * @param lostNodes the Aerospike nodes that have left since the cluster was stable, by pod name. A
 *     node that returns stays listed until the cluster is stable again, because it may have
 *     returned without data
 * @param journal the pod restarts and removals that have not finished
 * @param scaleDownRollback the scale-down that was rolled back because records were missing
 * @param ineffectiveRestarts the pods that were still outdated after a restart. The key is the UID
 *     of the new pod, and the value is its name
 * @param refill the current or last restart in which a pod empties its storage and is filled from
 *     the other replicas
 * @param outOfBlocks the pods that have run out of free blocks and may lack writes, by namespace
 */
public record DisruptionState(
    Optional<StableClusterSnapshot> lastStable,
    Optional<StableClusterSnapshot> holders,
    SortedMap<String, LostNode> lostNodes,
    Journal journal,
    Optional<ScaleDownRollback> scaleDownRollback,
    SortedMap<String, String> ineffectiveRestarts,
    Optional<Refill> refill,
    SortedMap<String, List<Uid>> outOfBlocks) {

  /** No history and no disruption. */
  public static final DisruptionState EMPTY =
      new DisruptionState(
          Optional.empty(),
          Optional.empty(),
          Collections.emptySortedMap(),
          Journal.EMPTY,
          Optional.empty(),
          Collections.emptySortedMap(),
          Optional.empty(),
          Collections.emptySortedMap());

  public DisruptionState {

    lostNodes = ImmutableSortedMap.copyOf(lostNodes);

    ineffectiveRestarts = ImmutableSortedMap.copyOf(ineffectiveRestarts);
    outOfBlocks = ImmutableSortedMap.copyOf(outOfBlocks);
  }

  /** Records a stable cluster and clears the lost nodes. */
  public DisruptionState withStable(StableClusterSnapshot stable) {
    return with(
        copy -> {
          copy.lastStable = Optional.of(stable);
          copy.holders = Optional.empty();
          copy.lostNodes = Collections.emptySortedMap();
        });
  }

  public DisruptionState withHolders(StableClusterSnapshot next) {
    return with(copy -> copy.holders = Optional.of(next));
  }

  /** Applies a change to {@code lastStable} and to {@code holders}. */
  public DisruptionState withSnapshots(UnaryOperator<StableClusterSnapshot> change) {
    return with(
        copy -> {
          copy.lastStable = lastStable.map(change);
          copy.holders = holders.map(change);
        });
  }

  /**
   * Returns the {@code spec.replicas} that a StatefulSet needs to run every pod that may have
   * current records. These are the members of the last stable cluster, and the pods that have
   * joined since.
   */
  public int replicasOf(String statefulSet) {
    return Stream.concat(lastStable.stream(), holders.stream())
        .mapToInt(snapshot -> snapshot.replicasOf(statefulSet))
        .max()
        .orElse(0);
  }

  /** Adds lost nodes. A node that is already listed keeps its entry. */
  public DisruptionState withLostNodes(Map<String, LostNode> added) {
    TreeMap<String, LostNode> all = new TreeMap<>(added);
    all.putAll(lostNodes);
    return with(copy -> copy.lostNodes = all);
  }

  /** Returns whether the pod has left by the operator's decision or by an allowed eviction. */
  public boolean hasLeftAsPlanned(String pod) {
    LostNode lost = lostNodes.get(pod);
    if (lost == null) {
      return false;
    }
    return lost.evicted()
        || journal.restarts(pod)
        || journal
            .scaleDown()
            .filter(removal -> removal.wasReady() && removal.pods().containsKey(pod))
            .isPresent();
  }

  public DisruptionState withJournal(Journal next) {
    return with(copy -> copy.journal = next);
  }

  public DisruptionState withScaleDownRollback(Optional<ScaleDownRollback> next) {
    return with(copy -> copy.scaleDownRollback = next);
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
        copy.holders,
        copy.lostNodes,
        copy.journal,
        copy.scaleDownRollback,
        copy.ineffectiveRestarts,
        copy.refill,
        copy.outOfBlocks);
  }

  /** A mutable copy of the components. */
  private final class Builder {
    Optional<StableClusterSnapshot> lastStable = lastStable();
    Optional<StableClusterSnapshot> holders = holders();
    SortedMap<String, LostNode> lostNodes = lostNodes();
    Journal journal = journal();
    Optional<ScaleDownRollback> scaleDownRollback = scaleDownRollback();

    SortedMap<String, String> ineffectiveRestarts = ineffectiveRestarts();
    Optional<Refill> refill = refill();
    SortedMap<String, List<Uid>> outOfBlocks = outOfBlocks();
  }
}
