package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Where the records were stored when the cluster was last stable. The operator compares later
 * observations with it to detect that a pod has lost its data.
 *
 * @param replicas the effective replication factor of each namespace that all nodes had, or that an
 *     unfinished change adds on PVCs
 * @param containers the ID of each server container, by pod name. A new ID means that the data in
 *     memory was lost
 * @param pvcs the UIDs of the pods' PVCs, by PVC name. The value is {@code emptied} if the pod has
 *     since started without its data files
 * @param dataFiles the first data file that each pod has on a PVC, by {@link #fileKey}. The value
 *     is empty if the pod has no such file. There is no entry if its configuration is unknown
 * @param namespaceSources like {@link StableClusterSnapshot#sources}, but for the records of one
 *     namespace, by the name of that namespace
 */
public record StorageSnapshot(
    SortedMap<String, Integer> replicas,
    SortedMap<String, String> containers,
    SortedMap<String, String> pvcs,
    SortedMap<String, String> dataFiles,
    SortedMap<String, List<String>> namespaceSources) {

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
    namespaceSources = ImmutableSortedMap.copyOf(namespaceSources);
  }

  /** Creates a snapshot in which no namespace has sources of its own. */
  public StorageSnapshot(
      SortedMap<String, Integer> replicas,
      SortedMap<String, String> containers,
      SortedMap<String, String> pvcs,
      SortedMap<String, String> dataFiles) {
    this(replicas, containers, pvcs, dataFiles, new TreeMap<>());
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
    return new StorageSnapshot(other, containers, pvcs, dataFiles, namespaceSources);
  }

  /** Returns the {@link #namespaceSources} of one namespace; empty if it has none. */
  public List<String> sourcesOf(String namespace) {
    return namespaceSources.getOrDefault(namespace, List.of());
  }

  /** Adds these pods to the sources of a namespace. */
  public StorageSnapshot withSources(String namespace, List<String> pods) {
    SortedMap<String, List<String>> all = new TreeMap<>(namespaceSources);
    all.put(
        namespace,
        Stream.concat(sourcesOf(namespace).stream(), pods.stream()).distinct().sorted().toList());
    all.values().removeIf(List::isEmpty);
    return new StorageSnapshot(replicas, containers, pvcs, dataFiles, all);
  }

  /**
   * Takes the data files of one namespace from a later snapshot, and the PVCs that are not recorded
   * yet. The entries for the other namespaces stay as they are.
   */
  public StorageSnapshot withFilesOf(String namespace, StorageSnapshot later) {
    SortedMap<String, String> laterFiles = new TreeMap<>(later.dataFiles);
    laterFiles.keySet().removeIf(key -> !key.endsWith("/" + namespace));
    SortedMap<String, String> files = new TreeMap<>(dataFiles);
    files.putAll(laterFiles);
    SortedMap<String, String> allPvcs = new TreeMap<>(later.pvcs);
    allPvcs.putAll(pvcs);
    return new StorageSnapshot(replicas, containers, allPvcs, files, namespaceSources);
  }

  /** Records that the PVCs of a pod no longer have their records. */
  public StorageSnapshot withEmptied(String pod) {
    SortedMap<String, String> marked = new TreeMap<>(pvcs);
    marked.replaceAll((pvc, uid) -> pvc.endsWith("-" + pod) ? EMPTIED : uid);
    return new StorageSnapshot(replicas, containers, marked, dataFiles, namespaceSources);
  }

  /** Returns whether {@link #withEmptied} has recorded the pod. */
  public boolean isEmptied(String pod) {
    return pvcs.entrySet().stream()
        .anyMatch(pvc -> pvc.getKey().endsWith("-" + pod) && pvc.getValue().equals(EMPTIED));
  }
}
