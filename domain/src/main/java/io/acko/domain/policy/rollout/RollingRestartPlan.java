package io.acko.domain.policy.rollout;

import io.acko.domain.disruption.checks.PlannedRefills;
import io.acko.domain.disruption.facts.CapacityFacts;
import io.acko.domain.disruption.facts.NamespacePresence;
import io.acko.domain.disruption.facts.NodeFailureTolerance;
import io.acko.domain.disruption.facts.OrderedPodCreation;
import io.acko.domain.disruption.facts.PodFacts;
import io.acko.domain.disruption.facts.RefillRequest;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.policy.preflight.SuccessorCheck;
import io.acko.domain.state.dynamicconfig.DynamicConfigPlan;
import io.acko.domain.state.storage.LostLocalPvcs;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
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
 * @param due the outdated pods that a dynamic change cannot update, and the unready pods that need
 *     a restart for another reason, because every other disruption waits for those. Racks in spec
 *     order, in each the highest ordinal first
 */
record RollingRestartPlan(SafetyContext safety, ObservedCluster observed, List<ObservedPod> due) {

  /**
   * Leaves out surplus pods without data. A replacement could join the cluster and receive records
   * just before its removal, and would leave no proof that its PVCs are unused.
   */
  static RollingRestartPlan of(SafetyContext safety) {
    ObservedCluster observed = safety.observed();
    List<String> dynamic = DynamicConfigPlan.podsWithoutRestart(observed);
    // Removing them needs a running node, so one of them has to start if there is no other pod.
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
            (!safety.revisions().isCurrent(name) && !dynamic.contains(name))
                || (!pod.ready() && otherReason(observed, safety.operatorState(), pod).isPresent());
        if (!needsRestart) {
          continue;
        }
        if (OrderedPodCreation.holdsUpLaterPod(observed, set, name)
            || !hasOtherPod
            || !safety.facts(name).isEmptySurplus()) {
          due.add(pod);
        }
      }
    }
    return new RollingRestartPlan(safety, observed, due);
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
   * Returns the first pod to repair: one that is down, then one that is unready, then one in a
   * separate cluster, then one with a lost volume, then one that blocks a new cluster. A broken pod
   * that is to be refilled is last, because it needs all others.
   */
  Optional<ObservedPod> nextRepair() {
    return first(pod -> pod.server().isKnownToBeDown())
        .or(() -> first(pod -> !pod.server().isServing()))
        .or(() -> first(this::isIsolated))
        .or(() -> LostLocalPvcs.firstBlockedPod(observed))
        .or(
            () ->
                first(
                    pod ->
                        OrderedPodCreation.blocksNewCluster(observed, safety.operatorState(), pod)))
        .or(() -> due.stream().filter(this::awaitsRefill).findFirst());
  }

  private Optional<ObservedPod> first(Predicate<ObservedPod> test) {
    return due.stream().filter(pod -> test.test(pod) && !awaitsRefill(pod)).findFirst();
  }

  private boolean awaitsRefill(ObservedPod pod) {
    return RefillRequest.repairs(safety, pod.name());
  }

  /**
   * Requires a recorded node loss. In a cluster of two, the pod that stayed also looks isolated.
   */
  private boolean isIsolated(ObservedPod pod) {
    return safety.operatorState().disruption().lostNodes().containsKey(pod.name())
        && safety.facts(pod.name()).membership() == PodFacts.Membership.ISOLATED;
  }

  /**
   * Returns the next batch. Pods that will be scaled down are skipped if possible. An up-to-date
   * pod goes first and alone, because the outdated ones wait until it is Ready. Pods that lack a
   * namespace follow, because another pod may hold its only replica so far. Next are pods that ran
   * out of blocks, which can stall migrations and lack writes, and then pods that are not ready, so
   * that a change that does not fix them affects no further pod.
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
   * Every disruption of another pod waits for one that serves but fails its readiness probe, so its
   * turn to be removed might never come.
   */
  private boolean mustRestartBeforeRemoval(ObservedPod surplus) {
    RackTopology topology = safety.topology();
    boolean isRemovedNext =
        due.stream().allMatch(pod -> topology.isSurplus(pod.name()))
            && topology.statefulSets().stream()
                .filter(set -> set.surplus() > 0)
                .allMatch(set -> set.lastPod().equals(surplus.name()));
    return surplus.isJoining() && !isRemovedNext;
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

  /** With {@code OrderedReady}, a pod is not recreated while an earlier one is unready. */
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

  RestartReason reason(ObservedPod pod) {
    RestartReason outdated = safety.revisions().outdated().get(pod.name());
    if (outdated != null) {
      return outdated;
    }
    if (LostLocalPvcs.block(observed, pod)) {
      return RestartReason.NODE_GONE;
    }
    return otherReason(observed, safety.operatorState(), pod).orElse(RestartReason.NODE_GONE);
  }

  /**
   * The batch exceeds 1 only if requested, within the replication factor, and after one pod has
   * succeeded. Pods are refilled one at a time.
   */
  private int batch(RackStatefulSet set) {
    int requested = observed.spec().restartBatch().map(share -> share.of(set.replicas())).orElse(1);
    return hasUpdatedPod(set) && due.stream().noneMatch(this::refills)
        ? Math.max(1, Math.min(requested, NodeFailureTolerance.maxNodesDown(observed)))
        : 1;
  }

  private boolean refills(ObservedPod pod) {
    return PlannedRefills.isRequested(
        observed.spec(), observed.names(), safety.operatorState().operation(), pod);
  }

  /** Checks this rack only, because a change may affect a single rack. */
  private boolean hasUpdatedPod(RackStatefulSet set) {
    return observed.pods().stream()
        .filter(pod -> set.pods().contains(pod.name()))
        .anyMatch(
            pod -> pod.ready() && pod.isServerReady() && safety.revisions().isCurrent(pod.name()));
  }
}
