package io.acko.adapters.simulation.aerospike.data;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares the replicas of one partition at the start of a rebalance, to find out which migrations
 * are needed. The methods identify an Aerospike node by its index in {@code before}.
 *
 * @param before the version on each node, in the order of {@link Placement#sequence}; null for a
 *     node that does not have the partition
 */
record PartitionVersions(List<@Nullable PartitionVersion> before) {

  /**
   * Returns the index of the acting master, which serves clients when the migrations begin. Returns
   * -1 if no node has the partition.
   */
  int workingMaster() {
    for (int n = 0; n < before.size(); n++) {
      PartitionVersion version = before.get(n);
      if (version != null && version.master()) {
        return version.isFull() ? firstFullKin(version) : n;
      }
    }
    int best = -1;
    int rank = -1;
    for (int n = 0; n < before.size(); n++) {
      PartitionVersion version = before.get(n);
      if (version != null && version.rank() > rank) {
        best = n;
        rank = version.rank();
      }
    }
    return best;
  }

  /** Returns the index of the first full replica that has the same history as the master. */
  private int firstFullKin(PartitionVersion master) {
    for (int n = 0; n < before.size(); n++) {
      PartitionVersion version = before.get(n);
      if (version != null && version.isFull() && version.isKin(master)) {
        return n;
      }
    }
    throw new IllegalStateException("the master must be in its own family");
  }

  /**
   * Returns the nodes that may have writes which the acting master lacks. A family is a group of
   * replicas with the same history. The result contains:
   *
   * <ul>
   *   <li>one full replica of each family other than the acting master's family;
   *   <li>every partial replica (subset) whose family has no full replica. A replica that was never
   *       filled counts too, because it has received writes.
   * </ul>
   */
  List<Integer> duplicates(int working) {
    List<Integer> found = new ArrayList<>();
    List<PartitionVersion> whole = new ArrayList<>();
    for (int n = 0; n < before.size(); n++) {
      PartitionVersion version = before.get(n);
      if (version != null && !version.subset()) {
        boolean known = n == working || isKinOf(whole, version) || isKinOfWorking(working, version);
        whole.add(version);
        if (!known) {
          found.add(n);
        }
      }
    }
    for (int n = 0; n < before.size(); n++) {
      PartitionVersion version = before.get(n);
      if (n != working && version != null && version.subset() && !isKinOf(whole, version)) {
        found.add(n);
      }
    }
    return found;
  }

  private boolean isKinOfWorking(int working, PartitionVersion version) {
    PartitionVersion its = before.get(working);
    return its != null && !its.subset() && its.isKin(version);
  }

  private static boolean isKinOf(List<PartitionVersion> some, PartitionVersion version) {
    return some.stream().anyMatch(version::isKin);
  }

  /**
   * Returns the replicas that must receive a migration: all replicas if the versions diverge, and
   * otherwise the replicas without a full copy.
   *
   * @param working the index of the acting master
   * @param differing whether the versions diverge, which means that there are {@link #duplicates}
   * @param places the number of replicas, including the master
   */
  List<Integer> immigrators(int working, boolean differing, int places) {
    List<Integer> found = new ArrayList<>();
    for (int n = 0; n < places; n++) {
      PartitionVersion version = before.get(n);
      boolean lacks = n != working && (version == null || !version.isFull());
      if (differing || lacks) {
        found.add(n);
      }
    }
    return found;
  }
}
