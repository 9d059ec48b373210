package io.acko.domain.state.topology;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.status.HibernationState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The StatefulSets that this AerospikeCluster controls. Restarts and scaling all count pods here,
 * so they agree on the expected members.
 *
 * @param sets racks in spec order, then removed racks by ID
 */
public record RackTopology(List<RackStatefulSet> sets) {

  public RackTopology {
    sets = List.copyOf(sets);
  }

  public static RackTopology of(ObservedCluster observed) {
    ClusterSpec spec = observed.resource().spec();
    ObjectNames names = observed.resource().names();
    Optional<HibernationState> hibernation = observed.resource().status().ledger().hibernation();
    List<RackStatefulSet> sets = new ArrayList<>();
    for (ObservedObject object : observed.objects().values()) {
      boolean ours = object.owner().equals(Optional.of(observed.resource().uid()));
      if (ours && object.ref().kind() == ObjectKind.STATEFUL_SET) {
        names.rackOf(object.ref()).ifPresent(id -> sets.add(set(object, id, spec, hibernation)));
      }
    }
    sets.sort(
        Comparator.<RackStatefulSet>comparingInt(set -> place(set.id(), spec))
            .thenComparingInt(RackStatefulSet::id));
    return new RackTopology(sets);
  }

  private static RackStatefulSet set(
      ObservedObject object, int id, ClusterSpec spec, Optional<HibernationState> hibernation) {
    int place = place(id, spec);
    boolean listed = place < spec.racks().size();
    Optional<Rack> desired = listed ? Optional.of(spec.racks().get(place)) : Optional.empty();
    return RackStatefulSet.of(
        object, id, desired, listed ? spec.rackSizes().get(place) : 0, hibernation);
  }

  private static int place(int id, ClusterSpec spec) {
    for (int i = 0; i < spec.racks().size(); i++) {
      if (spec.racks().get(i).id() == id) {
        return i;
      }
    }
    return spec.racks().size();
  }

  /** Returns the StatefulSet of a rack, if it exists. */
  public Optional<RackStatefulSet> set(int rack) {
    return sets.stream().filter(set -> set.id() == rack).findFirst();
  }

  /** Returns the StatefulSet with this name, if it exists. */
  public Optional<RackStatefulSet> named(String name) {
    return sets.stream().filter(set -> set.name().equals(name)).findFirst();
  }

  /** Returns the names of all pods that the replica counts call for. */
  public List<String> pods() {
    List<String> pods = new ArrayList<>();
    sets.forEach(set -> pods.addAll(set.pods()));
    return List.copyOf(pods);
  }

  /** Returns the StatefulSet whose replica count includes the pod. */
  public Optional<RackStatefulSet> setOf(String pod) {
    return sets.stream().filter(set -> set.pods().contains(pod)).findFirst();
  }
}
