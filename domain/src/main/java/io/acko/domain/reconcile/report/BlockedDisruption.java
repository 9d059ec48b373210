package io.acko.domain.reconcile.report;

import io.acko.domain.disruption.DisruptionProgress;
import io.acko.domain.disruption.SafetyCheck;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.OperatorState;
import io.acko.domain.status.PendingDisruption;
import io.acko.domain.status.ScaleDownProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What keeps a wanted disruption from beginning or ending.
 *
 * @param reason CamelCase, for a condition
 */
record BlockedDisruption(String reason, String message) {
  /** After so long somebody is told; nothing is skipped for it, and nothing goes on for it. */
  static final Duration LIMIT = Duration.ofMinutes(30);

  /** An announcement is no wait of its own: it ends by itself in seconds. */
  private static final Set<String> PASSING =
      Set.of("ConfirmingStability", "ApplyingDynamicConfig", "OperationInProgress");

  static Optional<BlockedDisruption> of(StatusInput result) {
    Optional<PendingDisruption> begun =
        result
            .ledger()
            .disruption()
            .current()
            .filter(one -> DisruptionProgress.isBegun(one, result.observed()));
    return begun.isPresent()
        ? stopped(result, begun.get())
        : awaited(result)
            .filter(one -> !PASSING.contains(one.reason()))
            .map(one -> new BlockedDisruption(one.reason(), one.message()));
  }

  private static Optional<WaitReason> awaited(StatusInput result) {
    return result.course() instanceof ReconcileMode.Active(List<WaitReason> all)
        ? all.stream().findFirst()
        : Optional.empty();
  }

  /** A pod that was made anew does not come up: whatever it is, the next would do the same. */
  private static Optional<BlockedDisruption> stopped(
      StatusInput result, PendingDisruption undertaking) {
    String troubles =
        result.observed().pods().stream()
            .filter(pod -> undertaking.pods().containsKey(pod.name()))
            .filter(pod -> !pod.terminating())
            .flatMap(pod -> problem(pod).stream())
            .collect(Collectors.joining("; "));
    return troubles.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new BlockedDisruption(
                "RestartFailed", "no other pod is taken until this is mended: " + troubles));
  }

  private static Optional<String> problem(ObservedPod pod) {
    return pod.problem().map(problem -> pod.name() + " does not come up: " + problem);
  }

  /** When the oldest wait becomes too long; absent if nobody waits, or it was told already. */
  static Optional<Instant> overdueAt(ClusterStatus status) {
    boolean told =
        status
            .condition(ConditionType.DISRUPTION_OVERDUE)
            .filter(condition -> condition.truth() == Status.TRUE)
            .isPresent();
    return told ? Optional.empty() : since(status).map(time -> time.plus(LIMIT));
  }

  static Optional<Instant> since(ClusterStatus status) {
    return Stream.concat(
            status
                .condition(ConditionType.DISRUPTION_HELD)
                .filter(BlockedDisruption::counts)
                .map(Condition::since)
                .stream(),
            since(status.ledger()))
        .min(Instant::compareTo);
  }

  /** Whether it is a wait that may become too long. */
  static boolean counts(Condition held) {
    return held.truth() == Status.TRUE && !isPlanned(held.reason());
  }

  /** Who waits for a window is in time, be it for a week; a wait in that window is a new one. */
  static boolean isPlanned(String reason) {
    return reason.equals(SafetyCheck.MAINTENANCE_TIME.reason());
  }

  /** Since when a disruption is announced or under way. */
  static Stream<Instant> since(OperatorState ledger) {
    return Stream.concat(
        ledger.disruption().current().map(PendingDisruption::since).stream(),
        ledger.disruption().scaleDown().map(ScaleDownProgress::since).stream());
  }
}
