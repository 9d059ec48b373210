package io.acko.domain.state.topology;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.status.PersistedOperatorState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The StatefulSets that this AerospikeCluster controls. Restarts and scaling all count pods here,
 * so they agree on the expected members.
 *
 * @param statefulSets racks in spec order, then removed racks by ID
 */
public record RackTopology(List<RackStatefulSet> statefulSets) {

  public RackTopology {
    statefulSets = List.copyOf(statefulSets);
  }

  public static RackTopology of(ObservedCluster observed) {
    ClusterSpec spec = observed.spec();
    ObjectNames names = observed.names();
    PersistedOperatorState stored = observed.storedState();
    List<RackStatefulSet> sets = new ArrayList<>();
    for (ObservedObject object : observed.objects().values()) {
      if (object.ref().kind() == ObjectKind.STATEFUL_SET && observed.resource().manages(object)) {
        names.rackOf(object.ref()).ifPresent(id -> sets.add(forRack(object, id, spec, stored)));
      }
    }
    sets.sort(
        Comparator.<RackStatefulSet>comparingInt(set -> place(set.id(), spec))
            .thenComparingInt(RackStatefulSet::id));
    return new RackTopology(sets);
  }

  private static RackStatefulSet forRack(
      ObservedObject object, int id, ClusterSpec spec, PersistedOperatorState stored) {
    int place = place(id, spec);
    boolean listed = place < spec.racks().size();
    Optional<Rack> desired = listed ? Optional.of(spec.racks().get(place)) : Optional.empty();
    return RackStatefulSet.of(
        object, id, desired, listed ? spec.rackSizes().get(place) : 0, stored);
  }

  /**
   * Returns the index of a rack in the spec, or the number of racks if the spec does not list it.
   */
  private static int place(int id, ClusterSpec spec) {
    for (int i = 0; i < spec.racks().size(); i++) {
      if (spec.racks().get(i).id() == id) {
        return i;
      }
    }
    return spec.racks().size();
  }

  /** Returns the StatefulSet of a rack, if it exists. */
  public Optional<RackStatefulSet> forRack(int rack) {
    return statefulSets.stream().filter(set -> set.id() == rack).findFirst();
  }

  /** Returns the StatefulSet with this name, if it exists. */
  public Optional<RackStatefulSet> named(String name) {
    return statefulSets.stream().filter(set -> set.name().equals(name)).findFirst();
  }

  /**
   * Returns whether a StatefulSet is gone, or its {@link RackStatefulSet#retainedReplicas} is less
   * than {@code replicas}.
   */
  public boolean isScaledBelow(String name, int replicas) {
    return named(name).filter(set -> set.retainedReplicas() >= replicas).isEmpty();
  }

  /**
   * Returns the StatefulSets that lack members which the operator must restore. Someone else has
   * removed them, or the operator has abandoned its own scale-down.
   */
  public List<RackStatefulSet> lackingMembers() {
    return statefulSets.stream().filter(set -> set.replicas() < set.stableReplicas()).toList();
  }

  /**
   * Returns the names of all pods that should exist according to {@code spec.replicas} of the
   * StatefulSets.
   */
  public List<String> pods() {
    List<String> pods = new ArrayList<>();
    statefulSets.forEach(set -> pods.addAll(set.pods()));
    return List.copyOf(pods);
  }

  /** Returns the rack of a pod, or the implicit rack if the spec no longer lists the pod's rack. */
  public Rack rackOf(String pod) {
    return forPod(pod).flatMap(RackStatefulSet::rack).orElse(Rack.IMPLICIT);
  }

  /** Returns whether a scale-down will remove the pod. */
  public boolean isSurplus(String pod) {
    return forPod(pod).filter(set -> set.pods().indexOf(pod) >= set.target()).isPresent();
  }

  /**
   * Returns the StatefulSet of a pod; empty if the pod's ordinal is not below {@code
   * spec.replicas}.
   */
  public Optional<RackStatefulSet> forPod(String pod) {
    return statefulSets.stream().filter(set -> set.pods().contains(pod)).findFirst();
  }
}
