package io.acko.domain.policy.preflight;

import io.acko.domain.admission.ValidatedSpec;
import io.acko.domain.failure.Reading;
import io.acko.domain.manifest.DefaultSecurityContext;
import io.acko.domain.manifest.SchedulingConstraints;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.SchedulingFacts;
import io.acko.domain.observation.TemplateResolution;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.storage.UnusedStorage;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks that every pod could be scheduled again after a spec change, for example one that raises
 * the memory request.
 *
 * <p>A broken pod is checked like any other, because it may recover with the spec that it has. The
 * only exception is a pod that has no Kubernetes node with or without the change, such as the last
 * pod of a scale-up beyond the machines. It would block every change, including a cure for the
 * other pods.
 *
 * <p>The check runs before the change is written to the StatefulSets. From then on, a node drain
 * would also recreate pods with the change, and {@link SuccessorCheck} covers only the operator's
 * own restarts.
 *
 * <p>The test pod of a {@link Preflight} cannot answer this question alone. It has no PVCs, and it
 * needs room in addition to the running pods.
 */
public final class SchedulingCheck {
  private final ObservedCluster observed;
  private final List<Change> changes;

  /** The scheduling constraints of a rack, before and after the spec change. */
  record Change(RackStatefulSet set, SchedulingConstraints before, SchedulingConstraints after) {
    /**
     * Returns the pods that the change would restart. That includes the pods that the operator
     * restores after a manual scale-down, and excludes the pods that a smaller size removes.
     */
    List<String> pods() {
      return set.retainedPods().stream().limit(set.target()).toList();
    }

    /** Returns the new value of each constraint that changes. */
    Set<Map.Entry<String, Object>> edits() {
      Set<Map.Entry<String, Object>> edits = new HashSet<>(fields(after).entrySet());
      edits.removeAll(fields(before).entrySet());
      return edits;
    }

    private static Map<String, Object> fields(SchedulingConstraints pod) {
      return Map.of(
          "nodeSelector", pod.nodeSelector(),
          "nodeAffinity", pod.nodeAffinity(),
          "podAffinity", pod.podAffinity(),
          "podAntiAffinity", pod.podAntiAffinity(),
          "tolerations", pod.tolerations(),
          "spread", pod.spread(),
          "priorityClass", pod.priorityClass(),
          "requests", pod.requests());
    }
  }

  private SchedulingCheck(ObservedCluster observed, List<Change> changes) {
    this.observed = observed;
    this.changes = changes;
  }

  /**
   * Extends the query with the objects that the check needs. Nothing is read unless the constraints
   * are about to change.
   */
  public static UnwatchedResourceQuery addTo(
      UnwatchedResourceQuery query, ObservedCluster observed) {
    ClusterResource resource = observed.resource();
    // The check needs no objects in these cases, in the order of the conditions:
    // - The cluster is being deleted, or is paused.
    // - The user has set spec.lifecycle.preflight to false.
    // - The spec is applied already.
    // - No rack has a change that needs a test.
    // - The spec has validation errors, so it will not be applied.
    if (resource.deleting()
        || resource.spec().paused()
        || !resource.lifecycle().hasPreflight()
        || resource.appliedSpec().equals(Optional.of(resource.spec()))
        || Preflight.untestedRacks(observed).isEmpty()
        || !ValidatedSpec.of(resource, UnusedStorage.racks(observed))
            .allowingRevert(resource.spec(), observed)
            .errors(/* running= */ true)
            .isEmpty()) {
      return query;
    }
    List<Change> changes = changes(observed);
    if (changes.isEmpty()) {
      return query;
    }
    return PodPlacement.addTo(
        query,
        observed,
        changes.stream().flatMap(change -> change.pods().stream()).toList(),
        changes.stream().flatMap(change -> Stream.of(change.after(), change.before())).toList());
  }

  /** Creates the check. The observation must include the objects that {@link #addTo} requested. */
  static SchedulingCheck of(ObservedCluster observed) {
    return new SchedulingCheck(
        observed, observed.unwatched().scheduling().isPresent() ? changes(observed) : List.of());
  }

  /**
   * Returns a change for each untested rack whose scheduling constraints the spec changes. There
   * are none if the preflight is disabled, the template in {@code spec.templateRef} is unavailable,
   * or the cluster hibernates.
   *
   * <p>{@link #of} can call this method although {@link #addTo} requested nothing, because {@link
   * SuccessorCheck} requests scheduling data too. The preflight setting is therefore tested again
   * here.
   */
  private static List<Change> changes(ObservedCluster observed) {
    ClusterResource resource = observed.resource();
    if (!resource.lifecycle().hasPreflight()
        || resource.template() instanceof TemplateResolution.Unavailable
        || observed.storedState().hibernation().isPresent()) {
      return List.of();
    }
    List<Change> changes = new ArrayList<>();
    for (Rack rack : Preflight.untestedRacks(observed)) {
      RackStatefulSet set = RackTopology.of(observed).forRack(rack.id()).orElseThrow();
      DefaultSecurityContext security = DefaultSecurityContext.of(observed, rack);
      // Mutating admission may have changed the stored template.
      SchedulingConstraints before =
          SchedulingConstraints.applied(resource, rack.id(), security)
              .orElseGet(() -> SuccessorCheck.template(set));
      SchedulingConstraints after =
          SchedulingConstraints.of(resource.names(), resource.spec(), rack, security);
      if (!after.equals(before)) {
        changes.add(new Change(set, before, after));
      }
    }
    return changes;
  }

  /**
   * Describes the first pod that could not be scheduled again, and the constraint that prevents it.
   */
  Optional<String> obstacle(List<Preflight> preflights) {
    if (changes.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> cause =
        switch (observed.unwatched().scheduling().orElseThrow()) {
          case Reading.Unknown<SchedulingFacts>(String why) ->
              Optional.of("it is unknown where the pods could run: " + why);
          case Reading.Known<SchedulingFacts>(SchedulingFacts facts) -> obstacle(facts, preflights);
        };
    return cause.map("The change is not applied: "::concat);
  }

  private Optional<String> obstacle(SchedulingFacts facts, List<Preflight> preflights) {
    List<PodPlacement> placements = new ArrayList<>();
    for (Change change : changes) {
      for (String pod : change.pods()) {
        placements.add(
            new PodPlacement(observed, facts, preflights, change, pod, /* stopsNow= */ false));
      }
    }
    return placements.stream()
        .flatMap(
            one ->
                one
                    .obstacle()
                    .filter(_ -> !lacksNodeAnyway(one, placements))
                    .map(text -> text + ", so " + one.pod() + " could not start again")
                    .stream())
        .findFirst()
        .or(new QuotaCheck(observed, facts, preflights, changes)::obstacle);
  }

  /**
   * Returns whether the pod is Pending for a cause other than the change. Another pod must show
   * that the same edits can be scheduled. Otherwise any change would pass while all pods are
   * Pending.
   */
  private boolean lacksNodeAnyway(PodPlacement placement, List<PodPlacement> all) {
    return observed
            .pod(placement.pod())
            .filter(pod -> pod.awaitsNode() && pod.isFailing())
            .isPresent()
        && !placement.losesEveryNode()
        && all.stream()
            .anyMatch(
                other ->
                    other.change().edits().containsAll(placement.change().edits())
                        && other.obstacle().isEmpty());
  }
}
