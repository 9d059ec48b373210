package io.acko.domain.disruption.checks;

import io.acko.domain.disruption.facts.OrderedPodCreation;
import io.acko.domain.disruption.facts.OrphanNodes;
import io.acko.domain.disruption.facts.OutdatedServers;
import io.acko.domain.disruption.facts.ReplacementLoss;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.storage.MetadataStorage;
import io.acko.domain.state.topology.PendingPods;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RemovedMembers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks based on the state of pods and StatefulSets in Kubernetes. */
final class PodChecks {
  private PodChecks() {}

  static List<String> checkStatefulSetsObserved(SafetyContext context) {
    return context.topology().statefulSets().stream()
        .filter(set -> !set.isObserved())
        .map(
            set ->
                "the controller has not observed the latest generation of StatefulSet "
                    + set.name())
        .toList();
  }

  static List<String> checkTargetReady(SafetyContext context) {
    return context.targets().stream()
        .filter(name -> !context.members().contains(name))
        .map(name -> name + " is not a member of the cluster")
        .toList();
  }

  static List<String> checkTargetOutdated(SafetyContext context) {
    List<String> failures = new ArrayList<>();
    for (String name : context.targets()) {
      Optional<ObservedPod> pod = context.pod(name);
      if (pod.isEmpty()) {
        failures.add(name + " does not exist");
      } else if (pod.get().terminating()) {
        failures.add(name + " is terminating");
      } else if (context.revisions().isCurrent(name) && !needsRestartAnyway(context, pod.get())) {
        failures.add(name + " is already up to date" + problemSuffix(pod.get()));
      }
    }
    return failures;
  }

  /** Returns whether the pod must be replaced for a reason other than its revision. */
  static boolean needsRestartAnyway(SafetyContext context, ObservedPod pod) {
    return OrphanNodes.isOrphan(context.observed(), pod.name())
        || OutdatedServers.needsRestart(context, pod)
        || context.isRestartRequested(pod)
        || context.hasLostVolume(pod.name())
        || pod.isOnAnyNodeOf(context.spec().blockedNodes());
  }

  static List<Obstacle> stateKnown(SafetyContext context) {
    return context.targets().stream()
        .filter(
            name ->
                context
                    .pod(name)
                    .filter(pod -> pod.server() != ServerContainerState.UNKNOWN)
                    .isEmpty())
        .map(
            name ->
                context.pod(name).isEmpty()
                        && !context.targetsReturn()
                        && context.facts(name).isNew()
                    ? Obstacle.of(
                        name
                            + " does not exist and its volumes may hold records; let the StatefulSet create it",
                        new LastResort(
                            "if " + name + " never ran, delete its PVCs",
                            LastResort.LOSES_ONLY_COPIES))
                    : Obstacle.of(
                        "the state of the Aerospike container in "
                            + name
                            + " is unknown"
                            + context
                                .pod(name)
                                .flatMap(ObservedPod::nodeName)
                                .map(node -> " (Kubernetes node " + node + ")")
                                .orElse("")))
        .toList();
  }

  static List<Obstacle> checkLastCopyKept(SafetyContext context) {
    return context.targets().stream()
        .flatMap(pod -> ReplacementLoss.of(context, pod).stream())
        .toList();
  }

  /**
   * Checks that every pod keeps its index definitions and UDFs on a PVC. Validation checks that in
   * the spec, but a pod may still run a template of the Go operator.
   */
  static List<Obstacle> checkMetadataPersisted(SafetyContext context) {
    List<String> without =
        context.topology().pods().stream()
            .filter(name -> !context.spec().skipWorkDirValidate() && losesMetadata(context, name))
            .toList();
    return without.isEmpty()
        ? List.of()
        : List.of(
            Obstacle.of(
                "index definitions and UDFs would be lost, because the older pod template of "
                    + String.join(", ", without)
                    + " does not store them on the PVC; unset spec.lifecycle.hibernated and run acko"
                    + " restart first",
                new LastResort(
                    "set spec.validationPolicy.skipWorkDirValidate: true",
                    "the index definitions and UDFs are lost")));
  }

  private static boolean losesMetadata(SafetyContext context, String name) {
    return context
        .topology()
        .forPod(name)
        .map(set -> context.observed().resource().rack(set.id()))
        .map(
            rack -> MetadataStorage.of(context.spec(), rack, context.observed().resource().names()))
        .filter(metadata -> metadata.location().isOnPvc())
        .flatMap(metadata -> context.pod(name).filter(pod -> !metadata.isUsedBy(pod)))
        .isPresent();
  }

  /**
   * Checks that {@code maxIgnorablePods} allows the removal of an unready pod. The limit must cover
   * that pod and the other ignorable pods of its rack. With a lower limit the cluster would never
   * count as stable, and other checks would wait forever.
   */
  static List<Obstacle> checkUnreadyPodIgnorable(SafetyContext context) {
    List<Obstacle> failures = new ArrayList<>();
    for (String name : context.targetIsDown() ? context.targets() : List.<String>of()) {
      Optional<RackStatefulSet> set = context.topology().forPod(name);
      long needed =
          1
              + set.stream()
                  .flatMap(one -> one.pods().stream())
                  .filter(
                      pod ->
                          !pod.equals(name)
                              && context.isIgnorable(pod)
                              && !context.facts(pod).isEmptySurplus())
                  .count();
      if (set.filter(
              one -> context.spec().rackConfig().maxIgnorablePods().of(one.replicas()) >= needed)
          .isEmpty()) {
        failures.add(
            Obstacle.of(
                name + " is not ready and may hold the last replica of some records; fix the pod",
                new LastResort(
                    "if "
                        + name
                        + " cannot be fixed, accept its loss with spec.rackConfig.maxIgnorablePods: "
                        + needed,
                    LastResort.LOSES_ONLY_COPIES)));
      }
    }
    return failures;
  }

  static List<Obstacle> checkOtherPodsReady(SafetyContext context) {
    List<Obstacle> failures = new ArrayList<>(Obstacle.ofEach(deletedRacks(context)));
    failures.addAll(Obstacle.ofEach(manualScaleDowns(context)));
    for (String name : context.members()) {
      Optional<ObservedPod> pod = context.pod(name);
      if (pod.isEmpty()) {
        failures.add(Obstacle.of(name + " does not exist yet"));
      } else if (pod.get().terminating()) {
        failures.add(Obstacle.of(name + " is terminating"));
      } else if (pod.get().isJoining()) {
        if (!mayStallJoin(context) && !context.targets().contains(name)) {
          failures.add(Obstacle.of(name + " is still joining the cluster or receiving data"));
        }
      } else if (pod.get().server() != ServerContainerState.READY) {
        failures.add(unready(context, pod.get()));
      }
    }
    return failures;
  }

  /**
   * Reports StatefulSets that were deleted with their pods. Those pods are no longer among the
   * expected members, but their PVCs may hold the only replicas of some records.
   */
  private static List<String> deletedRacks(SafetyContext context) {
    if (context.lastStable().isEmpty()) {
      return List.of();
    }
    ObjectNames names = context.observed().names();
    return RemovedMembers.of(context.observed()).stream()
        .filter(RemovedMembers::deleted)
        .map(RemovedMembers::rack)
        .map(rack -> "StatefulSet " + names.statefulSet(rack).name() + " was deleted with its pods")
        .toList();
  }

  /**
   * Reports StatefulSets that were scaled down manually, if the removed pods may have held all
   * replicas of a record. The remaining nodes look stable even then. Without this check, the PVCs
   * of the removed pods would count as stale, for example in a paused cluster.
   */
  private static List<String> manualScaleDowns(SafetyContext context) {
    return context.topology().lackingMembers().stream()
        .filter(_ -> NodeLossChecks.mayHaveLostAllReplicas(context))
        .map(
            set ->
                "StatefulSet "
                    + set.name()
                    + " was scaled down, and must have "
                    + set.retainedReplicas()
                    + " replicas again")
        .toList();
  }

  /**
   * Returns whether the broken target may be the reason why another node cannot finish joining. The
   * disruption then must not wait for that node. This does not apply to the removal of a pod
   * without a server, or to a target that serves a separate cluster.
   */
  private static boolean mayStallJoin(SafetyContext context) {
    return context.targetIsDown()
        && context.targets().stream().noneMatch(context::isServing)
        && (context.targetsReturn()
            || context.targetPods().anyMatch(pod -> pod.server() != ServerContainerState.ABSENT));
  }

  /** Describes an unready pod, with the user's action if the operator cannot safely repair it. */
  private static Obstacle unready(SafetyContext context, ObservedPod pod) {
    boolean isCurrent = context.revisions().isCurrent(pod.name());
    String message =
        pod.name()
            + (isCurrent ? " is up to date but " : " is ")
            + "not ready"
            + problemSuffix(pod);
    if (pod.server() == ServerContainerState.ABSENT
        && pod.awaitsNode()
        && pod.problem().isPresent()) {
      return new Obstacle(
          message + "; " + PendingPods.remedy(pod),
          context.isIgnorable(pod.name())
              ? List.of(PendingPods.offerToIgnore(pod.name()))
              : List.of());
    }
    return context.targetIsDown() && !isCurrent && pod.server() != ServerContainerState.UNKNOWN
        ? Obstacle.of(message, PendingPods.offerToDelete(context.observed(), pod.name()))
        : Obstacle.of(message);
  }

  /**
   * Pauses a rolling restart or the replacement of a rack while an up-to-date pod is not Ready, for
   * example because its sidecar fails. Outdated pods do not count, because the restart may fix
   * them. If no target is Ready, up-to-date pods that need a restart for another reason do not
   * count either. Otherwise two such pods would wait for each other.
   */
  static List<String> checkUpdatedPodsReady(SafetyContext context) {
    boolean stopsUnreadyPod = context.targetPods().noneMatch(ObservedPod::ready);
    // Removing an unready pod neither spreads the change nor takes an endpoint away.
    if (context.targetIsDown() || (stopsUnreadyPod && !context.targetsReturn())) {
      return List.of();
    }
    List<ObservedPod> updated =
        context.topology().pods().stream()
            .filter(
                name -> !context.targets().contains(name) && context.revisions().isCurrent(name))
            .flatMap(name -> context.pod(name).stream())
            .filter(pod -> !(stopsUnreadyPod && needsRestartAnyway(context, pod)))
            .toList();
    // If no up-to-date pod is Ready, the new revision may be unable to start. A pod with a failed
    // container then blocks the change, even if maxIgnorablePods excludes that pod.
    boolean isUnproven = updated.stream().noneMatch(ObservedPod::ready);
    return updated.stream()
        .filter(pod -> !pod.ready())
        .filter(
            pod ->
                pod.isServerReady()
                    || (isUnproven
                        && context.ignored().contains(pod.name())
                        && pod.hasFailedContainer()))
        .map(
            pod ->
                pod.name()
                    + " is up to date but not Ready"
                    + problemSuffix(pod)
                    + (pod.isJoining() && pod.problem().isEmpty()
                        ? ""
                        : "; if this lasts, fix or remove the container that is not ready, or revert the change"))
        .toList();
  }

  private static String problemSuffix(ObservedPod pod) {
    return pod.problem().map(problem -> ": " + problem).orElse("");
  }

  static List<String> checkRemovedPodsGone(SafetyContext context) {
    List<String> expected = context.topology().pods();
    Stream<String> finalizing =
        context.targets().stream()
            .filter(
                name ->
                    context.targetsReturn()
                        && context.pod(name).filter(ObservedPod::forceDeleted).isPresent())
            .map(
                name ->
                    name
                        + " was force-deleted but still exists; remove the entries in its metadata.finalizers");
    Stream<String> scaledDown =
        context.observed().pods().stream()
            .map(ObservedPod::name)
            .filter(name -> !expected.contains(name))
            .map(
                name ->
                    name
                        + " was scaled down but still exists"
                        + OrderedPodCreation.blockedRemoval(context.observed())
                            .map(why -> ": " + why)
                            .orElse(""));
    return Stream.concat(finalizing, scaledDown).toList();
  }

  static List<String> checkMinTwoNodes(SafetyContext context) {
    return context.members().size() >= 2
            || context.ignored().stream().noneMatch(pod -> context.facts(pod).desired())
        ? List.of()
        : List.of(
            "without "
                + String.join(", ", context.ignored())
                + ", fewer than two Aerospike nodes are left to confirm that the cluster is stable");
  }
}
