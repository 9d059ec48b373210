package io.acko.domain.policy.runtime;

import static io.acko.domain.json.ImmutableSortedMap.mapValues;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.diff.ExpectedConfig;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AppliedSettings;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.Computation;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.dynamicconfig.ConfigUpdate;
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
import java.util.stream.Stream;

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
    // The unready pods come first, because the plan ends once the targets have their new hash.
    return Stream.concat(
            context.spec().racks().stream().flatMap(this::recordForUnreadyPods),
            plan.targets().values().stream().flatMap(target -> record(target).stream()))
        .toList();
  }

  /**
   * Records the values that the other servers have accepted on the pods that are down or still
   * joining. Such a server could otherwise run for a long time with an old eviction threshold, and
   * make all servers evict records. {@link RestartedServerPolicy} sends the values if it runs
   * already. The pod keeps its configuration hash, so a pod that keeps failing is still replaced.
   */
  private Stream<WriteStep> recordForUnreadyPods(Rack rack) {
    List<DynamicSetting> accepted =
        plan.targets().values().stream()
            .flatMap(target -> target.settings().stream())
            // After a revert, the operator could not tell that a log level has to be set back.
            .filter(setting -> !setting.isLogLevel())
            .toList();
    List<ObservedPod> unready =
        context.observed().pods().stream()
            .filter(pod -> pod.rack() == rack.id() && !pod.isServerReady() && !pod.terminating())
            .toList();
    if (unready.isEmpty()) {
      return Stream.empty();
    }
    Map<String, ConfigUpdate> updates =
        ConfigUpdate.of(context.resource(), context.spec(), rack, unready);
    List<WriteStep> steps = new ArrayList<>();
    for (ObservedPod pod : unready) {
      List<DynamicSetting> settings =
          neededBy(pod, rack, Optional.ofNullable(updates.get(pod.name()))).stream()
              .filter(accepted::contains)
              .distinct()
              .toList();
      if (!DynamicSetting.appliedTo(pod).containsAll(settings)) {
        steps.add(
            new WriteStep.RecordSettings(
                pod.name(),
                pod.revision().configHash(),
                DynamicSetting.record(context.spec(), pod, settings).seenIn(AppliedSettings.NO_RUN),
                /* avoidsRestart= */ false,
                WritePrecondition.of(pod)));
      }
    }
    return steps.stream();
  }

  /**
   * Returns the values of the spec that an unready pod lacks, except those that belong to a static
   * change. That includes values that replace those of an earlier edit, which the pod has missed
   * too.
   */
  private List<DynamicSetting> neededBy(ObservedPod pod, Rack rack, Optional<ConfigUpdate> update) {
    List<DynamicSetting> needed = new ArrayList<>();
    update
        .flatMap(one -> DynamicConfigPlan.settings(context.observed(), one, one.avoidsRestart()))
        .ifPresent(needed::addAll);
    ServerConfig desired = ServerConfig.of(context.spec(), rack);
    if (update.filter(ConfigUpdate::avoidsRestart).isPresent()
        || pod.runningHash().equals(desired.hash(context.names()))) {
      ExpectedConfig expected =
          context
              .cache()
              .get(new Computation.ExpectedValues(context.spec(), rack, context.names()));
      DynamicSetting.appliedTo(pod)
          .forEach(old -> old.withValueOf(expected).ifPresent(needed::add));
    }
    return needed;
  }

  /**
   * Returns the step that records the new values on the pod, so that they outlast its server; empty
   * if they are recorded already. A pod that still has to restart keeps its configuration hash.
   */
  private Optional<WriteStep> record(Target target) {
    ObservedPod pod = target.pod();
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
