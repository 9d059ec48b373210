package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Where the records of a stable cluster were. A later observation is compared with it.
 *
 * @param replicas the effective replication factor of each namespace that all nodes had
 * @param containers the ID of each server container, by pod name; memory ends with it
 * @param pvcs the UIDs of the pods' PVCs, by PVC name
 * @param acrossRacks whether the partition maps showed no two replicas in one rack
 */
public record StorageSnapshot(
    SortedMap<String, Integer> replicas,
    SortedMap<String, String> containers,
    SortedMap<String, String> pvcs,
    boolean acrossRacks) {

  /** Nothing is recorded. */
  public static final StorageSnapshot EMPTY =
      new StorageSnapshot(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), false);

  public StorageSnapshot {
    replicas = ImmutableSortedMap.copyOf(replicas);
    containers = ImmutableSortedMap.copyOf(containers);
    pvcs = ImmutableSortedMap.copyOf(pvcs);
  }
}
