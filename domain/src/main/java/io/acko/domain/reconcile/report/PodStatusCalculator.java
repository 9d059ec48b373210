package io.acko.domain.reconcile.report;

import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.state.topology.AccessAddressResolver;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.DynamicConfigStatus;
import io.acko.domain.status.LastRestart;
import io.acko.domain.status.PendingDisruption;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.PodStatus;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Computes {@code status.pods}. */
final class PodStatusCalculator {
  private PodStatusCalculator() {}

  static SortedMap<String, PodStatus> of(StatusInput input) {
    TreeMap<String, PodStatus> pods = new TreeMap<>();
    for (ObservedPod pod : input.observed().pods()) {
      pods.put(pod.name(), pod(input, pod));
    }
    return pods;
  }

  private static PodStatus pod(StatusInput input, ObservedPod pod) {
    ObservedCluster observed = input.observed();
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
        dynamicConfigStatus(input, pod),
        pod.readiness().gateSatisfied(),
        pod.ready() ? Optional.empty() : pod.readiness().notReadySince(),
        lastRestart(input, pod),
        node.flatMap(info -> info.nodeId().known()),
        node.flatMap(info -> info.clusterName().known()),
        node.flatMap(info -> info.endpoints().known()).orElse(List.of()),
        node.flatMap(info -> info.migrations().partitionsRemaining().known()));
  }

  private static Optional<DynamicConfigStatus> dynamicConfigStatus(
      StatusInput input, ObservedPod pod) {
    return input
        .operatorState()
        .dynamicConfig()
        .filter(rollout -> pod.uid().equals(rollout.pods().get(pod.name())))
        .flatMap(rollout -> statusDuring(rollout, pod))
        .or(
            () ->
                hasDynamicChanges(pod)
                    ? Optional.of(DynamicConfigStatus.APPLIED)
                    : Optional.empty());
  }

  private static Optional<DynamicConfigStatus> statusDuring(
      DynamicConfigRollout rollout, ObservedPod pod) {
    return switch (rollout.stage()) {
      case APPLYING -> Optional.of(DynamicConfigStatus.PENDING);
      case RESTORING, RESTORED ->
          rollout.rejected().containsKey(pod.name())
              ? Optional.of(DynamicConfigStatus.FAILED)
              : Optional.empty();
    };
  }

  /** Returns whether the running Aerospike node has values that were changed dynamically. */
  private static boolean hasDynamicChanges(ObservedPod pod) {
    return pod.containers().dynamicConfigRunId().isPresent() && !pod.hasLostSettings();
  }

  /** Records the restart once the pod has been replaced, and keeps it afterwards. */
  private static Optional<LastRestart> lastRestart(StatusInput input, ObservedPod pod) {
    PersistedOperatorState known = input.observed().resource().status().operatorState();
    return known
        .disruption()
        .current()
        .filter(one -> wasReplaced(pod, one))
        .flatMap(
            one ->
                RestartHistory.reason(one.type()).map(why -> new LastRestart(why, one.startTime())))
        .or(
            () ->
                Optional.ofNullable(input.observed().resource().status().pods().get(pod.name()))
                    .flatMap(PodStatus::lastRestart));
  }

  private static boolean wasReplaced(ObservedPod pod, PendingDisruption disruption) {
    return Optional.ofNullable(disruption.pods().get(pod.name()))
        .filter(uid -> !uid.equals(pod.uid()))
        .isPresent();
  }
}
