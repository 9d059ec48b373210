package io.acko.domain.policy.runtime;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.state.dynamicconfig.DynamicConfigPlan.Target;
import io.acko.domain.state.dynamicconfig.DynamicSetting;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.OperatorState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What applying and restoring have in common. */
final class SetConfigSteps {
  /** How often servers are told the same. */
  static final int TRIES = 3;

  static final String REASON = "ApplyingDynamicConfig";
  static final Duration SOON = Duration.ofSeconds(1);
  private static final Duration LATER = Duration.ofSeconds(5);

  private SetConfigSteps() {}

  static boolean has(ReconcileContext situation, String pod, DynamicSetting setting, String value) {
    return situation.observed().aerospike().settings().of(pod, setting.beginning()).is(value);
  }

  /** Those that are known to have another value than they are to have. */
  static SortedMap<String, Target> differing(
      ReconcileContext situation, SortedMap<String, Target> targets) {
    SortedMap<String, Target> differing = new TreeMap<>();
    targets.forEach(
        (pod, target) -> {
          if (target.settings().stream().anyMatch(setting -> differs(situation, pod, setting))) {
            differing.put(pod, target);
          }
        });
    return differing;
  }

  private static boolean differs(ReconcileContext situation, String pod, DynamicSetting setting) {
    return situation
        .observed()
        .aerospike()
        .settings()
        .of(pod, setting.beginning())
        .known()
        .filter(value -> !value.equals(setting.value()))
        .isPresent();
  }

  /** What each did not take, in words. */
  static SortedMap<String, String> refusals(
      ReconcileContext situation, SortedMap<String, Target> differing) {
    SortedMap<String, String> refusals = new TreeMap<>();
    differing.forEach(
        (pod, target) ->
            refusals.put(
                pod,
                target.settings().stream()
                    .filter(setting -> differs(situation, pod, setting))
                    .map(setting -> setting.words() + " " + setting.value())
                    .collect(Collectors.joining(", "))));
    return refusals;
  }

  /** A server that leaves open what it has is waited for: it is neither changed nor unchanged. */
  static Optional<PolicyResult> unknown(
      ReconcileContext situation, SortedMap<String, Target> targets) {
    List<String> unknown =
        targets.entrySet().stream().flatMap(target -> unknown(situation, target)).toList();
    return unknown.isEmpty() ? Optional.empty() : Optional.of(waiting(unknown));
  }

  private static Stream<String> unknown(
      ReconcileContext situation, Map.Entry<String, Target> target) {
    return target.getValue().settings().stream()
        .flatMap(
            setting ->
                situation
                    .observed()
                    .aerospike()
                    .settings()
                    .of(target.getKey(), setting.beginning())
                    .unknown()
                    .map(
                        why -> target.getKey() + " leaves open its " + setting.words() + ": " + why)
                    .stream())
        .limit(1);
  }

  static PolicyResult waiting(List<String> unknown) {
    return new PolicyResult.Wait(
        new WaitReason(
            "RuntimeConfigUnknown",
            unknown.stream().limit(3).collect(Collectors.joining("; ")),
            Optional.of(LATER)));
  }

  /** Tells one server; none where it is not known where to reach it. */
  static Optional<Step> step(ReconcileContext situation, String pod, List<AdminCommand> orders) {
    List<AerospikeEndpoint> nodes =
        situation.observed().servers().stream().filter(node -> node.pod().equals(pod)).toList();
    return nodes.isEmpty() || orders.isEmpty()
        ? Optional.empty()
        : Optional.of(new Step.SendInfoCommands(situation.names().self(), nodes, orders));
  }

  /** The steps, and the trial with them whatever comes of them: only reading back will tell. */
  static PolicyResult acting(
      ReconcileContext situation, List<Step> steps, DynamicConfigRollout trial) {
    Optional<OperatorState> tried =
        Optional.of(situation.ledger().withDynamicConfig(Optional.of(trial)));
    return steps.isEmpty()
        ? new PolicyResult.Wait(
            new WaitReason(REASON, "servers are not reached", Optional.of(LATER)))
        : new PolicyResult.Apply(steps, tried, tried);
  }
}
