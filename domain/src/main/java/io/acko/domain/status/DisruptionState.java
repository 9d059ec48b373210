package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.Uid;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * What the safety checks need to know about the cluster's past.
 *
 * @param lastStable the last observation of a stable cluster; absent if the cluster was never
 *     observed to be stable
 * @param namespaces where the records of each Aerospike namespace are, by its name
 * @param lostNodes the Aerospike nodes that have left since the cluster was stable, by pod name. A
 *     node that returns stays listed until the cluster is stable again, because it may have
 *     returned without data
 * @param journal the pod restarts and removals that have not finished
 * @param scaleDownRollback the scale-down that was rolled back because records were missing
 * @param podsToRestore the pods that the operator has removed in a scale-down, and is bringing back
 *     because the cluster needs their records. A pod is listed until its StatefulSet includes it
 * @param ineffectiveRestarts the pods that were still outdated after a restart. The key is the UID
 *     of the new pod, and the value is its name
 * @param refill the current or last restart in which a pod empties its storage and is filled from
 *     the other replicas
 * @param outOfBlocks the pods that have run out of free blocks and may lack writes, by namespace
 * @param deletes where deleted records may still be stored, and whether they may have returned
 */
public record DisruptionState(
    Optional<StableClusterSnapshot> lastStable,
    SortedMap<String, NamespaceHistory> namespaces,
    SortedMap<String, LostNode> lostNodes,
    Journal journal,
    Optional<ScaleDownRollback> scaleDownRollback,
    List<String> podsToRestore,
    SortedMap<String, String> ineffectiveRestarts,
    Optional<Refill> refill,
    SortedMap<String, List<Uid>> outOfBlocks,
    DeleteHistory deletes) {

  /** No history and no disruption. */
  public static final DisruptionState EMPTY =
      new DisruptionState(
          Optional.empty(),
          Collections.emptySortedMap(),
          Collections.emptySortedMap(),
          Journal.EMPTY,
          Optional.empty(),
          List.of(),
          Collections.emptySortedMap(),
          Optional.empty(),
          Collections.emptySortedMap(),
          DeleteHistory.NONE);

  public DisruptionState {

    namespaces = ImmutableSortedMap.copyOf(namespaces);
    lostNodes = ImmutableSortedMap.copyOf(lostNodes);

    podsToRestore = List.copyOf(podsToRestore);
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

  public DisruptionState withNamespaces(SortedMap<String, NamespaceHistory> all) {
    return with(copy -> copy.namespaces = all);
  }

  /** Returns whether anything is known about which pods have been members. */
  public boolean hasHistory() {
    return lastStable.isPresent() || !namespaces.isEmpty();
  }

  /**
   * Returns the {@code spec.replicas} that a StatefulSet needs to run every pod that may have
   * current records. These are the members of the last stable cluster, and the pods that have
   * joined since.
   */
  public int replicasOf(String statefulSet) {
    List<String> pods = new ArrayList<>();
    lastStable.ifPresent(stable -> stable.pods().forEach((pod, _) -> pods.add(pod)));
    namespaces.forEach((_, history) -> history.stores().forEach((pod, _) -> pods.add(pod)));
    return StableClusterSnapshot.replicasFor(pods, statefulSet);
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

  public DisruptionState withPodsToRestore(List<String> pods) {
    return with(copy -> copy.podsToRestore = pods);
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

  public DisruptionState withDeletes(DeleteHistory next) {
    return with(copy -> copy.deletes = next);
  }

  private DisruptionState with(Consumer<Builder> change) {
    Builder copy = new Builder();
    change.accept(copy);
    return new DisruptionState(
        copy.lastStable,
        copy.namespaces,
        copy.lostNodes,
        copy.journal,
        copy.scaleDownRollback,
        copy.podsToRestore,
        copy.ineffectiveRestarts,
        copy.refill,
        copy.outOfBlocks,
        copy.deletes);
  }

  /** A mutable copy of the components. */
  private final class Builder {
    Optional<StableClusterSnapshot> lastStable = lastStable();
    SortedMap<String, NamespaceHistory> namespaces = namespaces();
    SortedMap<String, LostNode> lostNodes = lostNodes();
    Journal journal = journal();
    Optional<ScaleDownRollback> scaleDownRollback = scaleDownRollback();
    List<String> podsToRestore = podsToRestore();

    SortedMap<String, String> ineffectiveRestarts = ineffectiveRestarts();
    Optional<Refill> refill = refill();
    SortedMap<String, List<Uid>> outOfBlocks = outOfBlocks();
    DeleteHistory deletes = deletes();
  }
}
