package io.acko.adapters.simulation.aerospike.data;

import java.util.ArrayList;
import java.util.List;

/** One partition of one cluster between two rebalances: who has it and who still waits for it. */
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

  /** Its final places: the master's and those of the replicas. */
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

  /** Who else has a history of it, and has not handed it over yet. */
  List<NodeNamespace> duplicates() {
    return duplicates;
  }

  /** Whose transfer the final master waits for. */
  List<NodeNamespace> awaited() {
    return awaited;
  }

  /** Replicas that the final master has yet to fill. */
  List<NodeNamespace> filling() {
    return filling;
  }

  int witnesses() {
    return witnesses;
  }

  void witnesses(int count) {
    witnesses = count;
  }

  boolean isReplica(NodeNamespace shelf) {
    return places().contains(shelf);
  }

  boolean isDone() {
    return awaited.isEmpty() && filling.isEmpty();
  }

  PartitionReplica copyOf(NodeNamespace shelf) {
    return shelf.copy(id);
  }

  /** Whether a client is told that this node owns this copy. */
  boolean isShown(NodeNamespace shelf, int copy) {
    if (shelf == working) {
      return copy == 0 || places().get(copy) == shelf || isReceiving(places().get(copy));
    }
    return copy > 0 && places().get(copy) == shelf && !isReceiving(shelf);
  }

  boolean isReceiving(NodeNamespace shelf) {
    return filling.contains(shelf) || (shelf == finalMaster() && !awaited.isEmpty());
  }
}
