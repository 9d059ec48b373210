package io.acko.domain.reconcile.report;

import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.state.topology.AccessAddressResolver;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.DynamicConfigStatus;
import io.acko.domain.status.LastRestart;
import io.acko.domain.status.OperatorState;
import io.acko.domain.status.PendingDisruption;
import io.acko.domain.status.PodStatus;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What is told of each pod. */
final class PodStatusCalculator {
  private PodStatusCalculator() {}

  static SortedMap<String, PodStatus> of(StatusInput result) {
    TreeMap<String, PodStatus> pods = new TreeMap<>();
    for (ObservedPod pod : result.observed().pods()) {
      pods.put(pod.name(), pod(result, pod));
    }
    return pods;
  }

  private static PodStatus pod(StatusInput result, ObservedPod pod) {
    ObservedCluster observed = result.observed();
    Optional<AerospikeNodeInfo> node = observed.node(pod.name()).known();
    return new PodStatus(
        pod.network().podIp().orElse(""),
        pod.network().hostIp().orElse(""),
        pod.revision().image(),
        pod.network().servicePort(),
        new AccessAddressResolver(observed)
            .nodePort(pod)
            .known()
            .orElse(pod.network().servicePort()),
        pod.rack(),
        pod.ready(),
        pod.revision().configHash(),
        pod.revision().podSpecHash(),
        liveChange(result, pod),
        pod.readiness().gateSatisfied(),
        pod.ready() ? Optional.empty() : pod.readiness().notReadySince(),
        lastRestart(result, pod),
        node.flatMap(told -> told.nodeId().known()),
        node.flatMap(told -> told.clusterName().known()),
        node.flatMap(told -> told.endpoints().known()).orElse(List.of()),
        node.flatMap(told -> told.migrations().partitionsRemaining().known()));
  }

  private static Optional<DynamicConfigStatus> liveChange(StatusInput result, ObservedPod pod) {
    return result
        .ledger()
        .dynamicConfig()
        .filter(trial -> pod.uid().equals(trial.servers().get(pod.name())))
        .flatMap(trial -> standing(trial, pod))
        .or(() -> hasChanged(pod) ? Optional.of(DynamicConfigStatus.APPLIED) : Optional.empty());
  }

  private static Optional<DynamicConfigStatus> standing(
      DynamicConfigRollout trial, ObservedPod pod) {
    return switch (trial.stage()) {
      case APPLYING -> Optional.of(DynamicConfigStatus.PENDING);
      case RESTORING, RESTORED ->
          trial.refused().containsKey(pod.name())
              ? Optional.of(DynamicConfigStatus.FAILED)
              : Optional.empty();
    };
  }

  /** Whether its server runs with more than its file says. */
  private static boolean hasChanged(ObservedPod pod) {
    return pod.containers().dynamicConfigRunId().isPresent() && !pod.hasLostSettings();
  }

  /** Told once another pod is in the place of the one that was to go, and then kept. */
  private static Optional<LastRestart> lastRestart(StatusInput result, ObservedPod pod) {
    OperatorState known = result.observed().resource().status().ledger();
    return known
        .disruption()
        .current()
        .filter(one -> isAnotherThan(pod, one))
        .flatMap(
            one -> RestartHistory.reason(one.type()).map(why -> new LastRestart(why, one.since())))
        .or(
            () ->
                Optional.ofNullable(result.observed().resource().status().pods().get(pod.name()))
                    .flatMap(PodStatus::lastRestart));
  }

  private static boolean isAnotherThan(ObservedPod pod, PendingDisruption undertaking) {
    return Optional.ofNullable(undertaking.pods().get(pod.name()))
        .filter(uid -> !uid.equals(pod.uid()))
        .isPresent();
  }
}
