package io.acko.adapters.simulation.aerospike.data;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Records which Aerospike nodes hold each partition of one namespace after a rebalance. */
public final class PartitionTable {
  private final List<NodeNamespace> members;
  private final int replicas;
  private final List<Partition> partitions = new ArrayList<>();
  private long migratingAtStart;

  private PartitionTable(List<NodeNamespace> members, int replicas) {
    this.members = members;
    this.replicas = replicas;
  }

  /**
   * Performs a rebalance: assigns the partitions, plans their migrations, and gives the new table
   * to every member.
   *
   * @param members the nodes that have the namespace
   * @param configured their common replication factor
   * @param key the new cluster key
   */
  public static PartitionTable divide(
      Placement placement, List<NodeNamespace> members, int configured, long key) {
    PartitionTable table = new PartitionTable(members, Math.min(configured, members.size()));
    members.forEach(member -> member.counters().restart());
    for (int id = 0; id < members.getFirst().partitions(); id++) {
      table.partitions.add(
          Rebalance.of(new Partition(id, table.order(placement, id), table.replicas), key));
    }
    table.migratingAtStart = table.migrating();
    members.forEach(member -> member.bulk().interrupt());
    members.forEach(member -> member.settle(table));
    return table;
  }

  /** Returns the nodes that had the namespace at the rebalance. */
  public List<NodeNamespace> members() {
    return List.copyOf(members);
  }

  /** Returns the effective replication factor. */
  public int replicas() {
    return replicas;
  }

  /** Returns whether some partition has divergent versions that migrations have yet to merge. */
  public boolean hasDuplicates() {
    return partitions.stream().anyMatch(partition -> !partition.duplicates().isEmpty());
  }

  /** Returns the finished part of the migrations, from 0 to 1. */
  double progress() {
    return 1 - (double) migrating() / Math.max(1, migratingAtStart);
  }

  private long migrating() {
    return partitions.stream().filter(partition -> !partition.isDone()).count();
  }

  Partition partition(int id) {
    return partitions.get(id);
  }

  List<Partition> partitions() {
    return partitions;
  }

  /** Returns the nodes that hold a partition once its migrations have ended, master first. */
  public List<NodeId> places(int partition) {
    return partition(partition).places().stream()
        .map(nodeNamespace -> nodeNamespace.node().id())
        .toList();
  }

  /** Returns the node that currently serves a partition as its master (the acting master). */
  public NodeId working(int partition) {
    return partition(partition).working().node().id();
  }

  /**
   * Returns the partitions that a node reports to clients as its own. The result is a Base64 bitmap
   * with one bit per partition, most significant bit first.
   *
   * @param copy the replica index: 0 for the master, 1 for the next replica, and so on
   */
  public String bitmap(NodeNamespace nodeNamespace, int copy) {
    byte[] bits = new byte[(partitions.size() + 7) / 8];
    for (Partition partition : partitions) {
      if (partition.isShown(nodeNamespace, copy)) {
        bits[partition.id() / 8] |= (byte) (0x80 >>> (partition.id() % 8));
      }
    }
    return Base64.getEncoder().encodeToString(bits);
  }

  private List<NodeNamespace> order(Placement placement, int id) {
    List<NodeNamespace> order = new ArrayList<>(members.size());
    for (NodeId node : placement.sequence(id)) {
      for (NodeNamespace member : members) {
        if (member.node().id().equals(node)) {
          order.add(member);
        }
      }
    }
    return order;
  }
}
