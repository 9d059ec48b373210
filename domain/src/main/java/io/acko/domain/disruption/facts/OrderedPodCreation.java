package io.acko.domain.disruption.facts;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.PodSettings.ManagementPolicy;
import io.acko.domain.state.topology.PendingPods;
import io.acko.domain.state.topology.PodRevisionComparison;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.PersistedOperatorState;
import java.util.List;
import java.util.Optional;

/**
 * Detects the waits that {@code podManagementPolicy: OrderedReady} causes.
 *
 * <p>With that policy, a StatefulSet creates or removes a pod only when the earlier pods are Ready.
 * If a sidecar of one pod fails, for example, the later pods are never created. The restart that
 * fixes the sidecar must then not wait for those pods, or it would wait forever.
 */
public final class OrderedPodCreation {
  private OrderedPodCreation() {}

  /** Returns whether the cluster's StatefulSets create their pods one at a time. */
  public static boolean applies(ObservedCluster observed) {
    return observed.resource().spec().pod().podManagementPolicy() == ManagementPolicy.ORDERED_READY;
  }

  /**
   * Returns whether a new cluster gets its remaining pods only after this pod has restarted, and
   * this pod reports no records.
   */
  public static boolean blocksNewCluster(
      ObservedCluster observed, PersistedOperatorState state, ObservedPod pod) {
    return state.disruption().lastStable().isEmpty()
        && observed.resource().status().appliedSpec().isEmpty()
        && !podsBlockedBy(observed, pod).isEmpty()
        && observed
            .node(pod.name())
            .flatMap(node -> node.namespaces())
            .map(
                all ->
                    !all.isEmpty()
                        && all.values().stream().allMatch(one -> one.masterObjects().is(0L)))
            .is(true);
  }

  /**
   * Explains why a StatefulSet keeps a pod that was scaled down, if an earlier pod has a problem.
   */
  public static Optional<String> blockedRemoval(ObservedCluster observed) {
    return RackTopology.of(observed).statefulSets().stream()
        .filter(set -> applies(observed))
        .filter(
            set ->
                observed
                    .pod(set.name() + "-" + set.replicas())
                    .filter(pod -> !pod.terminating())
                    .isPresent())
        .flatMap(set -> set.pods().stream())
        .flatMap(name -> observed.pod(name).stream())
        .filter(ObservedPod::isFailing)
        .findFirst()
        .map(
            pod ->
                "with OrderedReady, a scaled-down pod is deleted only when "
                    + pod.name()
                    + " is Ready; "
                    + PendingPods.remedy(pod));
  }

  /** Returns whether the StatefulSet would keep its last pod, because an earlier pod is Pending. */
  public static boolean delaysRemoval(ObservedCluster observed, RackStatefulSet set) {
    return applies(observed)
        && set.pods().stream()
            .filter(name -> !name.equals(set.lastPod()))
            .anyMatch(name -> observed.pod(name).filter(ObservedPod::awaitsNode).isPresent());
  }

  /**
   * Returns whether the StatefulSet has a later pod that it cannot remove until this pod is Ready.
   */
  public static boolean holdsUpLaterPod(ObservedCluster observed, RackStatefulSet set, String pod) {
    return applies(observed)
        && observed.pod(set.name() + "-" + (set.pods().indexOf(pod) + 1)).isPresent();
  }

  /**
   * Returns the first earlier pod that is not Ready. The StatefulSet would wait for that pod before
   * it creates the given pod again.
   */
  public static Optional<ObservedPod> awaitedPod(
      ObservedCluster observed, RackStatefulSet set, String pod) {
    if (!applies(observed)) {
      return Optional.empty();
    }
    return set.pods().stream()
        .takeWhile(name -> !name.equals(pod))
        .flatMap(name -> observed.pod(name).stream())
        .filter(earlier -> !earlier.ready())
        .findFirst();
  }

  /** Returns the missing pods that are created only once this outdated pod has been restarted. */
  static List<String> podsBlockedBy(ObservedCluster observed, ObservedPod pod) {
    if (!applies(observed)
        || pod.ready()
        || pod.terminating()
        || !pod.isServerReady()
        || !pod.hasFailedContainer()
        || PodRevisionComparison.of(observed).isCurrent(pod.name())) {
      return List.of();
    }
    return RackTopology.of(observed).forPod(pod.name()).stream()
        .flatMap(set -> set.pods().stream().dropWhile(name -> !name.equals(pod.name())))
        .filter(name -> observed.pod(name).isEmpty())
        .toList();
  }
}
