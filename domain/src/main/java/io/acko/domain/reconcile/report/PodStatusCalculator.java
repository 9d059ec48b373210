package io.acko.domain.reconcile.report;

import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.AppliedSettings;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.dynamicconfig.DynamicConfigPlan;
import io.acko.domain.state.dynamicconfig.DynamicSetting;
import io.acko.domain.state.topology.AccessAddressResolver;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DynamicConfigChange;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.DynamicConfigStatus;
import io.acko.domain.status.LastRestart;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.PodStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Computes {@code status.pods}. */
final class PodStatusCalculator {
  private PodStatusCalculator() {}

  static SortedMap<String, PodStatus> of(StatusInput input) {
    TreeMap<String, PodStatus> pods = new TreeMap<>();
    Optional<DynamicConfigPlan> plan = planInProgress(input);
    for (ObservedPod pod : input.observed().pods()) {
      pods.put(pod.name(), pod(input, pod, dynamicConfigChanges(input, plan, pod)));
    }
    return pods;
  }

  private static PodStatus pod(
      StatusInput input, ObservedPod pod, List<DynamicConfigChange> changes) {
    ObservedCluster observed = input.observed();
    Optional<AerospikeNodeInfo> node = observed.node(pod.name()).known();
    return new PodStatus(
        pod.network().podIp().orElse(""),
        pod.network().hostIp().orElse(""),
        pod.revision().image(),
        pod.network().servicePort(),
        new AccessAddressResolver(observed)
            .nodePort(pod.name())
            .known()
            .orElse(pod.network().servicePort()),
        pod.rack(),
        pod.ready(),
        pod.revision().configHash(),
        pod.revision().podSpecHash(),
        dynamicConfigStatus(input, pod),
        changes,
        pod.readiness().gateSatisfied(),
        pod.ready() ? Optional.empty() : pod.readiness().notReadySince(),
        lastRestart(input, pod),
        node.flatMap(info -> info.nodeId().known()),
        node.flatMap(info -> info.clusterName().known()),
        node.flatMap(info -> info.endpoints().known()).orElse(List.of()),
        node.flatMap(info -> info.migrations().partitionsRemaining().known()),
        node.flatMap(info -> info.build().known()));
  }

  private static Optional<DynamicConfigStatus> dynamicConfigStatus(
      StatusInput input, ObservedPod pod) {
    Optional<DynamicConfigStatus> inRollout =
        input
            .operatorState()
            .dynamicConfig()
            .filter(rollout -> pod.uid().equals(rollout.pods().get(pod.name())))
            .flatMap(rollout -> statusDuring(rollout, pod));
    if (inRollout.isPresent()) {
      return inRollout;
    }
    return hasDynamicChanges(pod) ? Optional.of(DynamicConfigStatus.APPLIED) : Optional.empty();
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

  /** Returns the plan of the rollout that this reconcile starts, continues or completes. */
  private static Optional<DynamicConfigPlan> planInProgress(StatusInput input) {
    Optional<DynamicConfigRollout> rollout =
        applying(input.operatorState()).or(() -> applying(input.observed().storedState()));
    if (rollout.isEmpty() || !(input.mode() instanceof ReconcileMode.Active)) {
      return Optional.empty();
    }

    String hash = rollout.get().configHash();
    return DynamicConfigPlan.of(input.observed()).filter(plan -> plan.changeHash().equals(hash));
  }

  private static Optional<DynamicConfigRollout> applying(PersistedOperatorState state) {
    return state
        .dynamicConfig()
        .filter(rollout -> rollout.stage() == DynamicConfigRollout.Stage.APPLYING);
  }

  /**
   * Returns the parameters of the pod's last dynamic configuration change. They are stored as
   * pending when the change starts, because they can no longer be computed once the pod has the new
   * configuration hash. They change only together with the stored rollout, so they cause no extra
   * status write.
   */
  private static List<DynamicConfigChange> dynamicConfigChanges(
      StatusInput input, Optional<DynamicConfigPlan> plan, ObservedPod pod) {
    ClusterStatus stored = input.before();
    List<DynamicConfigChange> before =
        Optional.ofNullable(stored.pods().get(pod.name()))
            .map(PodStatus::dynamicConfigChanges)
            .orElse(List.of());
    Optional<DynamicConfigRollout> current = applying(input.operatorState());
    if (current.isPresent()) {
      return plan.map(one -> one.targets().get(pod.name()))
          .map(target -> pendingChanges(current.get(), target))
          .orElse(before);
    }
    boolean completed =
        input.operatorState().dynamicConfig().isEmpty()
            && applying(stored.operatorState())
                .filter(
                    rollout ->
                        plan.isPresent()
                            || pod.revision()
                                .configHash()
                                .equals(rollout.desiredHashes().get(pod.name())))
                .isPresent();
    // The operator may raise a capacity limit for an edit, and set it back when the user reverts
    // the edit. The entry of that limit is then no longer true.
    List<DynamicSetting> applied = DynamicSetting.appliedTo(pod);
    return before.stream()
        .filter(
            change ->
                change.result() == DynamicConfigStatus.PENDING || !wasSetBack(change, applied))
        .filter(change -> completed || change.result() != DynamicConfigStatus.PENDING)
        .map(change -> completed ? change.applied() : change)
        .toList();
  }

  private static boolean wasSetBack(DynamicConfigChange change, List<DynamicSetting> applied) {
    return applied.stream()
        .filter(setting -> setting.path().equals(change.path()))
        .anyMatch(setting -> !setting.value().equals(change.newValue()));
  }

  private static List<DynamicConfigChange> pendingChanges(
      DynamicConfigRollout rollout, DynamicConfigPlan.Target target) {
    Map<String, String> previous =
        rollout.previousValues().getOrDefault(target.pod().name(), new TreeMap<>());
    return target.settings().stream()
        .map(
            setting ->
                new DynamicConfigChange(
                    setting.path(),
                    previous.getOrDefault(setting.commandPrefix(), ""),
                    setting.value(),
                    DynamicConfigStatus.PENDING))
        .toList();
  }

  /** Returns whether the running Aerospike node has values that were changed dynamically. */
  private static boolean hasDynamicChanges(ObservedPod pod) {
    return pod.containers()
        .appliedSettings()
        .filter(applied -> !applied.runId().equals(AppliedSettings.NO_RUN))
        .isPresent();
  }

  /** Records the restart once the pod has been replaced, and keeps it afterwards. */
  private static Optional<LastRestart> lastRestart(StatusInput input, ObservedPod pod) {
    PersistedOperatorState known = input.observed().storedState();
    return known
        .journal()
        .current()
        .filter(one -> wasReplaced(pod, one))
        .flatMap(
            one ->
                RestartHistory.reason(one.type()).map(why -> new LastRestart(why, one.startTime())))
        .or(
            () ->
                Optional.ofNullable(input.before().pods().get(pod.name()))
                    .flatMap(PodStatus::lastRestart));
  }

  private static boolean wasReplaced(ObservedPod pod, Disruption disruption) {
    Uid disrupted = disruption.pods().get(pod.name());
    return disrupted != null && !disrupted.equals(pod.uid());
  }
}
