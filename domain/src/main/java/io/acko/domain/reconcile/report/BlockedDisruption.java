package io.acko.domain.reconcile.report;

import io.acko.domain.disruption.DisruptionGuard;
import io.acko.domain.disruption.FailedSafetyCheck;
import io.acko.domain.disruption.LostPodChecks;
import io.acko.domain.disruption.SafetyCheck;
import io.acko.domain.disruption.SafetyResult;
import io.acko.domain.observation.NodeOutage;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.policy.preflight.Preflight;
import io.acko.domain.state.topology.PendingPods;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reason why a required disruption cannot start or finish.
 *
 * @param reason the CamelCase condition reason
 */
record BlockedDisruption(String reason, String message) {
  /** After this time a wait is reported as overdue. No safety check is skipped. */
  static final Duration OVERDUE_AFTER = Duration.ofMinutes(30);

  static final String RESTART_FAILED = "RestartFailed";

  /** Waits that are part of normal progress and are not reported as blocked. */
  private static final Set<String> NORMAL_PROGRESS =
      Set.of(
          "ConfirmingStability", "ApplyingDynamicConfig", "OperationInProgress", Preflight.RUNNING);

  static Optional<BlockedDisruption> of(StatusInput input) {
    return lostPod(input).or(() -> waiting(input));
  }

  /** Reported first, because every other disruption waits for the lost pod. */
  static Optional<BlockedDisruption> lostPod(StatusInput input) {
    for (NodeOutage outage : LostPodChecks.candidates(input.observed(), input.operatorState())) {
      if (DisruptionGuard.check(input.safety(), LostPodChecks.request(outage))
          instanceof SafetyResult.Unsafe(List<FailedSafetyCheck> blockers)) {
        return Optional.of(
            new BlockedDisruption(
                blockers.getFirst().check().reason(),
                "Replacement of %s is waiting: %s. %s"
                    .formatted(
                        outage.pod().name(),
                        blockers.getFirst().message(),
                        outage.describe(input.observed().resource().key().namespace()))));
      }
    }
    return Optional.empty();
  }

  private static Optional<BlockedDisruption> waiting(StatusInput input) {
    Optional<Disruption> started =
        input
            .operatorState()
            .journal()
            .current()
            .filter(one -> one.stage() == Disruption.Stage.STARTED);
    return started.isPresent()
        ? restartFailure(input, started.get())
        : firstWait(input)
            .filter(one -> !NORMAL_PROGRESS.contains(one.reason()))
            .map(one -> new BlockedDisruption(one.reason(), one.message()));
  }

  private static Optional<WaitReason> firstWait(StatusInput input) {
    return input.mode() instanceof ReconcileMode.Active(List<WaitReason> all)
        ? all.stream().findFirst()
        : Optional.empty();
  }

  /** Reports recreated pods that fail to start, because the next pod would fail too. */
  private static Optional<BlockedDisruption> restartFailure(
      StatusInput input, Disruption disruption) {
    String problems =
        input.observed().pods().stream()
            .filter(pod -> disruption.pods().containsKey(pod.name()))
            .filter(pod -> !pod.terminating())
            .flatMap(pod -> problem(pod).stream())
            .collect(Collectors.joining("; "));
    return problems.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new BlockedDisruption(
                RESTART_FAILED, "No other pod is restarted until this is fixed: " + problems));
  }

  private static Optional<String> problem(ObservedPod pod) {
    return pod.problem()
        .map(
            problem ->
                pod.name()
                    + " fails to start: "
                    + problem
                    + (pod.server() == ServerContainerState.ABSENT && pod.awaitsNode()
                        ? "; " + PendingPods.remedy(pod) + ", or revert the change"
                        : ""));
  }

  /** Returns when the oldest wait becomes overdue; empty without a wait or if already reported. */
  static Optional<Instant> overdueAt(ClusterStatus status) {
    boolean reported = status.trueCondition(ConditionType.DISRUPTION_OVERDUE).isPresent();
    return reported ? Optional.empty() : since(status).map(time -> time.plus(OVERDUE_AFTER));
  }

  static Optional<Instant> since(ClusterStatus status) {
    return Stream.concat(
            status
                .condition(ConditionType.DISRUPTION_BLOCKED)
                .filter(BlockedDisruption::canBecomeOverdue)
                .map(Condition::lastTransitionTime)
                .stream(),
            since(status.operatorState()))
        .min(Instant::compareTo);
  }

  /** An expected wait is never overdue. The timer starts after it. */
  static boolean canBecomeOverdue(Condition blocked) {
    return blocked.status() == Status.TRUE && !SafetyCheck.isExpectedWait(blocked.reason());
  }

  /** Returns the start times of the open disruptions. */
  static Stream<Instant> since(PersistedOperatorState state) {
    return state.journal().active().stream().map(Disruption::startTime);
  }
}
