package io.acko.domain.policy.runtime;

import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.aerospike.info.RunningConfig;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AppliedSettings;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.dynamicconfig.DynamicSetting;
import io.acko.domain.status.DynamicConfigRollout;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Sends a restarted server the {@link AppliedSettings} of its pod, if it has started without them.
 *
 * <p>The agent normally gives a server these values. It cannot do so if the kubelet had not updated
 * the pod's files yet, and a pod of the Go operator has no agent. The operator therefore compares
 * the values once for each run of the container, and then records that run. A value that is set by
 * hand afterwards stays.
 *
 * <p>The server had these values before its restart, so no safety check applies to them. The policy
 * also runs while the spec cannot be applied: one server with an outdated eviction threshold makes
 * all servers evict records.
 */
public final class RestartedServerPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    return PolicyResult.of(
        context.observed().pods().stream()
            .filter(ObservedPod::hasRestartedSinceItsSettings)
            .flatMap(pod -> steps(context, pod).stream())
            .toList());
  }

  private static List<WriteStep> steps(ReconcileContext context, ObservedPod pod) {
    if (pod.node().isEmpty()
        || !(context.observed().node(pod.name()) instanceof Reading.Known(var node))) {
      return List.of();
    }
    RunningConfig running = node.service().config();
    List<DynamicSetting> applied = DynamicSetting.appliedTo(pod);
    List<DynamicSetting> differing =
        applied.stream()
            .filter(setting -> !setting.isLogLevel() && !setting.in(running).is(setting.value()))
            .toList();
    List<DynamicSetting> due =
        differing.stream()
            .filter(setting -> setting.in(running).known().isPresent())
            .filter(setting -> !isBeingChanged(context, pod, setting))
            .sorted(Comparator.comparing(setting -> setting.orderFrom(running)))
            .toList();
    if (!differing.isEmpty()) {
      // The next observation shows whether the server has taken the values.
      return send(context, pod, due);
    }
    // The operator does not read log levels in each observation, so it sends them in any case.
    List<DynamicSetting> levels = applied.stream().filter(DynamicSetting::isLogLevel).toList();
    if (levels.stream().anyMatch(setting -> isBeingChanged(context, pod, setting))) {
      return List.of();
    }
    List<WriteStep> steps = new ArrayList<>(send(context, pod, levels));
    steps.add(
        WriteStep.Annotate.of(
            pod,
            ObjectNames.DYNAMIC_CONFIG_RUN_ID,
            pod.containers().containerRunId().orElseThrow()));
    return steps;
  }

  /**
   * Returns whether the setting has another value on purpose, because a rollout is changing it or
   * the pod has paused or sped up its migrations. The policy sends it when that has ended.
   */
  private static boolean isBeingChanged(
      ReconcileContext context, ObservedPod pod, DynamicSetting setting) {
    boolean isInRollout =
        context
            .operatorState()
            .dynamicConfig()
            .filter(rollout -> rollout.stage() != DynamicConfigRollout.Stage.RESTORED)
            .map(rollout -> rollout.previousValues().get(pod.name()))
            .filter(previous -> previous.containsKey(setting.commandPrefix()))
            .isPresent();
    return isInRollout
        || (MigrationRequest.PARAMETERS.contains(setting.name())
            && SetConfigSteps.withTemporarySettings(context).contains(pod.name()));
  }

  private static List<WriteStep> send(
      ReconcileContext context, ObservedPod pod, List<DynamicSetting> settings) {
    if (settings.isEmpty()) {
      return List.of();
    }
    return List.of(
        new WriteStep.SendInfoCommands(
            context.names().self(),
            pod.node().stream().toList(),
            settings.stream().flatMap(setting -> setting.commands().stream()).toList()));
  }
}
