package io.acko.domain.policy.runtime;

import static io.acko.domain.json.ImmutableSortedMap.mapValues;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AppliedSettings;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.dynamicconfig.DynamicConfigPlan;
import io.acko.domain.state.dynamicconfig.DynamicConfigPlan.Target;
import io.acko.domain.state.dynamicconfig.DynamicSetting;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.Reason;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Applies a dynamic configuration change to the running Aerospike nodes. */
record DynamicConfigApplier(ReconcileContext context, DynamicConfigPlan plan) {

  /** Records the current values of all nodes before any command is sent. */
  PolicyResult begin() {
    Optional<PolicyResult> waiting = SetConfigSteps.unknown(context, plan.targets());
    if (waiting.isPresent()) {
      return waiting.get();
    }
    Optional<DynamicConfigRollout> earlier = context.operatorState().dynamicConfig();
    if (SetConfigSteps.differing(context, plan.targets()).isEmpty()) {
      return earlier.isPresent() ? finish() : PolicyResult.of(recordSettings());
    }

    return recordRollout(
        new DynamicConfigRollout(
            plan.changeHash(),
            DynamicConfigRollout.Stage.APPLYING,
            0,
            mapValues(plan.targets(), target -> target.pod().uid()),
            mapValues(plan.targets(), Target::configHash),
            readings(),
            earlier.map(DynamicConfigRollout::rejected).orElseGet(TreeMap::new),
            context.now().truncatedTo(ChronoUnit.MILLIS)));
  }

  /**
   * Continues a change that {@link #begin} has recorded. Sends the new values to the nodes that
   * lack them, and starts a rollback if a value still differs after the last attempt.
   */
  PolicyResult advance(DynamicConfigRollout rollout) {
    if (!coversAllTargets(rollout)) {
      return extend(rollout);
    }
    SortedMap<String, Target> differing = SetConfigSteps.differing(context, plan.targets());
    if (!differing.isEmpty() && rollout.attempts() < SetConfigSteps.MAX_ATTEMPTS) {
      return send(rollout, differing);
    }
    if (!differing.isEmpty()) {
      return recordRollout(
          rollout
              .withStage(DynamicConfigRollout.Stage.RESTORING)
              .withRejected(SetConfigSteps.rejections(context, rollout, differing)));
    }
    return SetConfigSteps.unknown(context, plan.targets()).orElseGet(this::finish);
  }

  private boolean coversAllTargets(DynamicConfigRollout rollout) {
    return plan.targets().values().stream()
        .allMatch(target -> target.pod().uid().equals(rollout.pods().get(target.pod().name())));
  }

  /**
   * Adds the pods that were created during the change and started with the previous configuration
   * file. Their current values are recorded for a possible rollback.
   */
  private PolicyResult extend(DynamicConfigRollout rollout) {
    Optional<PolicyResult> waiting = SetConfigSteps.unknown(context, plan.targets());
    if (waiting.isPresent()) {
      return waiting.get();
    }
    SortedMap<String, Uid> servers = new TreeMap<>(rollout.pods());
    SortedMap<String, SortedMap<String, String>> before = new TreeMap<>(rollout.previousValues());
    plan.targets()
        .forEach(
            (pod, target) -> {
              if (!target.pod().uid().equals(servers.get(pod))) {
                servers.put(pod, target.pod().uid());
                before.put(pod, readings().getOrDefault(pod, new TreeMap<>()));
              }
            });
    return recordRollout(
        new DynamicConfigRollout(
            rollout.configHash(),
            rollout.stage(),
            /* attempts= */ 0,
            servers,
            mapValues(plan.targets(), Target::configHash),
            before,
            rollout.rejected(),
            rollout.startTime()));
  }

  private PolicyResult recordRollout(DynamicConfigRollout rollout) {
    return new PolicyResult.Wait(
        new WaitReason(
            Reason.APPLYING_DYNAMIC_CONFIG,
            "Applying the dynamic configuration to " + String.join(", ", plan.targets().keySet()),
            Optional.of(SetConfigSteps.SOON)),
        Optional.of(context.operatorState().withDynamicConfig(Optional.of(rollout))));
  }

  private PolicyResult send(DynamicConfigRollout rollout, SortedMap<String, Target> differing) {
    List<WriteStep> steps = new ArrayList<>();
    differing.forEach(
        (pod, target) -> {
          List<AdminCommand> commands =
              target.settings().stream()
                  .filter(
                      setting -> !SetConfigSteps.reading(context, pod, setting).is(setting.value()))
                  .flatMap(setting -> setting.commands().stream())
                  .toList();
          SetConfigSteps.step(context, pod, commands).ifPresent(steps::add);
        });
    return SetConfigSteps.apply(context, steps, rollout.withNextAttempt());
  }

  /**
   * Ends the change once all nodes have the new values. A new replication factor takes effect with
   * the recluster that {@link ReplicationFactorPolicy} sends once the cluster is stable.
   */
  private PolicyResult finish() {
    return new PolicyResult.Apply(
        recordSettings(),
        Optional.empty(),
        Optional.of(context.operatorState().withDynamicConfig(Optional.empty())));
  }

  private List<WriteStep> recordSettings() {
    return plan.targets().values().stream().flatMap(target -> record(target).stream()).toList();
  }

  /**
   * Returns the step that records the new values on the pod, so that they outlast its server; empty
   * if they are recorded already. A pod that still has to restart keeps its configuration hash.
   */
  private Optional<WriteStep> record(Target target) {
    ObservedPod pod = target.pod();
    if (pod.containers().containerRunId().isEmpty()) {
      return Optional.empty();
    }
    AppliedSettings settings = DynamicSetting.record(context.spec(), pod, target.settings());
    if (!target.avoidsRestart()
        && pod.containers().appliedSettings().equals(Optional.of(settings))) {
      return Optional.empty();
    }
    return Optional.of(
        new WriteStep.RecordSettings(
            pod.name(),
            target.avoidsRestart() ? target.configHash() : pod.revision().configHash(),
            settings,
            target.avoidsRestart(),
            WritePrecondition.of(pod)));
  }

  private SortedMap<String, SortedMap<String, String>> readings() {
    SortedMap<String, SortedMap<String, String>> all = new TreeMap<>();
    for (Map.Entry<String, Target> target : plan.targets().entrySet()) {
      SortedMap<String, String> values = new TreeMap<>();
      for (DynamicSetting setting : target.getValue().settings()) {
        Reading<String> reading = SetConfigSteps.reading(context, target.getKey(), setting);
        reading.known().ifPresent(value -> values.put(setting.commandPrefix(), value));
      }
      all.put(target.getKey(), values);
    }
    return all;
  }
}
