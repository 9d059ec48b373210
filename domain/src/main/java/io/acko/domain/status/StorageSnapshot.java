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
 * @param pvcs the UIDs of the pods' PVCs, by PVC name
 */
public record StorageSnapshot(
    SortedMap<String, Integer> replicas,
    SortedMap<String, String> containers,
    SortedMap<String, String> pvcs) {

  /** Nothing is recorded. */
  public static final StorageSnapshot EMPTY =
      new StorageSnapshot(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

  public StorageSnapshot {
    replicas = ImmutableSortedMap.copyOf(replicas);
    containers = ImmutableSortedMap.copyOf(containers);
    pvcs = ImmutableSortedMap.copyOf(pvcs);
  }
}
