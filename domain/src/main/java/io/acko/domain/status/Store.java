package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.Uid;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Where one pod keeps the records of one Aerospike namespace. The operator compares later
 * observations with it to find out whether the records are still there. A pod that returns without
 * them has a new store.
 *
 * @param server the server that had the store when it was recorded
 * @param pvcs the UIDs of the pod's PVCs, by PVC name
 * @param file the first data file of the namespace on a PVC, or an empty text if it has no such
 *     file; absent if the pod's configuration is unknown. One file stands for all, because the
 *     operator rejects an edit that keeps only some of them
 * @param emptied whether the records are known to be gone although the PVCs and the configuration
 *     are unchanged. That is so after a refill, or if the pod has started without its data files
 * @param rejoined the container ID of a later server that the operator has seen in a cluster
 * @param peersMayDropCopies whether a later server has been in a cluster with more members than
 *     replicas. Only there does a member drop the records that it has sent to this store
 */
public record Store(
    RecordedServer server,
    SortedMap<String, Uid> pvcs,
    Optional<String> file,
    boolean emptied,
    Optional<String> rejoined,
    boolean peersMayDropCopies) {
  public Store {
    pvcs = ImmutableSortedMap.copyOf(pvcs);
  }

  /** Creates a store that no later server has used. */
  public Store(
      RecordedServer server, SortedMap<String, Uid> pvcs, Optional<String> file, boolean emptied) {
    this(
        server,
        pvcs,
        file,
        emptied,
        /* rejoined= */ Optional.empty(),
        /* peersMayDropCopies= */ false);
  }

  /** Returns whether the namespace is known to have a data file on a PVC. */
  public boolean hasFileOnPvc() {
    return file.isPresent() && !file.get().isEmpty();
  }

  public Store withServer(RecordedServer other) {
    return new Store(other, pvcs, file, emptied, rejoined, peersMayDropCopies);
  }

  /** Records that a later server is in a cluster, which may have more members than replicas. */
  public Store withRejoined(Optional<String> container, boolean hasMoreMembersThanReplicas) {
    return new Store(
        server, pvcs, file, emptied, container, peersMayDropCopies || hasMoreMembersThanReplicas);
  }

  /** Records that the store no longer has its records. */
  public Store asEmptied() {
    return new Store(server, pvcs, file, /* emptied= */ true, rejoined, peersMayDropCopies);
  }
}
