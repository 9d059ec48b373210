package io.acko.domain.reconcile.report;

import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.BootstrapState;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Headline;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import io.acko.domain.status.Refill;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Derives the conditions from the rest of the status.
 *
 * <p>{@code Ready}, {@code Reconciling} and {@code Stalled} follow the kstatus conventions.
 * Conditions that only report a problem are absent while there is none.
 */
final class ConditionCalculator {
  private static final int MESSAGE_BYTES = 8192;

  private final StatusInput input;
  private final ClusterStatus next;
  private final SortedMap<ConditionType, Condition> conditions = new TreeMap<>();

  private ConditionCalculator(StatusInput input, ClusterStatus next) {
    this.input = input;
    this.next = next;
  }

  static SortedMap<ConditionType, Condition> of(
      StatusInput input,
      ClusterHealth health,
      PhaseCalculator phase,
      boolean isReady,
      ClusterStatus next) {
    ConditionCalculator calculator = new ConditionCalculator(input, next);
    Stream.of(ConditionType.values()).forEach(calculator::problems);
    calculator.readiness(health, phase, Status.of(isReady));
    calculator.progress(health, phase);
    calculator.migrations();
    calculator.bootstrap();
    calculator.pause();
    calculator.breaker();
    return calculator.conditions;
  }

  /**
   * Sets a condition from the problems that belong to it. The most severe problem gives the reason.
   */
  private void problems(ConditionType type) {
    List<Problem> problems =
        next.problems().stream()
            .filter(problem -> problem.condition() == type)
            .filter(problem -> type != ConditionType.DEGRADED || problem.needsPerson())
            .toList();
    if (problems.isEmpty()) {
      return;
    }
    Problem first = problems.getFirst();
    // An outage comes before a loss, but this is the condition in which tools look for the loss.
    Optional<Problem> loss = problems.stream().filter(DataProblems::isPresentLoss).findFirst();
    if (loss.isPresent() && !loss.get().equals(first)) {
      List<Problem> others = problems.stream().filter(one -> !one.equals(loss.get())).toList();
      String message = Problem.report(others) + ". " + loss.get().message();
      put(type, Status.TRUE, loss.get().reason().text(), message);
      return;
    }
    boolean plannedDowntime = first.is(Category.DATA_UNAVAILABLE) && !first.needsPerson();
    // These messages already include advice, so the problem's action is not appended.
    boolean complete =
        (type == ConditionType.DISRUPTION_BLOCKED && !first.needsPerson())
            || type == ConditionType.SPEC_WARNINGS
            || plannedDowntime;
    put(
        type,
        // A problem normally makes its condition True. ACLSynced has the opposite meaning, and
        // planned downtime is not reported as a failure.
        Status.of(type != ConditionType.ACL_SYNCED && !plannedDowntime),
        first.reason().text(),
        complete ? first.message() + first.advice().referral() : Problem.report(problems));
  }

  private void readiness(ClusterHealth health, PhaseCalculator phase, Status ready) {
    if (phase.phase() == ClusterPhase.HIBERNATED) {
      put(ConditionType.AVAILABLE, Status.FALSE, phase.phase().text(), phase.reason());
      put(ConditionType.READY, ready, phase.phase().text(), phase.reason());
      return;
    }
    String count = next.health() + " pods ready";
    boolean available = health.ready() > 0;
    // A server that is in no cluster refuses clients, but still passes its readiness probe. The
    // number of ready pods alone therefore cannot decide Available.
    next.problem(Reason.CLUSTER_INCOMPLETE)
        .ifPresentOrElse(
            outage ->
                put(
                    ConditionType.AVAILABLE,
                    Status.FALSE,
                    outage.reason().text(),
                    Problem.report(List.of(outage))),
            () ->
                put(
                    ConditionType.AVAILABLE,
                    Status.of(available),
                    available ? "ClusterAvailable" : "NoPodReady",
                    count));
    if (ready == Status.TRUE && phase.phase() == ClusterPhase.COMPLETED) {
      put(ConditionType.READY, ready, "AllPodsReady", count);
      return;
    }
    Headline headline = Headline.of(next);
    String cause = headline.shown().isEmpty() ? phase.reason() + referral(phase) : headline.text();
    put(
        ConditionType.READY,
        ready,
        // In the phase Completed, only stop-writes can make Ready false.
        phase.phase() == ClusterPhase.COMPLETED
            ? ConditionType.STOP_WRITES.text()
            : phase.phase().text(),
        count + "; " + cause);
  }

  private void progress(ClusterHealth health, PhaseCalculator phase) {
    boolean busy =
        switch (phase.phase()) {
          case COMPLETED, PAUSED, ERROR, BACKOFF_ACTIVE, HIBERNATED -> false;
          case IN_PROGRESS,
              SCALING_UP,
              SCALING_DOWN,
              WAITING_FOR_MIGRATION,
              ROLLING_RESTART,
              CONFIG_DEGRADED,
              DELETING ->
              true;
        };
    String refill =
        input
            .operatorState()
            .disruption()
            .refill()
            .filter(Refill::isInProgress)
            .map(current -> "; " + current.message())
            .orElse("");
    // A running preflight has its own reason, so that readers of the status know that the change
    // can still be rejected.
    boolean testing =
        phase.quoted().stream().anyMatch(wait -> wait.reason() == Reason.PREFLIGHT_RUNNING);
    String reason = testing ? Reason.PREFLIGHT_RUNNING.text() : phase.phase().text();
    put(
        ConditionType.RECONCILING,
        Status.of(busy),
        reason,
        phase.reason() + refill + referral(phase));
    Optional<Problem> drift = next.problem(Reason.CONFIG_DRIFT);
    if (drift.isPresent()) {
      put(
          ConditionType.CONFIG_APPLIED,
          Status.FALSE,
          Reason.CONFIG_DRIFT.text(),
          drift.get().message());
    } else if (health.configPending().isEmpty() && health.ready() > 0) {
      put(
          ConditionType.CONFIG_APPLIED,
          Status.TRUE,
          "ConfigApplied",
          "All pods run the desired configuration");
    } else {
      String pods =
          health.configPending().isEmpty()
              ? "no pod is ready"
              : String.join(", ", health.configPending());
      put(
          ConditionType.CONFIG_APPLIED,
          Status.FALSE,
          "ConfigPending",
          "Pods without the desired configuration: " + pods);
    }
  }

  /** Refers to the last resorts of the problem that the reason of the phase quotes. */
  private String referral(PhaseCalculator phase) {
    return next.problems().stream()
        .filter(
            problem -> phase.quoted().stream().anyMatch(one -> one.reason() == problem.reason()))
        .findFirst()
        .map(problem -> problem.advice().referral())
        .orElse("");
  }

  private String referral(Category category) {
    return next.problem(category).map(problem -> problem.advice().referral()).orElse("");
  }

  private void migrations() {
    ConditionType type = ConditionType.MIGRATION_COMPLETE;
    if (next.migration().isEmpty()) {
      List<String> silent =
          input.observed().servers().stream()
              .map(AerospikeEndpoint::pod)
              .filter(pod -> input.observed().node(pod).known().isEmpty())
              .toList();
      put(
          type,
          Status.UNKNOWN,
          "MigrationStateUnknown",
          "Not all Aerospike nodes have responded"
              + (silent.isEmpty() ? "" : ": " + String.join(", ", silent)));
    } else if (next.migration().get().inProgress()) {
      put(type, Status.FALSE, "MigrationInProgress", "Partitions are migrating");
    } else {
      put(type, Status.TRUE, "MigrationComplete", "No partitions are migrating");
    }
  }

  /**
   * Sets the condition {@code Bootstrapped} if the spec has {@code bootstrap}. Once the initial
   * restore has ended, the condition keeps its final reason and message.
   */
  private void bootstrap() {
    Optional<Condition> ended = input.before().trueCondition(ConditionType.BOOTSTRAPPED);
    BootstrapState.of(input.inEffect())
        .ifPresent(
            state ->
                put(
                    ConditionType.BOOTSTRAPPED,
                    Status.of(state.hasEnded()),
                    ended.map(Condition::reason).orElse(state.reason()),
                    ended
                        .map(Condition::message)
                        .orElse(state.message() + referral(Category.BOOTSTRAP))));
  }

  private void pause() {
    boolean paused = input.mode() instanceof ReconcileMode.Paused;
    put(
        ConditionType.RECONCILIATION_PAUSED,
        Status.of(paused),
        paused ? "ReconciliationPaused" : "NotPaused",
        paused
            ? "Reconciliation is paused. Remove spec.paused to resume."
            : "Reconciliation is not paused");
  }

  private void breaker() {
    Optional<BreakerOpenState> open = input.breaker().opening();
    ClusterKey key = input.observed().resource().key();
    String reason = open.map(state -> state.cause().text()).orElse("Closed");
    String message =
        open.map(
                state -> RemediationHints.breakerOpen(state, key) + referral(Category.BREAKER_OPEN))
            .orElse("Reconciles run normally");
    put(ConditionType.CIRCUIT_BREAKER_OPEN, Status.of(open.isPresent()), reason, message);
    if (open.isPresent()) {
      put(ConditionType.STALLED, Status.TRUE, reason, message);
    }
    if (next.problem(Reason.PERMANENT_ERROR).isPresent()) {
      put(ConditionType.RECONCILE_HEALTHY, Status.FALSE, reason, message);
    } else {
      put(ConditionType.RECONCILE_HEALTHY, Status.TRUE, "ReconcileSucceeded", "No permanent error");
    }
  }

  private void put(ConditionType type, Status status, String reason, String message) {
    // The transition time decides when a wait is overdue. An expected wait, such as for a
    // maintenance window, must not count. The transition time is therefore reset when an expected
    // wait starts or ends.
    boolean otherWait =
        type == ConditionType.DISRUPTION_BLOCKED
            && input.before().problem(Category.EXPECTED_WAIT).isPresent()
                != next.problem(Category.EXPECTED_WAIT).isPresent();
    Instant since =
        input
            .before()
            .condition(type)
            .filter(before -> before.status() == status && !otherWait)
            .map(Condition::lastTransitionTime)
            .orElse(input.now().truncatedTo(ChronoUnit.SECONDS));
    String text = TextTruncation.truncate(message, MESSAGE_BYTES);
    conditions.put(
        type, new Condition(type, status, reason, text, next.observedGeneration(), since));
  }
}
