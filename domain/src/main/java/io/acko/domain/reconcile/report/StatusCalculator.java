package io.acko.domain.reconcile.report;

import io.acko.domain.breaker.Closed;
import io.acko.domain.breaker.HalfOpen;
import io.acko.domain.breaker.Open;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.MigrationStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Makes the status, and decides whether it is worth a write. */
public final class StatusCalculator {
  private static final int ERROR_BYTES = 256;
  private static final int LARGEST_COPY = 200_000;

  /** How long a change that nobody waits for may stay unwritten, so that many become one write. */
  static final Duration DETAIL_DELAY = Duration.ofSeconds(15);

  private final String operatorVersion;

  public StatusCalculator(String operatorVersion) {
    this.operatorVersion = operatorVersion;
  }

  /** The status that follows from a pass. */
  public ClusterStatus compose(StatusInput result) {
    ClusterResource resource = result.observed().resource();
    ClusterStatus before = resource.status();
    ClusterHealth health = ClusterHealth.of(result.observed());
    PhaseCalculator phase = PhaseCalculator.of(result, health);
    boolean completed = phase.phase() == ClusterPhase.COMPLETED;
    Optional<JsonObject> config = resource.spec().aerospikeConfig();
    ClusterStatus next =
        ClusterStatus.builder()
            .phase(Optional.of(phase.phase()))
            .phaseReason(phase.reason())
            .size(health.ready())
            .health(health.ready() + "/" + health.wanted())
            .conditions(ConditionCalculator.of(result, health, phase))
            .pods(PodStatusCalculator.of(result))
            .observedGeneration(resource.generation())
            .selector(resource.names().selectorText())
            .aerospikeConfig(
                completed ? config.filter(StatusCalculator::fits) : before.aerospikeConfig())
            .appliedSpec(
                completed
                    ? Optional.of(resource.spec().document()).filter(StatusCalculator::fits)
                    : before.appliedSpec())
            .operatorVersion(operatorVersion)
            .lastReconcileTime(before.lastReconcileTime())
            .aerospikeClusterSize(health.size())
            .migration(migration(result, health, before))
            .failedReconcileCount(result.breaker().state().failures())
            .lastReconcileError(TextTruncation.cut(lastError(result), ERROR_BYTES))
            .breaker(result.breaker())
            .pendingRestartPods(health.outdated())
            .ledger(result.ledger())
            .templateSnapshot(resource.template().kept(before.templateSnapshot()))
            .seedsEndpoint(SeedEndpointResolver.endpoint(result.observed()))
            .restarts(RestartHistory.after(result))
            .build();
    return next.equals(before)
        ? before
        : next.reconciledAt(Optional.of(result.now().truncatedTo(ChronoUnit.SECONDS)));
  }

  /** The status of a cluster that is being deleted, if its end waits for something. */
  public static Optional<ClusterStatus> leaving(
      ClusterStatus before, List<WaitReason> awaited, Instant now) {
    return awaited.stream()
        .findFirst()
        .map(
            first ->
                before.toBuilder()
                    .phase(Optional.of(ClusterPhase.DELETING))
                    .phaseReason(first.message())
                    .build())
        .filter(next -> !next.equals(before))
        .map(next -> next.reconciledAt(Optional.of(now.truncatedTo(ChronoUnit.SECONDS))));
  }

  /**
   * How long a changed status may wait for more changes: not at all when somebody may be waiting
   * for it, some more seconds when only details of pods differ.
   */
  public static Duration patience(ClusterStatus before, ClusterStatus next, StatusInput result) {
    if (!essence(before).equals(essence(next))) {
      return Duration.ZERO;
    }
    Duration age =
        before
            .lastReconcileTime()
            .map(time -> Duration.between(time, result.now()))
            .orElse(DETAIL_DELAY);
    return age.isNegative() || age.compareTo(DETAIL_DELAY) >= 0
        ? Duration.ZERO
        : DETAIL_DELAY.minus(age);
  }

  /** What somebody may wait for, the operator itself included. */
  private static List<Object> essence(ClusterStatus status) {
    return List.of(
        status.phase(),
        status.conditionList().stream().map(one -> List.of(one.type(), one.truth())).toList(),
        RolloutEvents.deferralReason(status),
        status.breaker(),
        status.observedGeneration(),
        status.lastReconcileError(),
        status.ledger(),
        status.templateSnapshot(),
        status.appliedSpec());
  }

  /** When what is held, or under way, has taken so long that somebody should look at it. */
  public static Optional<Instant> overdueAt(ClusterStatus status) {
    return BlockedDisruption.overdueAt(status);
  }

  private static Optional<MigrationStatus> migration(
      StatusInput result, ClusterHealth health, ClusterStatus before) {
    return health
        .migrations()
        .map(
            left ->
                before
                    .migration()
                    .filter(known -> known.remainingPartitions() == left)
                    .orElse(
                        new MigrationStatus(
                            left > 0, left, result.now().truncatedTo(ChronoUnit.SECONDS))));
  }

  /** A resource holds about a megabyte and a half, the spec itself included. */
  private static boolean fits(JsonObject copy) {
    return length(copy) <= LARGEST_COPY;
  }

  private static int length(JsonObject copy) {
    return JsonPrinter.print(copy).length();
  }

  private static String lastError(StatusInput result) {
    return switch (result.breaker().state()) {
      case Closed closed -> closed.message();
      case Open open -> open.message();
      case HalfOpen(Open opened) -> opened.message();
    };
  }

  /** Whether the pass leaves the cluster as wanted, so that only the servers need a look. */
  public static boolean isSettled(ClusterStatus status, ClusterSpec spec, ReconcileMode course) {
    return status.phase().equals(Optional.of(ClusterPhase.COMPLETED))
        || (course instanceof ReconcileMode.Paused && spec.paused());
  }
}
