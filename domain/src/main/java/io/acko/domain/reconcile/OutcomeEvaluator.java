package io.acko.domain.reconcile;

import io.acko.domain.breaker.Backoff;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerHalfOpenState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.breaker.CircuitBreakerEvent;
import io.acko.domain.breaker.CircuitBreakerTransition;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.PlannedStep;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.ReconcilePlan;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.Requeue;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WriteRetries;
import io.acko.domain.plan.WriteRetry;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.ComputationCache;
import io.acko.domain.policy.lifecycle.DeletionPolicy;
import io.acko.domain.reconcile.report.EventFactory;
import io.acko.domain.reconcile.report.RefillEvents;
import io.acko.domain.reconcile.report.RejectedSpec;
import io.acko.domain.reconcile.report.RolloutEvents;
import io.acko.domain.reconcile.report.StatusCalculator;
import io.acko.domain.reconcile.report.StatusFacts;
import io.acko.domain.reconcile.report.StatusInput;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.DynamicConfigRollout.Stage;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Derives the circuit breaker state, status, events and requeue time from the step outcomes. */
final class OutcomeEvaluator {
  /**
   * A half-open circuit breaker allows a trial of the spec. If the trial records a pod restart or
   * removal, the breaker stays half-open until that disruption starts. This is the longest time
   * that the breaker waits for the start.
   */
  private static final Duration DISRUPTION_START = Duration.ofMinutes(1);

  private final StatusCalculator statusCalculator;
  private final CircuitBreakerConfig defaultConfig;
  private final ReconcileDelays delays;

  OutcomeEvaluator(
      String operatorVersion, CircuitBreakerConfig defaultConfig, ReconcileDelays delays) {
    this.delays = delays;
    this.statusCalculator = new StatusCalculator(operatorVersion);
    this.defaultConfig = defaultConfig;
  }

  ReconcileResult evaluate(
      ReconcileDecision decision,
      List<StepOutcome> outcomes,
      Instant time,
      ComputationCache cache) {
    Instant now = time.truncatedTo(ChronoUnit.MILLIS);
    ClusterResource resource = decision.observed().resource();
    Optional<Failure> failure = failure(decision, outcomes);
    CircuitBreakerTransition transition = transition(decision, outcomes, failure, now);
    StatusFacts facts = facts(decision, outcomes, transition.next(), now);
    List<ClusterEvent> events = events(decision, facts, outcomes, failure, transition, cache);
    WriteRetries retries = retries(decision, outcomes, transition.next(), now);
    if (decision.mode() instanceof ReconcileMode.Deleting(List<WaitReason> waits)
        && !DeletionPolicy.keepsRunning(decision.observed())) {
      Optional<ClusterStatus> deleting =
          StatusCalculator.deletingStatus(resource.status(), waits, now);
      // A cluster that is being deleted is not polled. A write may have been postponed by a backoff
      // that ended during this reconcile. Without this requeue, no timer would retry that write.
      Requeue recheck =
          decision.plan().postponed().isEmpty()
              ? Requeue.ON_CHANGE
              : Requeue.at(now.plus(RequeueCalculator.STABLE_POLL_INTERVAL));
      return new ReconcileResult(
          events, deleting, List.of(), retries.nextAttempt(now).or(recheck), retries);
    }
    StatusInput result = result(decision, facts, outcomes, failure, transition, retries, cache);
    ClusterStatus status = statusCalculator.calculate(result);
    // The start of a rolling restart precedes the event for its first pod.
    RolloutEvents.started(result, status).ifPresent(events::addFirst);
    events.addAll(EventFactory.of(resource, status));
    events.addAll(RolloutEvents.deletedRecords(decision.observed(), status));
    events.addAll(EventFactory.resumedWithoutPods(decision.observed(), status));
    Requeue requeue =
        RequeueCalculator.of(decision, outcomes, transition.next(), status, now, delays)
            .or(retries.nextAttempt(now))
            .or(new Requeue(StatusCalculator.nextChange(result, status)));
    Duration debounce = StatusCalculator.debounce(resource.status(), status, result);
    boolean postpone = !status.equals(resource.status()) && debounce.isPositive();
    return new ReconcileResult(
        events,
        postpone ? Optional.empty() : Optional.of(status),
        decision.mode() instanceof ReconcileMode.Paused ? List.of() : resource.retryTokens(),
        postpone ? requeue.or(Requeue.at(now.plus(debounce))) : requeue,
        retries);
  }

  /** Returns the writes that must wait for a backoff before they are tried again. */
  private WriteRetries retries(
      ReconcileDecision decision, List<StepOutcome> outcomes, CircuitBreaker breaker, Instant now) {
    boolean applied = decision.mode() instanceof ReconcileMode.Active;
    boolean blocked =
        breaker.state() instanceof BreakerOpenState
            || decision.mode() instanceof ReconcileMode.BreakerBlocked;
    List<WriteRetry> writes = new ArrayList<>(decision.plan().postponed());
    for (ReconcilePlan.Attempt attempt : decision.plan().attempts(outcomes)) {
      WriteRetry.after(attempt, decision.retries(), now)
          .map(
              retry ->
                  applied && retry.hasFailed() && !(blocked && retry.isProtective())
                      ? counted(retry, decision, breaker, now)
                      : retry)
          .ifPresent(writes::add);
    }
    // While the breaker blocks the whole spec, the breaker decides when to retry. The writes whose
    // failures it has counted then need no backoff of their own.
    writes.removeIf(retry -> blocked && retry.isCounted());
    return decision.retries().withWrites(writes);
  }

  /**
   * Marks a failed write as counted by the circuit breaker, and sets its retry time. If the failure
   * started a backoff of the circuit breaker, the write is retried when that backoff ends. If the
   * breaker was already backing off, the write gets its own delay. A write that protects the pods
   * is retried at the end of the breaker's backoff in both cases.
   */
  private WriteRetry counted(
      WriteRetry retry, ReconcileDecision decision, CircuitBreaker breaker, Instant now) {
    Backoff backoff =
        ReconcilePlanner.breakerConfig(decision.observed().resource(), defaultConfig).backoff();
    Duration own = backoff.jittered(retry.backoff().attempts(), decision.retries().input().text());
    return retry.countedUntil(
        backoffEnd(breaker, now)
            .filter(_ -> !breaker.equals(decision.breaker()) || retry.isProtective())
            .orElse(now.plus(own)));
  }

  private static Optional<Instant> backoffEnd(CircuitBreaker breaker, Instant now) {
    return breaker.state() instanceof BreakerClosedState closed
        ? closed.nextAttempt().filter(now::isBefore)
        : Optional.empty();
  }

  private static StatusFacts facts(
      ReconcileDecision decision, List<StepOutcome> outcomes, CircuitBreaker breaker, Instant now) {
    boolean specAccepted =
        decision.specAccepted()
            && StepOutcomes.failure(StepOutcomes.withoutMonitoring(decision, outcomes))
                .filter(one -> one.kind() == FailureKind.PERMANENT)
                .isEmpty();
    return StatusFacts.of(
        decision.observed(), specAccepted, stateToPersist(decision, outcomes, breaker), now);
  }

  private static StatusInput result(
      ReconcileDecision decision,
      StatusFacts facts,
      List<StepOutcome> outcomes,
      Optional<Failure> failure,
      CircuitBreakerTransition transition,
      WriteRetries retries,
      ComputationCache cache) {
    List<StepOutcome> counted = StepOutcomes.withoutMonitoring(decision, outcomes);
    return new StatusInput(
        facts,
        withDeferredSteps(decision.mode(), counted),
        hasChanges(decision, outcomes),
        StepOutcomes.removedPod(decision, outcomes),
        protectionFailure(decision, outcomes),
        failure,
        transition.next(),
        decision.warnings(),
        retries,
        cache,
        PdbClosingCheck.result(decision, outcomes));
  }

  /** Returns what has kept this reconcile from applying the spec, as the user will read it. */
  private static Optional<Failure> failure(ReconcileDecision decision, List<StepOutcome> outcomes) {
    Optional<Failure> found =
        switch (decision.mode()) {
          case ReconcileMode.Invalid(Failure failure) -> Optional.of(failure);
          case ReconcileMode.Active _ ->
              StepOutcomes.failure(StepOutcomes.withoutMonitoring(decision, outcomes));
          case ReconcileMode.Deleting _, ReconcileMode.Paused _, ReconcileMode.BreakerBlocked _ ->
              Optional.empty();
        };
    return found.map(
        one -> RejectedSpec.explain(decision.observed().resource(), decision.warnings(), one));
  }

  private static PersistedOperatorState stateToPersist(
      ReconcileDecision decision, List<StepOutcome> outcomes, CircuitBreaker breaker) {
    PersistedOperatorState state = stateAfterSteps(decision, outcomes);
    return state.withDynamicConfig(
        state.dynamicConfig().map(rollout -> settled(rollout, decision, breaker)));
  }

  /**
   * Returns the operator state that matches the outcomes. The state counts the attempts to apply a
   * dynamic configuration change, and keeps the answers of the nodes that rejected it. If a command
   * got no answer and none was rejected, the stored state of that change is kept, so that the
   * attempt does not count towards the limit.
   */
  private static PersistedOperatorState stateAfterSteps(
      ReconcileDecision decision, List<StepOutcome> outcomes) {
    if (decision.plan().succeeded(outcomes) || StepOutcomes.fenced(decision, outcomes)) {
      return decision.stateOnSuccess();
    }
    PersistedOperatorState state = decision.stateAlways();
    SortedMap<String, String> answers = StepOutcomes.rejections(decision, outcomes);
    if (answers.isEmpty()) {
      return StepOutcomes.lacksInfoResponse(decision, outcomes)
          ? state.withDynamicConfig(decision.observed().storedState().dynamicConfig())
          : state;
    }
    return state.withDynamicConfig(
        state
            .dynamicConfig()
            .map(
                rollout ->
                    rollout.stage() == Stage.APPLYING ? rollout.withRejected(answers) : rollout));
  }

  /**
   * Once the breaker has recorded the rejection of a dynamic change, that attempt is over, and the
   * next one starts from the beginning. A rejection says nothing about a new spec, so it is
   * forgotten when a new spec is accepted.
   */
  private static DynamicConfigRollout settled(
      DynamicConfigRollout rollout, ReconcileDecision decision, CircuitBreaker breaker) {
    if (decision.specAccepted() && !decision.observed().resource().isSpecAccepted()) {
      return rollout.withRejected(new TreeMap<>());
    }
    // During a dynamic change, only the preflight of a newer spec can fail for the same reason.
    boolean isRecorded =
        breaker.state() instanceof BreakerOpenState open
            && open.reason() == FailureReason.REJECTED_BY_AEROSPIKE
            && rollout.rejection().isPresent()
            && decision.observed().resource().isSpecAccepted();
    return isRecorded ? rollout.withStage(Stage.RESTORED) : rollout;
  }

  /**
   * Returns the failure of a write that protects the pods, such as a PDB update. Normally the
   * circuit breaker reports failed writes. The breaker does not report them during a backoff, or
   * while the spec is not being applied. The returned problem covers those times.
   */
  private static Optional<Problem> protectionFailure(
      ReconcileDecision decision, List<StepOutcome> outcomes) {
    boolean failed =
        decision.plan().attempts(outcomes).stream()
            .anyMatch(
                one ->
                    one.planned().role() == PlannedStep.Role.PROTECTIVE
                        && !one.planned().isOptional()
                        && !one.outcome().succeeded());
    Optional<Problem> reported =
        decision
            .observed()
            .status()
            .problem(Reason.PROTECTION_DEGRADED)
            .filter(
                _ ->
                    failed
                        || decision.plan().postponed().stream().anyMatch(WriteRetry::isProtective));
    boolean backingOff = backoffEnd(decision.breaker(), decision.at()).isPresent();
    return decision.mode() instanceof ReconcileMode.Active && !(failed && backingOff)
        ? reported
        : StepOutcomes.describeFailure(decision, outcomes)
            .map(text -> new Problem(Reason.PROTECTION_DEGRADED, text))
            .or(() -> reported);
  }

  /**
   * Returns whether the reconcile changed an object, or must retry a change after a conflict.
   * Optional steps, such as writes of readiness gates and monitoring objects, do not count. A PDB
   * update counts only if a disruption, such as a pod restart, is planned or in progress.
   */
  private static boolean hasChanges(ReconcileDecision decision, List<StepOutcome> outcomes) {
    List<WriteStep> steps = decision.plan().inRunOrder(outcomes);
    // Before a disruption the PDB is updated alone, so other writes may still be pending.
    boolean disruptionRecorded = decision.stateAlways().journal().current().isPresent();
    boolean conflicted =
        StepOutcomes.hasConflict(StepOutcomes.withoutMonitoring(decision, outcomes));
    List<WriteStep> optional =
        decision.plan().planned().stream()
            .filter(PlannedStep::isOptional)
            .map(PlannedStep::step)
            .toList();
    return IntStream.range(0, steps.size())
        .filter(i -> i >= outcomes.size() ? conflicted : isChange(outcomes.get(i)))
        .mapToObj(steps::get)
        .filter(step -> !optional.contains(step))
        .anyMatch(
            step -> disruptionRecorded || step.target().kind() != ObjectKind.POD_DISRUPTION_BUDGET);
  }

  private static boolean isChange(StepOutcome outcome) {
    return outcome instanceof StepOutcome.Done || outcome instanceof StepOutcome.Conflict;
  }

  /** Adds deferred steps to the wait reasons. */
  private static ReconcileMode withDeferredSteps(ReconcileMode mode, List<StepOutcome> outcomes) {
    Stream<WaitReason> deferred =
        outcomes.stream()
            .filter(StepOutcome.Deferred.class::isInstance)
            .map(StepOutcome.Deferred.class::cast)
            .map(
                one ->
                    new WaitReason(Reason.DEFERRED, one.message(), Optional.of(one.retryDelay())));
    return mode instanceof ReconcileMode.Active(List<WaitReason> waits)
        ? new ReconcileMode.Active(Stream.concat(waits.stream(), deferred).toList())
        : mode;
  }

  private CircuitBreakerTransition transition(
      ReconcileDecision decision,
      List<StepOutcome> outcomes,
      Optional<Failure> failure,
      Instant now) {
    CircuitBreaker breaker = decision.breaker();
    CircuitBreakerConfig config =
        ReconcilePlanner.breakerConfig(decision.observed().resource(), defaultConfig);
    return switch (decision.mode()) {
      case ReconcileMode.Deleting _, ReconcileMode.Paused _, ReconcileMode.BreakerBlocked _ ->
          CircuitBreakerTransition.to(breaker);
      case ReconcileMode.Invalid _ ->
          breaker.failed(breaker.input(), failure.orElseThrow(), now, config);
      case ReconcileMode.Active(List<WaitReason> waits) -> {
        List<StepOutcome> counted = StepOutcomes.withoutMonitoring(decision, outcomes);
        if (failure.isPresent()) {
          yield afterFailedWrite(decision, outcomes, failure.get(), config, now);
        }
        if (decision.plan().postponed().stream().anyMatch(WriteRetry::hasFailed)) {
          yield CircuitBreakerTransition.to(breaker);
        }
        // A half-open breaker allows one trial reconcile. A trial that ends in a wait counts as a
        // success. Otherwise the breaker would be reported as open for as long as the wait lasts.
        boolean succeeded =
            breaker.state() instanceof BreakerHalfOpenState
                ? !precedesAttempt(decision, waits, now)
                : (waits.isEmpty() || isCured(decision))
                    && decision.plan().succeeded(outcomes)
                    && decision.plan().postponed().stream().allMatch(WriteRetry::isMonitoring);
        yield succeeded && !StepOutcomes.hasConflict(counted)
            ? breaker.succeeded()
            : CircuitBreakerTransition.to(breaker);
      }
    };
  }

  /**
   * Returns whether this plan, if it succeeds, has overcome the failures that the breaker has
   * counted. A wait alone does not show that, because it may only delay the step that keeps
   * failing.
   */
  private static boolean isCured(ReconcileDecision decision) {
    if (decision.breaker().state() instanceof BreakerClosedState closed
        && closed.reportedReasons().stream().anyMatch(FailureReason::concernsPod)) {
      return decision.specAccepted(); // The preflight has passed.
    }
    List<WriteRetry> failed =
        decision.retries().all().stream().filter(WriteRetry::isCounted).toList();
    return !failed.isEmpty()
        && failed.stream().allMatch(retry -> retry.isSettledBy(decision.plan()));
  }

  /**
   * Returns whether the reconcile only prepares a change: it runs a preflight, confirms a
   * disruption, or has not yet read back a value that a server rejected before. The step that
   * opened the breaker may still be ahead, so the trial must continue. Otherwise a lasting failure
   * would keep closing and reopening the breaker.
   */
  private static boolean precedesAttempt(
      ReconcileDecision decision, List<WaitReason> waits, Instant now) {
    if (waits.stream().anyMatch(wait -> wait.reason() == Reason.PREFLIGHT_RUNNING)
        || decision
            .stateAlways()
            .dynamicConfig()
            .flatMap(DynamicConfigRollout::rejection)
            .isPresent()) {
      return true;
    }
    return decision.stateAlways().journal().recorded().stream()
        .anyMatch(disruption -> now.isBefore(disruption.startTime().plus(DISRUPTION_START)));
  }

  /**
   * Updates the circuit breaker after a failed write. At most one transient failure counts per
   * backoff. Transient failures do not open the breaker while work remains that does not depend on
   * the failed write, because an open breaker would stop that work too.
   */
  private static CircuitBreakerTransition afterFailedWrite(
      ReconcileDecision decision,
      List<StepOutcome> outcomes,
      Failure failure,
      CircuitBreakerConfig config,
      Instant now) {
    CircuitBreaker breaker = decision.breaker();
    if (failure.kind() == FailureKind.PERMANENT) {
      return breaker.failed(breaker.input(), failure, now, config);
    }
    // A trial does not end while some nodes may have a rejected value.
    boolean mustRollBack =
        breaker.state() instanceof BreakerHalfOpenState
            && decision
                .stateAlways()
                .dynamicConfig()
                .filter(rollout -> rollout.rejection().isPresent() && !rollout.isRolledBack())
                .isPresent();
    if (mustRollBack || backoffEnd(breaker, decision.at()).isPresent()) {
      return CircuitBreakerTransition.to(breaker);
    }
    boolean staysClosed = decision.plan().hasIndependentWork(outcomes);
    return breaker.failed(
        breaker.input(), failure, now, staysClosed ? config.withoutThreshold() : config);
  }

  private static List<ClusterEvent> events(
      ReconcileDecision decision,
      StatusFacts facts,
      List<StepOutcome> outcomes,
      Optional<Failure> failure,
      CircuitBreakerTransition transition,
      ComputationCache cache) {
    List<ClusterEvent> events = new ArrayList<>();
    ClusterResource resource = decision.observed().resource();
    String input = decision.breaker().input().text();

    for (CircuitBreakerEvent event : decision.events()) {
      events.add(EventFactory.of(event, resource, input, failure));
    }
    for (int i = 0; i < outcomes.size(); i++) {
      if (outcomes.get(i) instanceof StepOutcome.Done(var version)) {
        WriteStep step = decision.plan().inRunOrder(outcomes).get(i);
        EventFactory.of(step, version, decision.observed()).ifPresent(events::add);
        RefillEvents.of(step, decision, facts).ifPresent(events::add);
        EventFactory.preflightSkipped(step, decision.observed(), cache)
            .filter(event -> !events.contains(event))
            .ifPresent(events::add);
      }
    }
    for (CircuitBreakerEvent event : transition.events()) {
      if (!isReported(event, resource.status().breaker(), transition.next())) {
        events.add(EventFactory.of(event, resource, input, failure));
      }
    }
    return events;
  }

  /**
   * Returns whether the event would repeat an earlier one. That happens when a pod failure has
   * opened the breaker, and a retry with the same input opens it again for the same reason.
   */
  private static boolean isReported(
      CircuitBreakerEvent event, CircuitBreaker stored, CircuitBreaker next) {
    return event instanceof CircuitBreakerEvent.Opened again
        && again.reason().concernsPod()
        && stored.opening().filter(open -> open.reason() == again.reason()).isPresent()
        && stored.input().equals(next.input());
  }
}
