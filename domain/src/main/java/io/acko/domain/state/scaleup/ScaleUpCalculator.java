package io.acko.domain.state.scaleup;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.InheritedPvcs;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.topology.HibernationProgress;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.state.topology.RemovedMembers;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Calculates how many pods each rack's StatefulSet may have at the end of a scale-up. It never
 * scales down. {@code ScaleUpStep} decides how many of these pods are added at a time.
 *
 * <p>A scale-up does not wait for a healthy cluster, because an unhealthy cluster may need the new
 * node. It has two limits:
 *
 * <ul>
 *   <li>The cluster has at most eight nodes. Community Edition does not admit a ninth, although
 *       that node reports itself healthy (server 8.1.2). A rack that replaces another may therefore
 *       grow only as the old rack shrinks.
 *   <li>No pod is created on a PVC with stale data until the user approves it (see {@link
 *       StalePvcCheck}).
 * </ul>
 */
public final class ScaleUpCalculator {

  private ScaleUpCalculator() {}

  /** Returns the replica count of each rack, in spec order. */
  public static List<Integer> replicas(ObservedCluster observed) {
    return isHibernating(observed)
        ? observed.resource().spec().racks().stream()
            .map(rack -> hibernatedReplicas(observed, rack.id()))
            .toList()
        : scaledUp(observed);
  }

  /**
   * Returns the part of a scale-up that adds no new pod. It has the present pods of each rack, and
   * the former members that return.
   *
   * @param limits the result of {@link #replicas(ObservedCluster)}
   */
  public static List<Integer> withoutNewPods(ObservedCluster observed, List<Integer> limits) {
    if (isHibernating(observed)) {
      return limits;
    }
    List<Rack> racks = observed.spec().racks();
    return IntStream.range(0, racks.size())
        .mapToObj(i -> withoutNewPods(observed, racks.get(i), limits.get(i)))
        .toList();
  }

  private static int withoutNewPods(ObservedCluster observed, Rack rack, int limit) {
    Optional<RackStatefulSet> set = RackTopology.of(observed).forRack(rack.id());
    int known =
        set.map(RackStatefulSet::retainedReplicas)
            .orElseGet(
                () ->
                    Math.max(
                        lastKnownReplicas(observed, rack.id()),
                        RemovedMembers.memberCount(observed, rack.id())));
    for (int count = limit; count > known; count--) {
      String pod = observed.names().pod(rack.id(), count - 1);
      if ((set.isEmpty() && observed.pod(pod).isPresent())
          || hasCurrentPvc(observed, rack, pod, set.isPresent())) {
        return count;
      }
    }
    return Math.min(known, limit);
  }

  /**
   * Returns whether a pod that no StatefulSet includes may have current records on a PVC. The PVC
   * need not be bound, because a restored one may bind only with its pod.
   */
  private static boolean hasCurrentPvc(
      ObservedCluster observed, Rack rack, String pod, boolean hasStatefulSet) {
    return observed.spec().storageOf(rack).pvcVolumes().stream()
        .flatMap(volume -> observed.object(ObjectNames.pvc(volume.name(), pod)).stream())
        .filter(pvc -> !pvc.terminating() && !ClusterPvcs.isMarkedStale(pvc))
        .anyMatch(
            pvc ->
                ClusterPvcs.isOfUnfinishedScaleUp(observed, pvc)
                    || (!hasStatefulSet && observed.status().appliedSpec().isEmpty()));
  }

  private static boolean isHibernating(ObservedCluster observed) {
    return observed.resource().hasStoppedForHibernation()
        || HibernationProgress.hasStarted(observed);
  }

  /**
   * Returns the current replica count, or the count to restore after a hibernation. A cluster
   * resumes at its previous size, because a new node could satisfy min-cluster-size in place of a
   * missing node.
   */
  public static int replicas(ObservedCluster observed, RackStatefulSet set) {
    return HibernationProgress.hasStarted(observed) ? set.replicas() : set.retainedReplicas();
  }

  /**
   * Returns whether the manifest scales up a StatefulSet of an existing cluster. Such a write must
   * be based on a fresh read from the API server. If the cached replica count of another
   * StatefulSet were outdated, the cluster could exceed eight nodes.
   */
  public static boolean scalesUpExistingCluster(
      ObservedCluster observed, ObjectRef ref, JsonObject desired) {
    RackTopology topology = RackTopology.of(observed);
    return ref.kind() == ObjectKind.STATEFUL_SET
        && !topology.statefulSets().isEmpty()
        && desired.at("spec", "replicas").flatMap(JsonValue::asInteger).orElse(0)
            > topology.named(ref.name()).map(RackStatefulSet::replicas).orElse(0);
  }

  private static int hibernatedReplicas(ObservedCluster observed, int rack) {
    boolean hibernated = observed.resource().hasStoppedForHibernation();
    return RackTopology.of(observed)
        .forRack(rack)
        .map(set -> replicas(observed, set))
        .orElseGet(() -> hibernated ? 0 : lastKnownReplicas(observed, rack));
  }

  /**
   * Returns how many pods of a deleted StatefulSet may have records. Its pods may still run ({@code
   * kubectl delete --cascade=orphan}), and a new StatefulSet with fewer replicas would delete the
   * surplus pods.
   */
  private static int lastKnownReplicas(ObservedCluster observed, int rack) {
    String set = observed.names().statefulSet(rack).name();
    DisruptionState history = observed.storedState().disruption();
    return history.hasHistory()
        ? history.replicasOf(set)
        : InheritedPvcs.of(observed).replicas(rack);
  }

  /**
   * Returns the replica count of each rack after the scale-up. The racks share the room that is
   * left below the limit of eight nodes, and take it in spec order.
   */
  private static List<Integer> scaledUp(ObservedCluster observed) {
    ClusterSpec spec = observed.resource().spec();
    RackTopology topology = RackTopology.of(observed);
    int room = ClusterSpec.MAX_SIZE - occupiedSlots(topology, observed);
    // The former pods of a missing StatefulSet hold records, so no new pod may take their place.
    List<Integer> former =
        spec.racks().stream()
            .map(
                rack ->
                    topology.forRack(rack.id()).isPresent()
                        ? 0
                        : lastKnownReplicas(observed, rack.id()))
            .toList();
    List<Integer> replicas = new ArrayList<>();
    for (int i = 0; i < spec.racks().size(); i++) {
      Optional<RackStatefulSet> set = topology.forRack(spec.racks().get(i).id());
      int running = set.map(RackStatefulSet::retainedReplicas).orElse(0);
      int reserved = former.stream().skip(i + 1L).mapToInt(Integer::intValue).sum();
      int additional = Math.min(spec.rackSizes().get(i) - running, room - reserved);
      int more = Math.min(Math.max(additional, former.get(i)), Math.max(0, room));
      int made = unobstructed(observed, spec.racks().get(i), running, more);
      room -= made;
      replicas.add(running + made);
    }
    return replicas;
  }

  /**
   * Returns the replica count that restores the former pods of a rack, without adding new pods. The
   * former pods are the members of the last stable cluster, and the pods of an unfinished scale-up
   * that have left a PVC behind.
   */
  public static int formerReplicas(ObservedCluster observed, Rack rack) {
    RackTopology topology = RackTopology.of(observed);
    int retained = topology.forRack(rack.id()).map(RackStatefulSet::retainedReplicas).orElse(0);
    int former = Math.max(retained, RemovedMembers.memberCount(observed, rack.id()));
    List<String> podsWithPvc = ClusterPvcs.of(observed).all().stream().map(Pvc::pod).toList();
    while (former < observed.spec().sizeOf(rack.id())
        && podsWithPvc.contains(observed.names().pod(rack.id(), former))) {
      former++;
    }
    int room = Math.max(0, ClusterSpec.MAX_SIZE - occupiedSlots(topology, observed));
    return retained + unobstructed(observed, rack, retained, Math.min(former - retained, room));
  }

  /**
   * Returns how many pods can be added to a rack. The count stops at the first pod that {@link
   * StalePvcCheck} blocks.
   *
   * @param running the number of pods that the rack already has
   * @param more the number of pods to add
   */
  private static int unobstructed(ObservedCluster observed, Rack rack, int running, int more) {
    return IntStream.range(0, more)
        .filter(i -> StalePvcCheck.blocker(observed, rack, running + i).isPresent())
        .findFirst()
        .orElse(more);
  }

  /** Counts the expected pods, and the scaled-down pods that still exist or may be brought back. */
  private static int occupiedSlots(RackTopology topology, ObservedCluster observed) {
    DisruptionState state = observed.resource().status().operatorState().disruption();
    Set<String> pods = new TreeSet<>();
    topology.statefulSets().forEach(set -> pods.addAll(set.retainedPods()));
    observed.pods().forEach(pod -> pods.add(pod.name()));
    InheritedPvcs inherited = InheritedPvcs.of(observed);
    inherited.unlistedRack().map(Rack::id).ifPresent(rack -> pods.addAll(inherited.pods(rack)));
    state.journal().active().stream()
        .filter(Disruption::isScaleDown)
        .forEach(entry -> pods.addAll(entry.pods().keySet()));
    state
        .scaleDownRollback()
        .ifPresent(back -> pods.add(back.statefulSet() + "-" + (back.replicas() - 1)));
    return pods.size();
  }
}
