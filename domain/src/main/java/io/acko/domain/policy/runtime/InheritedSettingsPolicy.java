package io.acko.domain.policy.runtime;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.diff.ExpectedConfig;
import io.acko.domain.observation.AppliedSettings;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.Computation;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.DynamicSetting;
import java.util.List;
import java.util.Optional;

/**
 * Records the dynamic settings of the spec as {@link AppliedSettings} of each pod that the Go
 * operator has created, so that {@link RestartedServerPolicy} sends them again after a crash.
 *
 * <p>The Go operator may have set any of them on the running server. The pod's file then still has
 * the earlier value, and nothing lists all such changes. So every dynamic setting of the spec is
 * recorded, once the server has been seen with its value.
 */
public final class InheritedSettingsPolicy implements ReconcilePolicy {
  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    if (context.specUnverified()
        || !context.spec().updatesDynamically(context.names().defaults())
        || context.operatorState().dynamicConfig().isPresent()) {
      return new PolicyResult.InSync();
    }
    return PolicyResult.of(
        context.observed().pods().stream()
            .filter(pod -> pod.isFromGoOperator() && pod.isServerReady() && !pod.terminating())
            .flatMap(
                pod ->
                    context
                        .spec()
                        .rack(pod.rack())
                        .flatMap(rack -> record(context, rack, pod))
                        .stream())
            .toList());
  }

  private static Optional<WriteStep> record(ReconcileContext context, Rack rack, ObservedPod pod) {
    if (!pod.runningHash().equals(ServerConfig.of(context.spec(), rack).hash(context.names()))) {
      return Optional.empty();
    }
    ExpectedConfig expected =
        context.cache().get(new Computation.ExpectedValues(context.spec(), rack, context.names()));
    List<DynamicSetting> recorded = DynamicSetting.appliedTo(pod);
    List<DynamicSetting> due =
        DynamicSetting.specifiedIn(expected).stream()
            .filter(
                setting ->
                    recorded.stream()
                        .noneMatch(other -> other.commandPrefix().equals(setting.commandPrefix())))
            .filter(
                setting ->
                    context
                        .observed()
                        .node(pod.name())
                        .flatMap(node -> setting.in(node.service().config()))
                        .is(setting.value()))
            .toList();
    if (due.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new WriteStep.RecordSettings(
            pod.name(),
            pod.revision().configHash(),
            DynamicSetting.record(context.spec(), pod, due),
            /* avoidsRestart= */ false,
            WritePrecondition.of(pod)));
  }
}
