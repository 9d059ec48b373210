package io.acko.domain.policy.runtime;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.disruption.facts.AbsentMembers;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.state.dynamicconfig.DynamicConfigPlan.Target;
import io.acko.domain.state.dynamicconfig.DynamicSetting;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Steps shared by applying and rolling back a dynamic configuration change. */
final class SetConfigSteps {
  /** How many times the same command is sent. */
  static final int MAX_ATTEMPTS = 3;

  static final Duration SOON = Duration.ofSeconds(1);
  private static final Duration LATER = Duration.ofSeconds(5);

  private SetConfigSteps() {}

  /** Returns the value that a node has reported. */
  static Reading<String> reading(ReconcileContext context, String pod, DynamicSetting setting) {
    return context.observed().aerospike().settings().of(pod, setting.commandPrefix());
  }

  /** Returns the targets that are known to have a value other than the desired one. */
  static SortedMap<String, Target> differing(
      ReconcileContext context, SortedMap<String, Target> targets) {
    SortedMap<String, Target> differing = new TreeMap<>();
    targets.forEach(
        (pod, target) -> {
          if (target.settings().stream().anyMatch(setting -> differs(context, pod, setting))) {
            differing.put(pod, target);
          }
        });
    return differing;
  }

  private static boolean differs(ReconcileContext context, String pod, DynamicSetting setting) {
    return reading(context, pod, setting)
        .known()
        .filter(value -> !value.equals(setting.value()))
        .isPresent();
  }

  /**
   * Describes why these pods lack their values. An error of a server is the best evidence. Without
   * one, the servers have answered {@code ok} but report other values.
   */
  static SortedMap<String, String> rejections(
      ReconcileContext context, DynamicConfigRollout rollout, SortedMap<String, Target> differing) {
    SortedMap<String, String> messages = new TreeMap<>(rollout.rejected());
    messages.keySet().retainAll(differing.keySet());
    if (!messages.isEmpty()) {
      return messages;
    }
    differing.forEach(
        (pod, target) ->
            messages.put(
                pod,
                target.settings().stream()
                    .filter(setting -> differs(context, pod, setting))
                    .map(setting -> setting.displayName() + " " + setting.value())
                    .collect(Collectors.joining(", ", pod + " did not apply ", ""))));
    return messages;
  }

  /**
   * Waits for nodes whose values are unknown, since they count as neither changed nor unchanged.
   */
  static Optional<PolicyResult> unknown(
      ReconcileContext context, SortedMap<String, Target> targets) {
    List<String> unknown =
        targets.entrySet().stream().flatMap(target -> unknown(context, target)).toList();
    return unknown.isEmpty() ? Optional.empty() : Optional.of(waiting(unknown));
  }

  private static Stream<String> unknown(
      ReconcileContext context, Map.Entry<String, Target> target) {
    return target.getValue().settings().stream()
        .flatMap(
            setting ->
                reading(context, target.getKey(), setting)
                    .unknownReason()
                    .map(
                        why ->
                            target.getKey()
                                + " did not report "
                                + setting.displayName()
                                + ": "
                                + why)
                    .stream())
        .limit(1);
  }

  static PolicyResult waiting(List<String> unknown) {
    return PolicyResult.waitFor(
        Reason.RUNTIME_CONFIG_UNKNOWN,
        unknown.stream().limit(3).collect(Collectors.joining("; ")),
        LATER);
  }

  /** Returns the step that sends commands to one node; empty if it has no endpoint. */
  static Optional<WriteStep> step(
      ReconcileContext context, String pod, List<AdminCommand> commands) {
    List<AerospikeEndpoint> nodes =
        context.observed().servers().stream().filter(node -> node.pod().equals(pod)).toList();
    return nodes.isEmpty() || commands.isEmpty()
        ? Optional.empty()
        : Optional.of(new WriteStep.SendInfoCommands(context.names().self(), nodes, commands));
  }

  /**
   * Returns a result that runs the steps, or a wait if there are none. The progress in {@code
   * rollout} is stored even if a step fails. Only a later read of the nodes' values shows whether
   * the commands took effect.
   */
  static PolicyResult apply(
      ReconcileContext context, List<WriteStep> steps, DynamicConfigRollout rollout) {
    Optional<PersistedOperatorState> tried =
        Optional.of(context.operatorState().withDynamicConfig(Optional.of(rollout)));
    return steps.isEmpty()
        ? PolicyResult.waitFor(
            Reason.APPLYING_DYNAMIC_CONFIG, "The Aerospike nodes are unreachable", LATER)
        : new PolicyResult.Apply(steps, tried, tried);
  }

  /**
   * Returns the pods that have temporarily changed their migration settings. Values that pause
   * migrations count as temporary only while a member is absent. With all members present, such
   * values come from an earlier spec, so a wait for them to change would never end.
   */
  static List<String> withTemporarySettings(ReconcileContext context) {
    int members = context.safety().members().size();
    // A terminating pod begins its hold while its server is still a member.
    boolean hasAbsentMember =
        AbsentMembers.of(context.safety()).isPresent()
            || context.observed().pods().stream().anyMatch(ObservedPod::terminating);
    return context.observed().pods().stream()
        .filter(ObservedPod::hasMigrationAgent)
        .map(ObservedPod::name)
        .filter(
            pod ->
                context
                    .observed()
                    .node(pod)
                    .map(
                        node ->
                            node.migrationRequest().isPresent()
                                || (MigrationRequest.isHeld(node.service().config())
                                    && (hasAbsentMember || !node.membership().size().is(members))))
                    .is(true))
        .toList();
  }
}
