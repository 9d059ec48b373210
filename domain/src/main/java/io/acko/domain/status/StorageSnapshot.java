package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import java.util.List;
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
 * @param dataFiles the first data file that each pod has on a PVC, by {@link #fileKey}. The value
 *     is empty if the pod has no such file. There is no entry if its configuration is unknown
 */
public record StorageSnapshot(
    SortedMap<String, Integer> replicas,
    SortedMap<String, String> containers,
    SortedMap<String, String> pvcs,
    SortedMap<String, String> dataFiles) {

  /** Replaces the UID of an emptied PVC, which then counts like a PVC that was replaced. */
  public static final String EMPTIED = "emptied";

  /** Nothing is recorded. */
  public static final StorageSnapshot EMPTY =
      new StorageSnapshot(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

  public StorageSnapshot {
    replicas = ImmutableSortedMap.copyOf(replicas);
    containers = ImmutableSortedMap.copyOf(containers);
    pvcs = ImmutableSortedMap.copyOf(pvcs);
    dataFiles = ImmutableSortedMap.copyOf(dataFiles);
  }

  /** Creates a snapshot of pods whose data files are unknown. */
  public StorageSnapshot(
      SortedMap<String, Integer> replicas,
      SortedMap<String, String> containers,
      SortedMap<String, String> pvcs) {
    this(replicas, containers, pvcs, new TreeMap<>());
  }

  /** Returns the key in {@link #dataFiles} for an Aerospike namespace of a pod. */
  public static String fileKey(String pod, String namespace) {
    return pod + "/" + namespace;
  }

  /** Returns the entries of {@link #dataFiles} that belong to these pods. */
  public SortedMap<String, String> dataFilesOf(List<String> pods) {
    SortedMap<String, String> selected = new TreeMap<>(dataFiles);
    selected.keySet().removeIf(key -> pods.stream().noneMatch(pod -> key.startsWith(pod + "/")));
    return selected;
  }

  public StorageSnapshot withReplicas(SortedMap<String, Integer> other) {
    return new StorageSnapshot(other, containers, pvcs, dataFiles);
  }

  /** Records that the PVCs of a pod no longer have their records. */
  public StorageSnapshot withEmptied(String pod) {
    SortedMap<String, String> marked = new TreeMap<>(pvcs);
    marked.replaceAll((pvc, uid) -> pvc.endsWith("-" + pod) ? EMPTIED : uid);
    return new StorageSnapshot(replicas, containers, marked, dataFiles);
  }

  /** Returns whether {@link #withEmptied} has recorded the pod. */
  public boolean isEmptied(String pod) {
    return pvcs.entrySet().stream()
        .anyMatch(pvc -> pvc.getKey().endsWith("-" + pod) && pvc.getValue().equals(EMPTIED));
  }
}
