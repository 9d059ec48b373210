package io.acko.adapters.simulation.aerospike.data;

import java.util.ArrayList;
import java.util.List;

/** The state of one partition between two rebalances. */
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

  List<NodeNamespace> sequence() {
    return sequence;
  }

  /** Returns the final master and replicas. */
  List<NodeNamespace> places() {
    return sequence.subList(0, replicas);
  }

  NodeNamespace finalMaster() {
    return sequence.getFirst();
  }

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

  /** Returns whether the client partition map lists this node for this replica index. */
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
