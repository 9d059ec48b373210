package io.acko.domain.policy.runtime;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.failure.Reading;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.dynamicconfig.DynamicConfigPlan;
import io.acko.domain.state.dynamicconfig.DynamicConfigPlan.Target;
import io.acko.domain.state.dynamicconfig.DynamicSetting;
import io.acko.domain.status.DynamicConfigRollout;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Bringing servers to what is wanted of them. */
record DynamicConfigApplier(ReconcileContext situation, DynamicConfigPlan plan) {

  /** Nothing is told before it is written down what every server has. */
  PolicyResult begin() {
    Optional<PolicyResult> waiting = SetConfigSteps.unknown(situation, plan.targets());
    if (waiting.isPresent()) {
      return waiting.get();
    }
    if (SetConfigSteps.differing(situation, plan.targets()).isEmpty()) {
      return PolicyResult.of(marks());
    }
    SortedMap<String, Uid> servers = new TreeMap<>();
    plan.targets().forEach((pod, target) -> servers.put(pod, target.pod().uid()));
    return announce(
        new DynamicConfigRollout(
            plan.wish(),
            DynamicConfigRollout.Stage.APPLYING,
            0,
            servers,
            hashes(),
            readings(),
            new TreeMap<>(),
            situation.now().truncatedTo(ChronoUnit.MILLIS)));
  }

  PolicyResult goOn(DynamicConfigRollout trial) {
    if (!knowsAll(trial)) {
      return extend(trial);
    }
    SortedMap<String, Target> differing = SetConfigSteps.differing(situation, plan.targets());
    if (!differing.isEmpty() && trial.tries() < SetConfigSteps.TRIES) {
      return tell(trial, differing);
    }
    if (!differing.isEmpty()) {
      return announce(
          trial
              .in(DynamicConfigRollout.Stage.RESTORING)
              .refusedBy(SetConfigSteps.refusals(situation, differing)));
    }
    return SetConfigSteps.unknown(situation, plan.targets()).orElseGet(this::finish);
  }

  private boolean knowsAll(DynamicConfigRollout trial) {
    return plan.targets().values().stream()
        .allMatch(
            target ->
                Optional.of(target.pod().uid())
                    .equals(Optional.ofNullable(trial.servers().get(target.pod().name()))));
  }

  /** A server that has come back meanwhile with the former file is one more to be told. */
  private PolicyResult extend(DynamicConfigRollout trial) {
    Optional<PolicyResult> waiting = SetConfigSteps.unknown(situation, plan.targets());
    if (waiting.isPresent()) {
      return waiting.get();
    }
    SortedMap<String, Uid> servers = new TreeMap<>(trial.servers());
    SortedMap<String, SortedMap<String, String>> before = new TreeMap<>(trial.before());
    plan.targets()
        .forEach(
            (pod, target) -> {
              if (!target.pod().uid().equals(servers.get(pod))) {
                servers.put(pod, target.pod().uid());
                before.put(pod, readings().getOrDefault(pod, new TreeMap<>()));
              }
            });
    return announce(
        new DynamicConfigRollout(
            trial.wish(),
            trial.stage(),
            trial.tries(),
            servers,
            hashes(),
            before,
            trial.refused(),
            trial.since()));
  }

  private PolicyResult announce(DynamicConfigRollout trial) {
    return new PolicyResult.Wait(
        new WaitReason(
            SetConfigSteps.REASON,
            "settings of running servers are changed: "
                + String.join(", ", plan.targets().keySet()),
            Optional.of(SetConfigSteps.SOON)),
        Optional.of(situation.ledger().withDynamicConfig(Optional.of(trial))));
  }

  private PolicyResult tell(DynamicConfigRollout trial, SortedMap<String, Target> differing) {
    List<Step> steps = new ArrayList<>();
    differing.forEach(
        (pod, target) -> {
          List<AdminCommand> orders =
              target.settings().stream()
                  .filter(setting -> !SetConfigSteps.has(situation, pod, setting, setting.value()))
                  .map(setting -> setting.orderFor(setting.value()))
                  .toList();
          SetConfigSteps.step(situation, pod, orders).ifPresent(steps::add);
        });
    return SetConfigSteps.acting(situation, steps, trial.triedAgain());
  }

  /** All have it: the cluster is to go by it, and the pods are what was wanted. */
  private PolicyResult finish() {
    List<Step> steps = new ArrayList<>();
    if (plan.targets().values().stream().anyMatch(Target::together)) {
      steps.add(
          new Step.SendInfoCommands(
              situation.names().self(),
              situation.observed().servers(),
              List.of(new AdminCommand.Recluster())));
    }
    steps.addAll(marks());
    return new PolicyResult.Apply(
        steps,
        Optional.empty(),
        Optional.of(situation.ledger().withDynamicConfig(Optional.empty())));
  }

  private List<Step> marks() {
    return plan.targets().values().stream()
        .filter(Target::whole)
        .<Step>map(
            target ->
                new Step.RecordConfigHash(
                    target.pod().name(),
                    target.configHash(),
                    target.pod().containers().containerRunId().orElseThrow(),
                    new WritePrecondition(target.pod().uid(), target.pod().version())))
        .toList();
  }

  private SortedMap<String, String> hashes() {
    SortedMap<String, String> hashes = new TreeMap<>();
    plan.targets().forEach((pod, target) -> hashes.put(pod, target.configHash()));
    return hashes;
  }

  private SortedMap<String, SortedMap<String, String>> readings() {
    SortedMap<String, SortedMap<String, String>> all = new TreeMap<>();
    for (Map.Entry<String, Target> target : plan.targets().entrySet()) {
      SortedMap<String, String> values = new TreeMap<>();
      for (DynamicSetting setting : target.getValue().settings()) {
        Reading<String> reading =
            situation.observed().aerospike().settings().of(target.getKey(), setting.beginning());
        reading.known().ifPresent(value -> values.put(setting.beginning(), value));
      }
      all.put(target.getKey(), values);
    }
    return all;
  }
}
