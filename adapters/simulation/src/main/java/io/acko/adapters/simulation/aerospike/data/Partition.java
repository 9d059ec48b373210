package io.acko.adapters.simulation.aerospike.data;

import java.util.ArrayList;
import java.util.List;

/**
 * The state of one partition between two rebalances.
 *
 * <p>The final master is the Aerospike node that is the master once migrations have ended. Until it
 * has the records, another node can serve the clients as the acting master. Migrations first go to
 * the final master, and from there to the other replicas.
 */
final class Partition {
  private final int id;
  private final List<NodeNamespace> sequence;
  private final int replicas;
  private final List<NodeNamespace> duplicates = new ArrayList<>();
  private final List<NodeNamespace> awaited = new ArrayList<>();
  private final List<NodeNamespace> filling = new ArrayList<>();
  private NodeNamespace working;
  private int witnesses;

  Partition(int id, List<NodeNamespace> sequence, int replicas) {
    this.id = id;
    this.sequence = sequence;
    this.replicas = replicas;
    this.working = sequence.getFirst();
  }

  int id() {
    return id;
  }

  /** Returns all nodes in the order of {@link Placement#sequence}. */
  List<NodeNamespace> sequence() {
    return sequence;
  }

  /** Returns the nodes that hold the partition once migrations have ended, final master first. */
  List<NodeNamespace> places() {
    return sequence.subList(0, replicas);
  }

  NodeNamespace finalMaster() {
    return sequence.getFirst();
  }

  /** Returns the acting master. */
  NodeNamespace working() {
    return working;
  }

  void working(NodeNamespace next) {
    working = next;
  }

  /** Returns the nodes with a divergent version that is not yet merged. */
  List<NodeNamespace> duplicates() {
    return duplicates;
  }

  /** Returns the nodes whose migration the final master is waiting for. */
  List<NodeNamespace> awaited() {
    return awaited;
  }

  /** Returns the replicas that are still to be filled. */
  List<NodeNamespace> filling() {
    return filling;
  }

  /** Returns how many other nodes the final master notifies when the migrations have ended. */
  int witnesses() {
    return witnesses;
  }

  void witnesses(int count) {
    witnesses = count;
  }

  boolean isReplica(NodeNamespace nodeNamespace) {
    return places().contains(nodeNamespace);
  }

  boolean isDone() {
    return awaited.isEmpty() && filling.isEmpty();
  }

  PartitionReplica copyOf(NodeNamespace nodeNamespace) {
    return nodeNamespace.copy(id);
  }

  /**
   * Returns whether the partition map for clients lists this node for a replica. While a replica
   * still waits for a migration, the acting master is listed in its place.
   *
   * @param copy the replica index; 0 is the master
   */
  boolean isShown(NodeNamespace nodeNamespace, int copy) {
    if (nodeNamespace == working) {
      return copy == 0 || places().get(copy) == nodeNamespace || isReceiving(places().get(copy));
    }
    return copy > 0 && places().get(copy) == nodeNamespace && !isReceiving(nodeNamespace);
  }

  private boolean isReceiving(NodeNamespace nodeNamespace) {
    return filling.contains(nodeNamespace)
        || (nodeNamespace == finalMaster() && !awaited.isEmpty());
  }
}
