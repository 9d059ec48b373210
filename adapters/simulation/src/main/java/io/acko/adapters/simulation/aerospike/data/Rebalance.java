package io.acko.adapters.simulation.aerospike.data;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Plans the migrations of one partition for a new cluster, like server 8.1.2.
 *
 * <p>A node is identified by its index in the partition's node sequence. Node 0 is the final
 * master, which is the master after the migrations. The code uses these terms:
 *
 * <ul>
 *   <li>working: the node that acts as master until then;
 *   <li>duplicates: the nodes that may have writes which the working master lacks;
 *   <li>immigrators: the nodes that must receive a migration;
 *   <li>family: a group of copies with the same history.
 * </ul>
 */
final class Rebalance {
  private static final int LAST_SHARED_FAMILY = 14;

  private final Partition partition;
  private final long key;
  private final List<@Nullable PartitionVersion> before = new ArrayList<>();
  private final PartitionVersions histories = new PartitionVersions(before);
  private final List<PartitionVersion> families = new ArrayList<>();

  private Rebalance(Partition partition, long key) {
    this.partition = partition;
    this.key = key;
    partition
        .sequence()
        .forEach(nodeNamespace -> before.add(partition.copyOf(nodeNamespace).version()));
  }

  static Partition of(Partition partition, long key) {
    new Rebalance(partition, key).decide();
    return partition;
  }

  private void decide() {
    int working = histories.workingMaster();
    if (working < 0) {
      takeFresh();
      return;
    }
    partition.working(partition.sequence().get(working));
    List<Integer> duplicates = histories.duplicates(working);
    List<Integer> immigrators =
        histories.immigrators(working, !duplicates.isEmpty(), partition.places().size());
    if (immigrators.isEmpty()) {
      settle(partition, key);
      return;
    }
    duplicates.forEach(n -> partition.duplicates().add(partition.sequence().get(n)));
    nameFamilies(working, duplicates);
    for (int n = 0; n < before.size(); n++) {
      NodeNamespace nodeNamespace = partition.sequence().get(n);
      if (nodeNamespace.node().isRunning()) {
        partition.copyOf(nodeNamespace).version(advanced(n, working, duplicates));
      }
    }
    expect(working, duplicates, immigrators);
  }

  /** Starts the partition empty, because no node has a copy. */
  private void takeFresh() {
    settle(partition, key);
    partition.sequence().forEach(nodeNamespace -> nodeNamespace.counters().fresh++);
  }

  /** Sets the final version on the replicas and drops the partition elsewhere. */
  static void settle(Partition partition, long key) {
    partition.working(partition.finalMaster());
    for (NodeNamespace nodeNamespace : partition.sequence()) {
      if (!nodeNamespace.node().isRunning()) {
        continue; // The data of a stopped node belongs to its next process.
      }
      if (partition.isReplica(nodeNamespace)) {
        boolean master = nodeNamespace == partition.finalMaster();
        partition
            .copyOf(nodeNamespace)
            .version(new PartitionVersion(key, 0, master, /* subset= */ false, /* evade= */ false));
      } else {
        partition.copyOf(nodeNamespace).drop();
      }
    }
  }

  private void nameFamilies(int working, List<Integer> duplicates) {
    addFamily(before.getFirst());
    if (!duplicates.isEmpty() || working == 0) {
      addFamily(before.get(working));
    }
    duplicates.forEach(n -> addFamily(before.get(n)));
  }

  private void addFamily(@Nullable PartitionVersion version) {
    families.add(
        version == null
            ? new PartitionVersion(
                0,
                PartitionVersion.UNIQUE,
                /* master= */ false,
                /* subset= */ false,
                /* evade= */ false)
            : version);
  }

  private int familyOf(PartitionVersion old) {
    for (int family = 0; family < families.size(); family++) {
      if (families.get(family).isKin(old)) {
        // Two partial replicas of the same family can each have writes that the other lacks.
        return families.get(family).subset()
            ? PartitionVersion.UNIQUE
            : Math.min(family, LAST_SHARED_FAMILY);
      }
    }
    return PartitionVersion.UNIQUE;
  }

  /** Returns the version that the copy on node {@code n} has when the migrations begin. */
  private @Nullable PartitionVersion advanced(int n, int working, List<Integer> duplicates) {
    PartitionVersion old = before.get(n);
    boolean differing = !duplicates.isEmpty();
    if (n == working) {
      return new PartitionVersion(
          key,
          n == 0 || !differing ? 0 : 1,
          /* master= */ true,
          /* subset= */ false,
          /* evade= */ false);
    }
    boolean hasData = old != null && !old.evade();
    if (n == 0) {
      return new PartitionVersion(key, 0, /* master= */ false, !differing, !hasData);
    }
    boolean replica = n < partition.places().size();
    if (!hasData || old == null) {
      return replica
          ? new PartitionVersion(key, 0, /* master= */ false, /* subset= */ true, /* evade= */ true)
          : old;
    }
    int family = differing ? familyOf(old) : 0;
    boolean subset = !replica || old.subset() || (differing && family == 0);
    return new PartitionVersion(key, family, /* master= */ false, subset, /* evade= */ false);
  }

  /**
   * Records which nodes send the partition to the final master, and which receive it from there.
   * Also counts the witnesses: the other nodes that had a copy or will have one. The final master
   * has one pending signal for each witness until the migrations end.
   */
  private void expect(int working, List<Integer> duplicates, List<Integer> immigrators) {
    if (working != 0) {
      partition.awaited().add(partition.sequence().get(working));
    }
    duplicates.stream()
        .filter(n -> n != 0)
        .forEach(n -> partition.awaited().add(partition.sequence().get(n)));
    immigrators.stream()
        .filter(n -> n != 0)
        .forEach(n -> partition.filling().add(partition.sequence().get(n)));
    int witnesses = 0;
    for (int n = 1; n < before.size(); n++) {
      witnesses += n < partition.places().size() || before.get(n) != null ? 1 : 0;
    }
    partition.witnesses(witnesses);
  }
}
