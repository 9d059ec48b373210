package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Where the records were stored when the cluster was last stable. The operator compares later
 * observations with it to detect that a pod has lost its data.
 *
 * @param replicas the effective replication factor of each namespace that all nodes had
 * @param containers the ID of each server container, by pod name. A new ID means that the data in
 *     memory was lost
 * @param pvcs the UIDs of the pods' PVCs, by PVC name. The value is {@code emptied} if the pod has
 *     since started without its data files
 */
public record StorageSnapshot(
    SortedMap<String, Integer> replicas,
    SortedMap<String, String> containers,
    SortedMap<String, String> pvcs) {

  /** Replaces the UID of an emptied PVC, which then counts like a PVC that was replaced. */
  public static final String EMPTIED = "emptied";

  /** Nothing is recorded. */
  public static final StorageSnapshot EMPTY =
      new StorageSnapshot(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

  public StorageSnapshot {
    replicas = ImmutableSortedMap.copyOf(replicas);
    containers = ImmutableSortedMap.copyOf(containers);
    pvcs = ImmutableSortedMap.copyOf(pvcs);
  }

  /** Records that the PVCs of a pod no longer have their records. */
  public StorageSnapshot withEmptied(String pod) {
    SortedMap<String, String> marked = new TreeMap<>(pvcs);
    marked.replaceAll((pvc, uid) -> pvc.endsWith("-" + pod) ? EMPTIED : uid);
    return new StorageSnapshot(replicas, containers, marked);
  }

  /** Returns whether {@link #withEmptied} has recorded the pod. */
  public boolean isEmptied(String pod) {
    return pvcs.entrySet().stream()
        .anyMatch(pvc -> pvc.getKey().endsWith("-" + pod) && pvc.getValue().equals(EMPTIED));
  }
}
