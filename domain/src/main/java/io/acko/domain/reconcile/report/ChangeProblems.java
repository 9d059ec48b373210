package io.acko.domain.reconcile.report;

import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.EvictionChecks;
import io.acko.domain.disruption.checks.FailedSafetyCheck;
import io.acko.domain.disruption.checks.LostPodChecks;
import io.acko.domain.disruption.checks.SafetyResult;
import io.acko.domain.disruption.facts.DepartingPods;
import io.acko.domain.disruption.facts.LostPods;
import io.acko.domain.disruption.facts.RefillRequest;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.failure.Advice;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.NodeOutage;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.StartFailures;
import io.acko.domain.state.storage.RevertedStorage;
import io.acko.domain.state.topology.PendingPods;
import io.acko.domain.state.topology.PodFailures;
import io.acko.domain.state.topology.RefusedPods;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds why a change cannot start or finish. */
final class ChangeProblems {

  /**
   * The number of consecutive failures at which the problem becomes a warning. A few failures are
   * common and need no action.
   */
  private static final int LASTING_FAILURES = 3;

  private ChangeProblems() {}

  /** Returns what blocks the next disruption, which is a restart, removal or stop of a pod. */
  static Optional<Problem> blocked(StatusInput input) {
    Optional<Disruption> started =
        input
            .operatorState()
            .journal()
            .current()
            .filter(entry -> entry.stage() == Disruption.Stage.STARTED)
            // If the user has asked to restart the failed pod with empty storage, report why that
            // request waits, and not the failure itself.
            .filter(
                entry ->
                    entry.pods().keySet().stream()
                        .noneMatch(
                            pod -> RefillRequest.repairs(input.facts().ofCurrentSpec(), pod)));
    return lostPod(input)
        .or(
            () ->
                started.isPresent()
                    ? restartFailure(input, started.get())
                    : input
                        .firstWait()
                        .filter(wait -> wait.condition() == ConditionType.DISRUPTION_BLOCKED));
  }

  /**
   * Returns why the replacement of a lost pod is waiting. This problem is reported first, because
   * every other disruption waits for the lost pod.
   */
  static Optional<Problem> lostPod(StatusInput input) {
    // The last accepted spec decides whether lost pods are replaced. A paused cluster uses the
    // current spec instead, because only the current spec shows the pause.
    SafetyContext context =
        input.observed().spec().paused() ? input.facts().ofCurrentSpec() : input.facts().inEffect();
    for (NodeOutage outage : LostPods.candidates(context.observed(), context.operatorState())) {
      if (DisruptionGuard.check(context, LostPodChecks.request(outage))
          instanceof SafetyResult.Unsafe(List<FailedSafetyCheck> blockers)) {
        String pod = outage.pod().name();
        Problem node =
            outage.problem(
                input.observed(), DepartingPods.haveCopiesElsewhere(context, List.of(pod)));
        Obstacle obstacle = blockers.getFirst().obstacle();
        String message =
            "Replacement of %s is waiting: %s. %s"
                .formatted(pod, obstacle.text(), Problem.describe(List.of(node)));
        return Optional.of(
            new Problem(
                blockers.getFirst().check().reason(),
                pod,
                message,
                node.advice().or(obstacle.lastResorts())));
      }
    }
    return Optional.empty();
  }

  /**
   * Reports recreated pods that fail to start. The rolling restart then stops, because the next pod
   * would fail too.
   */
  private static Optional<Problem> restartFailure(StatusInput input, Disruption disruption) {
    List<Problem> refusals =
        disruption.pods().keySet().stream()
            .flatMap(pod -> RefusedPods.problem(input.observed(), pod, input.now()).stream())
            .filter(Problem::needsPerson)
            .toList();
    if (!refusals.isEmpty()) {
      return Optional.of(
          restartFailure(
              refusals.stream().map(Problem::subject),
              refusals.stream().map(Problem::message),
              Reason.POD_REFUSED.advice()));
    }

    List<ObservedPod> failed =
        input.observed().pods().stream()
            .filter(pod -> disruption.pods().containsKey(pod.name()) && !pod.terminating())
            .filter(
                pod ->
                    !pod.awaitsNode()
                        || PendingPods.severityOfWait(pod, input.now()) != Problem.Severity.INFO)
            .filter(pod -> pod.problem().isPresent() && !PendingPods.isCured(input.observed(), pod))
            .filter(pod -> !PendingPods.isRecovering(input.observed(), pod))
            .filter(pod -> RefusedPods.refusal(pod).isEmpty())
            .toList();
    if (failed.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        restartFailure(
            failed.stream().map(ObservedPod::name),
            failed.stream()
                .map(pod -> pod.name() + " fails to start: " + pod.problem().orElseThrow()),
            afterFailedRestart(input, failed)));
  }

  private static Problem restartFailure(Stream<String> pods, Stream<String> causes, Advice advice) {
    return new Problem(
        Reason.RESTART_FAILED,
        pods.collect(Collectors.joining(", ")),
        causes.collect(Collectors.joining("; "))
            + "; no other pod is restarted until this is fixed",
        advice);
  }

  private static Advice afterFailedRestart(StatusInput input, List<ObservedPod> failed) {
    ObservedCluster observed = input.observed();
    ObservedPod first = failed.getFirst();
    if (first.awaitsNode()) {
      return Advice.of(
          PendingPods.remedy(first) + (isRevertRefused(input) ? "" : ", or revert the change"));
    }
    Reason cause = first.containers().problem().orElseThrow().cause();
    boolean notCausedBySpec =
        StartFailures.includes(cause)
            || (PodProblem.mayDependOnData(cause) && PodFailures.hasRun(observed, first));
    if (notCausedBySpec) {
      return cause.advice(observed.resource().key(), first.name());
    }
    List<String> pods = failed.stream().map(ObservedPod::name).toList();
    return PendingCures.ofPod(Reason.RESTART_FAILED, pods, observed, input)
        .orElse(Reason.RESTART_FAILED.advice());
  }

  /** The operator refuses a revert once a pod has started with the larger or added data files. */
  private static boolean isRevertRefused(StatusInput input) {
    ClusterResource resource = input.observed().resource();
    return resource.status().appliedSpec().stream()
        .map(applied -> input.observed().withResource(resource.withSpec(applied)))
        .flatMap(
            reverted ->
                RevertedStorage.find(
                    reverted, DepartingPods.mayHoldOnlyCopy(input.facts().ofCurrentSpec())))
        .findAny()
        .isPresent();
  }

  /**
   * Reports that the PDB refuses drains because an eviction could lose data or stop writes. The
   * operator cannot see whether a drain is waiting, so it reports this even without a drain. The
   * subject names the Aerospike namespaces that lack room, and is empty for any other cause.
   *
   * <p>The message can include a command with which the user accepts data loss. That command
   * contains an ID that depends on the status, so the ID is computed from {@code next}, the status
   * that is about to be written.
   */
  static Optional<Problem> refusedDrains(StatusInput input, ClusterStatus next) {
    EvictionChecks checks = new EvictionChecks(input.facts().inEffect().withProgressOf(next));
    return checks
        .refusal()
        .map(
            obstacle ->
                new Problem(
                    Reason.EVICTION_WOULD_LOSE_DATA,
                    String.join(", ", checks.namespacesWithoutRoom()),
                    obstacle));
  }

  /**
   * Reports a change that has made no progress for too long.
   *
   * @param activity the reason of the phase, which the message quotes if {@code blocked} is empty
   */
  static Optional<Problem> overdue(
      StatusInput input, PlannedChange planned, Optional<Problem> blocked, String activity) {
    boolean waits = blocked.filter(wait -> !wait.is(Category.EXPECTED_WAIT)).isPresent();
    if (!planned.isOverdue(waits ? input.before() : ClusterStatus.NONE)) {
      return Optional.empty();
    }
    String message =
        "Waiting for more than %d minutes: %s"
            .formatted(
                PlannedChange.OVERDUE_AFTER.toMinutes(),
                blocked.map(Problem::message).orElse(activity));
    List<LastResort> lastResorts =
        blocked.map(wait -> wait.advice().lastResorts()).orElse(List.of());
    // The headline shows this problem instead of the blocked change, so it needs that action.
    Optional<String> action =
        blocked.filter(Problem::needsPerson).map(wait -> wait.advice().text());
    return Optional.of(
        new Problem(Reason.DISRUPTION_OVERDUE, "", new Obstacle(message, action, lastResorts)));
  }

  /** Returns the failure that has opened the breaker, or that is being retried. */
  static Optional<Problem> failure(StatusInput input) {
    if (input.breaker().opening().isPresent()) {
      return input.breaker().opening().map(open -> breakerOpen(input, open));
    }

    Optional<Problem> failure = input.retries().problem();
    if (failure.isEmpty() && (PhaseCalculator.isRetrying(input) || repeatsPreflight(input))) {
      failure =
          Optional.of(
              new Problem(
                  Reason.RECONCILE_ERROR,
                  "",
                  input.breaker().message(),
                  lastFailureAdvice(input, Category.RETRYING)));
    }
    return failure.map(
        problem -> problem.is(Category.RETRYING) ? retried(problem, input.breaker()) : problem);
  }

  /**
   * Returns whether a new preflight pod is testing a change whose preflight has failed. That
   * failure stays a problem until a pod has passed, so that it keeps its age through the retries.
   */
  private static boolean repeatsPreflight(StatusInput input) {
    return input.breaker().state() instanceof BreakerClosedState closed
        && closed.reportedReasons().stream().anyMatch(FailureReason::concernsPod)
        && input.firstWait().filter(wait -> wait.reason() == Reason.PREFLIGHT_RUNNING).isPresent();
  }

  private static Problem retried(Problem problem, CircuitBreaker breaker) {
    return problem.withSeverity(
        breaker.state().failures() < LASTING_FAILURES
            ? Problem.Severity.INFO
            : Problem.Severity.WARNING);
  }

  /**
   * Describes the open circuit breaker. If a failing server opened it, that pod is stored as the
   * problem's subject, so that the operator can retry as soon as the pod recovers.
   */
  private static Problem breakerOpen(StatusInput input, BreakerOpenState open) {
    String pod =
        input.failure().flatMap(ChangeProblems::failedPod).orElseGet(() -> formerSubject(input));
    Reason reason =
        switch (open.cause()) {
          case PERMANENT_ERROR -> Reason.PERMANENT_ERROR;
          case CONSECUTIVE_FAILURES -> Reason.CONSECUTIVE_FAILURES;
        };
    return new Problem(
        reason, pod, open.message(), lastFailureAdvice(input, Category.BREAKER_OPEN));
  }

  private static Optional<String> failedPod(Failure failure) {
    return failure instanceof Failure.Explained(Failure.StartRejected(String pod, _), _, _)
        ? Optional.of(pod)
        : Optional.empty();
  }

  /**
   * Returns the advice for the last failure that the circuit breaker has counted. The breaker
   * stores only the reason and the message of a failure, so later reconciles take its advice from
   * the status.
   */
  private static Advice lastFailureAdvice(StatusInput input, Category category) {
    Optional<FailureReason> reason = RemediationHints.lastReason(input.breaker());
    return input
        .failure()
        .filter(failure -> reason.isEmpty() || reason.get() == failure.reason())
        .map(Failure::advice)
        .or(() -> input.before().problem(category).map(Problem::advice))
        .or(() -> reason.map(FailureReason::clusterAdvice))
        .orElse(Reason.RECONCILE_ERROR.advice());
  }

  /**
   * Returns the pod that is the subject of the stored circuit breaker problem. After a new failure,
   * returns empty text. Otherwise a pod that has recovered would stay the subject, and trigger a
   * retry in every reconcile.
   */
  private static String formerSubject(StatusInput input) {
    CircuitBreaker before = input.before().breaker();
    if (before.openCount() != input.breaker().openCount()
        || before.state().failures() != input.breaker().state().failures()) {
      return "";
    }
    return input.before().problem(Category.BREAKER_OPEN).map(Problem::subject).orElse("");
  }
}
