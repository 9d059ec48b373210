package io.acko.domain.reconcile.report;

import io.acko.domain.disruption.facts.StalledMigrations;
import io.acko.domain.disruption.tracking.DisruptionProgress;
import io.acko.domain.observation.BootstrapState;
import io.acko.domain.spec.LifecycleSettings;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.Milestones;
import io.acko.domain.status.PossibleDataLoss;
import io.acko.domain.status.RestartReason;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Updates the {@link Milestones} after a reconcile: the times and facts that later reconciles need,
 * such as when a rolling restart began.
 */
final class MilestoneTracker {
  private MilestoneTracker() {}

  static Milestones of(StatusInput input, ClusterHealth health, boolean ready, boolean completed) {
    Milestones before = input.before().milestones();
    Instant now = input.now().truncatedTo(ChronoUnit.SECONDS);
    boolean wasReady = input.before().trueCondition(ConditionType.READY).isPresent();
    return new Milestones(
        before.readinessChange().filter(_ -> ready == wasReady).or(() -> Optional.of(now)),
        before
            .restartStart()
            .or(() -> startedRestart(input).map(_ -> now))
            .filter(_ -> !isRestartFinished(input, health)),
        before
            .stallStart()
            .filter(start -> !start.isAfter(now))
            // When migrations have stalled for this long, the operator tries to restart them. The
            // timer then starts again, which spaces the attempts.
            .filter(start -> now.isBefore(start.plus(StalledMigrations.STALL_THRESHOLD)))
            .or(() -> Optional.of(now))
            .filter(_ -> StalledMigrations.isStalled(input.observed())),
        lossTime(input).or(before::noLossSince).or(() -> Optional.of(now)),
        BootstrapState.of(input.inEffect()).map(BootstrapState::hasEnded),
        FeatureProblems.hasMonitoringObjects(input),
        AcceptedSpecTracker.fails(input, completed));
  }

  /**
   * Returns the time of a possible data loss. Backups from before that time must be kept. The loss
   * of only the last unflushed writes, or of a cache, does not count.
   */
  private static Optional<Instant> lossTime(StatusInput input) {
    LifecycleSettings lifecycle = input.inEffect().resource().spec().lifecycle();
    return input
        .operatorState()
        .possibleDataLoss()
        .filter(loss -> loss.kind() != PossibleDataLoss.Kind.RECENT_WRITES)
        .filter(loss -> !lifecycle.cacheNamespaces().containsAll(loss.namespaces()))
        .map(loss -> loss.time().truncatedTo(ChronoUnit.SECONDS));
  }

  /**
   * Returns the reason of the current restart, once a pod has been removed for it. The operator
   * records a restart in the status first, and can still cancel it until then.
   */
  static Optional<RestartReason> startedRestart(StatusInput input) {
    return Stream.of(input.operatorState(), input.before().operatorState())
        .flatMap(state -> state.journal().current().stream())
        .filter(
            current ->
                input.removedPod() || DisruptionProgress.hasStarted(current, input.observed()))
        .findFirst()
        .map(Disruption::type)
        .filter(DisruptionType.Restart.class::isInstance)
        .flatMap(RestartHistory::reason);
  }

  /**
   * Returns whether the rolling restart is over. Pods that {@code maxIgnorablePods} covers are not
   * awaited, because they may never start.
   */
  private static boolean isRestartFinished(StatusInput input, ClusterHealth health) {
    DisruptionState state = input.operatorState().disruption();
    Set<String> ignored = input.facts().ofCurrentSpec().ignored();
    return state.journal().current().isEmpty()
        && state.lostNodes().isEmpty()
        && ignored.containsAll(health.outdated())
        && health.unobservedStatefulSet().isEmpty()
        && health.ready() + ignored.size() >= health.desired()
        && !PhaseCalculator.isOperating(input.operatorState());
  }
}
