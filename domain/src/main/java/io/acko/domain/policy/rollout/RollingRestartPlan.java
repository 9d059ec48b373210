package io.acko.domain.policy.rollout;

import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.PlannedRefills;
import io.acko.domain.disruption.checks.SafetyResult;
import io.acko.domain.disruption.facts.CapacityFacts;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.facts.KillLoops;
import io.acko.domain.disruption.facts.NamespacePresence;
import io.acko.domain.disruption.facts.NodeFailureTolerance;
import io.acko.domain.disruption.facts.OrderedPodCreation;
import io.acko.domain.disruption.facts.OutdatedServers;
import io.acko.domain.disruption.facts.PodFacts;
import io.acko.domain.disruption.facts.RefillRequest;
import io.acko.domain.disruption.facts.ReplacementLoss;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.records.PodStorage;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.policy.preflight.SuccessorCheck;
import io.acko.domain.policy.resize.InPlaceChange;
import io.acko.domain.state.dynamicconfig.DynamicConfigPlan;
import io.acko.domain.state.storage.LostLocalPvcs;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.state.topology.DesiredRevision;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.state.topology.SurplusRecords;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.RestartReason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Determines which pods a rolling restart replaces next.
 *
 * @param due the pods that need a restart, by rack in spec order and then highest ordinal first.
 *     These are the outdated pods that cannot be updated while they run. Unready pods that need a
 *     restart for another reason are included, because they block every other restart
 */
record RollingRestartPlan(SafetyContext safety, ObservedCluster observed, List<ObservedPod> due) {

  /**
   * Finds the pods that need a restart. An empty pod that a scale-down will remove is left out.
   * After a restart it could join the cluster and receive records just before its removal, and its
   * PVCs would no longer be known to be unused.
   */
  static RollingRestartPlan of(SafetyContext safety) {
    ObservedCluster observed = safety.observed();
    List<String> running = new ArrayList<>(DynamicConfigPlan.podsWithoutRestart(observed));
    running.addAll(InPlaceChange.podsWithoutRestart(safety));
    // Empty surplus pods are normally not restarted. If the cluster has no other pods, they are
    // restarted anyway, because a scale-down needs a running Aerospike node.
    boolean hasOtherPod = !safety.pods().values().stream().allMatch(PodFacts::isEmptySurplus);
    List<ObservedPod> due = new ArrayList<>();
    for (RackStatefulSet set : safety.topology().statefulSets()) {
      for (String name : set.pods().reversed()) {
        Optional<ObservedPod> found = observed.pod(name);
        if (found.isEmpty() || found.get().terminating()) {
          continue;
        }

        ObservedPod pod = found.get();
        boolean needsRestart =
            (!safety.revisions().isCurrent(name) && !running.contains(name))
                || (!pod.ready() && otherReason(observed, safety.operatorState(), pod).isPresent())
                || isOutdated(safety, pod);
        if (!needsRestart) {
          continue;
        }
        if (OrderedPodCreation.holdsUpLaterPod(observed, set, name)
            || !hasOtherPod
            || !safety.facts(name).isEmptySurplus()
            || waitsWithOutdatedPodSpec(safety, set, pod)) {
          due.add(pod);
        }
      }
    }
    return new RollingRestartPlan(safety, observed, due);
  }

  /**
   * Returns whether an empty surplus pod is Pending with an earlier pod spec, and stays because the
   * serving pod after it cannot be removed. Such a pod blocks the restart of each pod whose
   * Kubernetes node it could take. The new pod spec may let it run elsewhere, for example because
   * of lower requests.
   */
  private static boolean waitsWithOutdatedPodSpec(
      SafetyContext safety, RackStatefulSet set, ObservedPod pod) {
    return pod.awaitsNode()
        && !DesiredRevision.of(set.object()).hasPodSpecOf(pod)
        && safety.isServing(set.lastPod())
        // In an unstable cluster, the removal may only be waiting for migrations.
        && DisruptionGuard.stableKey(safety).isPresent();
  }

  /**
   * Returns whether the pod must restart because the cluster has recovered without its server. The
   * user has not asked for this restart, and the server may still rejoin. The restart is therefore
   * due only while it is safe, so that the status never asks for consent to it.
   */
  private static boolean isOutdated(SafetyContext safety, ObservedPod pod) {
    return OutdatedServers.needsRestart(safety, pod)
        && DisruptionGuard.check(
                safety, DisruptionRequest.repair(pod.name(), RestartReason.SERVER_OUTDATED))
            instanceof SafetyResult.Safe;
  }

  /** Returns why a pod needs a restart regardless of its revision, if it does. */
  private static Optional<RestartReason> otherReason(
      ObservedCluster observed, PersistedOperatorState state, ObservedPod pod) {
    Optional<RestartReason> requested =
        state
            .operation()
            .filter(run -> run.isPending(pod.name(), pod.uid()))
            .map(run -> RestartReason.of(run.kind()));
    if (requested.isPresent() || !pod.isOnAnyNodeOf(observed.spec().blockedNodes())) {
      return requested;
    }

    boolean canMove = SuccessorCheck.moveObstacle(observed, pod).isEmpty();
    return canMove ? Optional.of(RestartReason.NODE_BLOCKED) : Optional.empty();
  }

  /**
   * Returns the first pod to repair, in this order:
   *
   * <ol>
   *   <li>a pod whose server {@linkplain #isDown is down}. A pod that must keep its last copies
   *       comes after the other such pods, because it may be waiting for their return;
   *   <li>a pod whose server does not serve;
   *   <li>a pod that has formed a separate cluster, or without which the cluster has recovered;
   *   <li>a pod whose local volume is lost;
   *   <li>a pod that keeps a new cluster from creating its other pods;
   *   <li>a broken pod that the user wants to restart with empty storage. It comes last, because it
   *       needs all other pods to get its records back.
   * </ol>
   */
  Optional<ObservedPod> nextRepair() {
    Predicate<ObservedPod> losesNothing =
        pod -> isDown(pod) && ReplacementLoss.of(safety, pod.name()).isEmpty();
    // Pods that are killed in turn would otherwise keep cancelling each other's confirmation.
    return first(pod -> isRecorded(pod) && losesNothing.test(pod))
        .or(() -> first(losesNothing))
        .or(() -> first(this::isDown))
        .or(() -> first(pod -> !pod.server().isServing()))
        .or(() -> first(pod -> isIsolated(pod) || isOutdated(safety, pod)))
        .or(() -> LostLocalPvcs.firstBlockedPod(observed))
        .or(
            () ->
                first(
                    pod ->
                        OrderedPodCreation.blocksNewCluster(observed, safety.operatorState(), pod)))
        .or(() -> due.stream().filter(this::awaitsRefill).findFirst());
  }

  /** Returns whether no server runs in the pod, or only one that starts again in a kill loop. */
  boolean isDown(ObservedPod pod) {
    return pod.server().isKnownToBeDown() || KillLoops.isStartingAgain(safety, pod.name());
  }

  private boolean isRecorded(ObservedPod pod) {
    return safety
        .operatorState()
        .journal()
        .recorded()
        .filter(entry -> entry.pods().containsValue(pod.uid()))
        .isPresent();
  }

  private Optional<ObservedPod> first(Predicate<ObservedPod> test) {
    return due.stream().filter(pod -> test.test(pod) && !awaitsRefill(pod)).findFirst();
  }

  private boolean awaitsRefill(ObservedPod pod) {
    return RefillRequest.repairs(safety, pod.name());
  }

  /**
   * Returns whether the pod has left and formed a separate cluster. In a cluster of two, the pod
   * that stayed also looks isolated. Only a pod that is recorded as lost therefore counts.
   */
  private boolean isIsolated(ObservedPod pod) {
    return safety.operatorState().disruption().lostNodes().containsKey(pod.name())
        && safety.facts(pod.name()).membership() == PodFacts.Membership.ISOLATED;
  }

  /**
   * Returns the pods to restart next. Pods that will be scaled down are skipped if possible. The
   * order is:
   *
   * <ol>
   *   <li>An unready pod that is up to date, but needs a restart because of an operation or a
   *       blocked Kubernetes node. It restarts alone, because the others wait until it is Ready.
   *   <li>Pods that lack an Aerospike namespace, because another pod may hold the only replica of
   *       that namespace's records.
   *   <li>Pods that ran out of free storage blocks, because they can stall migrations and may have
   *       missed writes.
   *   <li>Unready pods, so that a change that does not fix them reaches no healthy pod.
   *   <li>All other pods.
   * </ol>
   */
  List<ObservedPod> next() {
    List<ObservedPod> staying =
        due.stream()
            .filter(
                pod -> !safety.topology().isSurplus(pod.name()) || mustRestartBeforeRemoval(pod))
            .sorted(
                Comparator.comparing((ObservedPod pod) -> !safety.revisions().isCurrent(pod.name()))
                    .thenComparing(pod -> !NamespacePresence.lacksAny(observed, pod.name()))
                    .thenComparing(
                        pod -> !safety.operatorState().disruption().wasOutOfBlocks(pod.uid()))
                    .thenComparing(ObservedPod::ready)
                    .thenComparingInt(this::creationOrder))
            .toList();
    if (staying.isEmpty() || safety.revisions().isCurrent(staying.getFirst().name())) {
      return staying.stream().limit(1).toList();
    }
    Optional<RackStatefulSet> set = safety.topology().forPod(staying.getFirst().name());
    List<ObservedPod> batch =
        staying.stream()
            .filter(pod -> safety.topology().forPod(pod.name()).equals(set))
            .limit(set.map(this::batch).orElse(1))
            .toList();
    while (batch.size() > 1 && (lacksRoomWithout(batch) || includesMove(batch))) {
      batch = batch.subList(0, batch.size() - 1);
    }
    return batch;
  }

  /**
   * Returns whether a pod must be restarted although a scale-down will remove it. A pod that serves
   * but fails its readiness probe blocks the restart or removal of every other pod. If another pod
   * must be restarted or removed first, the scale-down might never reach this pod.
   *
   * <p>The pod also restarts if it must receive the second replica of a new Aerospike namespace.
   */
  private boolean mustRestartBeforeRemoval(ObservedPod surplus) {
    RackTopology topology = safety.topology();
    boolean isRemovedNext =
        due.stream().allMatch(pod -> topology.isSurplus(pod.name()))
            && topology.statefulSets().stream()
                .filter(set -> set.surplus() > 0)
                .allMatch(set -> set.lastPod().equals(surplus.name()));
    return (surplus.isJoining() && !isRemovedNext) || needsSecondReplica();
  }

  /**
   * Returns whether the only pod that stays and is due is also the only pod with some namespace.
   * This happens if the spec changes again while a rack is being replaced. Restarting that pod
   * first would lose records that are only in memory.
   */
  private boolean needsSecondReplica() {
    List<ObservedPod> staying =
        due.stream().filter(pod -> !safety.topology().isSurplus(pod.name())).toList();
    return staying.size() == 1
        && NamespacePresence.isOnlyPodWithAny(observed, staying.getFirst().name());
  }

  private boolean includesMove(List<ObservedPod> pods) {
    return pods.stream().anyMatch(pod -> SuccessorCheck.mustMove(observed, pod.name()));
  }

  private boolean lacksRoomWithout(List<ObservedPod> pods) {
    List<String> names = pods.stream().map(ObservedPod::name).toList();
    return CapacityFacts.of(safety)
        .map(facts -> facts.cluster().whileAway(names).breaches().isEmpty())
        .is(false);
  }

  /**
   * Returns a sort key that orders unready pods by ascending ordinal if {@code OrderedReady} is
   * used. Kubernetes then does not recreate a pod while one with a lower ordinal is unready.
   */
  private int creationOrder(ObservedPod pod) {
    if (pod.ready() || !OrderedPodCreation.applies(observed)) {
      return 0;
    }
    return safety
        .topology()
        .forPod(pod.name())
        .map(set -> set.pods().indexOf(pod.name()))
        .orElse(0);
  }

  boolean hasOthersThan(ObservedPod pod) {
    return observed.pods().stream().anyMatch(other -> !other.name().equals(pod.name()));
  }

  /** Returns the reason, and why a resize has not been enough. */
  String explanation(ObservedPod pod) {
    return reason(pod).text()
        + InPlaceChange.of(observed, pod, safety.now())
            .flatMap(InPlaceChange::obstacle)
            .map("; "::concat)
            .orElse("");
  }

  RestartReason reason(ObservedPod pod) {
    RestartReason outdated = safety.revisions().outdated().get(pod.name());
    if (outdated != null) {
      return outdated;
    }
    if (LostLocalPvcs.block(observed, pod)) {
      return RestartReason.NODE_GONE;
    }
    return otherReason(observed, safety.operatorState(), pod)
        .orElse(isOutdated(safety, pod) ? RestartReason.SERVER_OUTDATED : RestartReason.NODE_GONE);
  }

  /**
   * Returns how many pods may restart together. Pods restart one at a time until one pod of the
   * rack runs the change. After that, the batch size of the spec applies, limited by the
   * replication factor. Pods that restart with empty storage always go one at a time, because two
   * of them could make up the minimum cluster size together.
   */
  private int batch(RackStatefulSet set) {
    int requested = observed.spec().restartBatch().map(share -> share.of(set.replicas())).orElse(1);
    return hasUpdatedPod(set)
            && SurplusRecords.allowed(observed).isEmpty()
            && due.stream().noneMatch(pod -> refills(pod) || getsNewStorage(pod))
        ? Math.max(1, Math.min(requested, NodeFailureTolerance.maxNodesDown(observed)))
        : 1;
  }

  private boolean getsNewStorage(ObservedPod pod) {
    PodStorage storage = new PodStorage(observed, pod.name());
    List<NamespaceStorage> desired = storage.desired();
    return storage.running().orElseGet(storage::applied).stream()
        .anyMatch(
            old ->
                NamespaceStorage.named(desired, old.name())
                    .flatMap(old::lossOnChangeTo)
                    .isPresent());
  }

  private boolean refills(ObservedPod pod) {
    return PlannedRefills.isRequested(observed.resource(), safety.operatorState().operation(), pod);
  }

  /**
   * Returns whether a ready pod of this rack already runs the change. Other racks do not count,
   * because a change may affect a single rack.
   */
  private boolean hasUpdatedPod(RackStatefulSet set) {
    return observed.pods().stream()
        .filter(pod -> set.pods().contains(pod.name()))
        .anyMatch(
            pod -> pod.ready() && pod.isServerReady() && safety.revisions().isCurrent(pod.name()));
  }
}
