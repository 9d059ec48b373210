package io.acko.domain.disruption.checks;

import io.acko.domain.capacity.Assessment;
import io.acko.domain.capacity.ClusterCapacity;
import io.acko.domain.disruption.facts.CapacityFacts;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.Effect;
import io.acko.domain.disruption.facts.FullNodes;
import io.acko.domain.disruption.facts.MigrationHold;
import io.acko.domain.disruption.facts.RefillRequest;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.facts.SuccessorStorage;
import io.acko.domain.disruption.facts.SurplusNamespaces;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.SchedulingRoom;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.KnownDeletes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the deleted records that a restart would bring back for lack of room.
 *
 * <p>A restarted pod starts empty only after the other pods have copied its records. If they have
 * no room for the copies, the pod keeps its storage, and loads the deleted records that are still
 * in it. A planned restart then waits until the user has chosen between more room, a refill and the
 * return of those records.
 */
final class ReturningDeletes {
  private final SafetyContext context;

  /** The capacity after the earlier steps of a previewed change; empty for the present cluster. */
  private final Optional<ClusterCapacity> predicted;

  ReturningDeletes(SafetyContext context, Optional<ClusterCapacity> predicted) {
    this.context = context;
    this.predicted = predicted;
  }

  /** Asks for a choice, unless {@link #checkRoomKnown} blocks the restart meanwhile. */
  static List<Obstacle> check(SafetyContext context) {
    return checkRoomKnown(context).isEmpty()
        ? new ReturningDeletes(context, Optional.empty()).obstacles()
        : List.of();
  }

  /** Checks that the usage is known, both for the capacity checks and for this one. */
  static List<Obstacle> checkUsageKnown(SafetyContext context, Reading<List<Assessment>> forecast) {
    List<Obstacle> unknown = CapacityChecks.checkUsageKnown(context, forecast);
    return unknown.isEmpty() && !context.nodes().isEmpty() ? checkRoomKnown(context) : unknown;
  }

  /** Fails while a choice seems necessary, but the room may still appear without the user. */
  private static List<Obstacle> checkRoomKnown(SafetyContext context) {
    if (new ReturningDeletes(context, Optional.empty()).awaitingChoice().isEmpty()) {
      return List.of();
    }
    if (context.topology().pods().size() < context.spec().size()
        || MigrationHold.copyFits(context, /* didFit= */ false).isEmpty()) {
      return List.of(
          Obstacle.of(
              "whether the pod has the room to start empty is not known until all pods have joined and migrations have ended"));
    }
    return CapacityChecks.isRecounting(context)
        ? List.of(Obstacle.of(CapacityChecks.RECOUNTING))
        : List.of();
  }

  /** Returns the Aerospike namespaces for which the restart waits. */
  List<String> awaitingChoice() {
    List<String> names = namespaces();
    // While a node is full, another check allows only the restarts that add room.
    if (names.isEmpty() || context.effect().repairs() || !FullNodes.of(context).isEmpty()) {
      return List.of();
    }
    return names.stream()
        .filter(name -> !context.dataLossOverride().covers(name, Loss.DELETES))
        .toList();
  }

  /** Returns the Aerospike namespaces whose deleted records return if the restart goes ahead. */
  List<String> namespaces() {
    if (context.effect().returns() != Effect.Returns.AS_SPECIFIED) {
      return List.of();
    }
    List<String> loaded =
        context.operatorState().disruption().deletes().namespaces().entrySet().stream()
            .filter(one -> isLoadedByTarget(one.getKey(), one.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    if (loaded.isEmpty()) {
      return List.of();
    }
    return predicted
        .map(cluster -> SurplusNamespaces.withoutRoom(context, cluster))
        .orElseGet(() -> SurplusNamespaces.withoutRoom(context))
        .stream()
        .filter(loaded::contains)
        .toList();
  }

  private boolean isLoadedByTarget(String namespace, KnownDeletes deletes) {
    return context.targets().stream()
        .filter(pod -> deletes.stores().containsKey(pod))
        .filter(pod -> RefillRequest.namespaces(context, pod).noneMatch(namespace::equals))
        .anyMatch(pod -> new SuccessorStorage(context, pod).loadsOldFiles(namespace));
  }

  List<Obstacle> obstacles() {
    List<String> names = awaitingChoice();
    if (names.isEmpty()) {
      return List.of();
    }
    String message =
        "namespace %s has had deletes or truncations, and the restart would bring those records back: %s cannot start empty, because the other pods have no room to copy its records"
            .formatted(String.join(", ", names), String.join(", ", context.targets()));
    return List.of(
        Obstacle.of(message, context.dataLossOverride().offer(names, Loss.DELETES))
            .withAction(moreRoom(names) + "; or " + KnownDeletes.REFILL_OR_KEEP));
  }

  /** Larger storage is no way out, because the pods get it only through this very restart. */
  private String moreRoom(List<String> names) {
    Optional<ClusterCapacity> capacity =
        predicted.or(() -> CapacityFacts.of(context).known().map(CapacityFacts::cluster));
    if (capacity.isEmpty()) {
      return "add pods, so that the copies fit";
    }
    int present = capacity.get().layout().nodes().size();
    List<String> added = new ArrayList<>();
    for (int size = present + 1; size <= ClusterSpec.MAX_SIZE; size++) {
      added.add("pod " + size);
      ClusterCapacity larger = capacity.get().adding(added).completed();
      if (size > context.spec().size()
          && Collections.disjoint(SurplusNamespaces.withoutRoom(context, larger), names)) {
        return SchedulingRoom.afterProviding(
            context.observed().schedulingRoom().missingNodes(present, size),
            "raise spec.size to " + size + ", so that the copies fit");
      }
    }
    return "raise the limits of the namespace without a restart, so that the copies fit";
  }
}
