package io.acko.domain.reconcile;

import io.acko.domain.breaker.BreakerHalfOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.breaker.CircuitBreakerEvent;
import io.acko.domain.breaker.CircuitBreakerTransition;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.Requeue;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.reconcile.report.EventFactory;
import io.acko.domain.reconcile.report.StatusCalculator;
import io.acko.domain.reconcile.report.StatusInput;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Derives the circuit breaker state, status, events and requeue time from the step outcomes. */
final class OutcomeEvaluator {
  private final StatusCalculator statusCalculator;
  private final CircuitBreakerConfig defaultConfig;
  private final ReconcileDelays delays;

  OutcomeEvaluator(
      String operatorVersion, CircuitBreakerConfig defaultConfig, ReconcileDelays delays) {
    this.delays = delays;
    this.statusCalculator = new StatusCalculator(operatorVersion);
    this.defaultConfig = defaultConfig;
  }

  ReconcileResult evaluate(ReconcileDecision decision, List<StepOutcome> outcomes, Instant time) {
    Instant now = time.truncatedTo(ChronoUnit.MILLIS);
    ClusterResource resource = decision.observed().resource();
    CircuitBreakerTransition transition = transition(decision, outcomes, now);
    List<ClusterEvent> events = events(decision, outcomes, transition);
    if (decision.mode() instanceof ReconcileMode.Deleting(List<WaitReason> waits)) {
      Optional<ClusterStatus> deleting =
          StatusCalculator.deletingStatus(resource.status(), waits, now);
      return new ReconcileResult(
          events, deleting, List.of(), RequeueCalculator.ofDeletion(outcomes, now));
    }
    StatusInput result = result(decision, outcomes, transition, now);
    ClusterStatus status = statusCalculator.calculate(result);
    events.addAll(EventFactory.of(resource, status));
    // The start of a rolling restart precedes the event for its first pod.
    events.sort(
        Comparator.comparing(event -> !event.reason().equals(EventFactory.RESTART_STARTED)));
    Requeue requeue =
        RequeueCalculator.of(decision, outcomes, transition.next(), status, now, delays)
            .or(new Requeue(StatusCalculator.overdueAt(status).filter(now::isBefore)));
    Duration debounce = StatusCalculator.debounce(resource.status(), status, result);
    boolean postpone = !status.equals(resource.status()) && debounce.isPositive();
    return new ReconcileResult(
        events,
        postpone ? Optional.empty() : Optional.of(status),
        removeForceAnnotations(decision),
        postpone ? requeue.or(Requeue.at(now.plus(debounce))) : requeue);
  }

  private static StatusInput result(
      ReconcileDecision decision,
      List<StepOutcome> outcomes,
      CircuitBreakerTransition transition,
      Instant now) {
    return new StatusInput(
        decision.observed(),
        decision.specAccepted()
            && StepOutcomes.failure(outcomes)
                .filter(failure -> failure.kind() == FailureKind.PERMANENT)
                .isEmpty(),
        withDeferredSteps(decision.mode(), outcomes),
        hasChanges(decision, outcomes),
        StepOutcomes.removedPod(decision, outcomes),
        protectionFailure(decision, outcomes),
        transition.next(),
        stateToPersist(decision, outcomes),
        decision.warnings(),
        now);
  }

  /** Returns the state to persist. A set-config command that was never sent is not an attempt. */
  private static PersistedOperatorState stateToPersist(
      ReconcileDecision decision, List<StepOutcome> outcomes) {
    if (decision.plan().succeeded(outcomes) || StepOutcomes.fenced(decision, outcomes)) {
      return decision.stateOnSuccess();
    }
    return StepOutcomes.endedBeforeInfoCommands(decision, outcomes)
        ? decision
            .stateAlways()
            .withDynamicConfig(
                decision.observed().resource().status().operatorState().dynamicConfig())
        : decision.stateAlways();
  }

  /**
   * Returns why a protective write failed while the spec is not applied. The circuit breaker
   * reports the failures of a reconcile that applies it.
   */
  private static Optional<String> protectionFailure(
      ReconcileDecision decision, List<StepOutcome> outcomes) {
    Optional<String> reported =
        decision
            .observed()
            .resource()
            .status()
            .trueCondition(ConditionType.PROTECTION_DEGRADED)
            .map(Condition::message)
            .filter(_ -> !decision.plan().succeeded(outcomes));
    return decision.mode() instanceof ReconcileMode.Active
        ? reported
        : StepOutcomes.describeFailure(decision, outcomes).or(() -> reported);
  }

  /**
   * Returns whether the reconcile changed an object, or must retry a change after a conflict. PDB
   * and readiness gate updates do not count.
   */
  private static boolean hasChanges(ReconcileDecision decision, List<StepOutcome> outcomes) {
    List<WriteStep> steps = decision.plan().inRunOrder(outcomes);
    // Before a disruption the PDB is updated alone, so other writes may still be pending.
    boolean disruptionRecorded = decision.stateAlways().disruption().current().isPresent();
    boolean conflicted = StepOutcomes.hasConflict(outcomes);
    return IntStream.range(0, steps.size())
        .filter(i -> i >= outcomes.size() ? conflicted : isChange(outcomes.get(i)))
        .mapToObj(steps::get)
        .filter(step -> !(step instanceof WriteStep.SetReadinessGate))
        .anyMatch(
            step -> disruptionRecorded || step.target().kind() != ObjectKind.POD_DISRUPTION_BUDGET);
  }

  private static boolean isChange(StepOutcome outcome) {
    return outcome instanceof StepOutcome.Done || outcome instanceof StepOutcome.Conflict;
  }

  /** Adds deferred steps to the wait reasons. */
  private static ReconcileMode withDeferredSteps(ReconcileMode course, List<StepOutcome> outcomes) {
    List<WaitReason> deferred =
        outcomes.stream()
            .filter(StepOutcome.Deferred.class::isInstance)
            .map(StepOutcome.Deferred.class::cast)
            .map(one -> new WaitReason("Deferred", one.message(), Optional.of(one.retryDelay())))
            .toList();
    return course instanceof ReconcileMode.Active(List<WaitReason> waits)
        ? new ReconcileMode.Active(Stream.concat(waits.stream(), deferred.stream()).toList())
        : course;
  }

  private CircuitBreakerTransition transition(
      ReconcileDecision decision, List<StepOutcome> outcomes, Instant now) {
    CircuitBreaker breaker = decision.breaker();
    CircuitBreakerConfig config =
        ReconcilePlanner.breakerConfig(decision.observed().resource(), defaultConfig);
    return switch (decision.mode()) {
      case ReconcileMode.Deleting _, ReconcileMode.Paused _, ReconcileMode.BreakerBlocked _ ->
          unchanged(breaker);
      case ReconcileMode.Invalid(Failure failure) -> breaker.failed(failure, now, config);
      case ReconcileMode.Active(List<WaitReason> waits) -> {
        Optional<Failure> failure = StepOutcomes.failure(outcomes);
        if (failure.isPresent()) {
          yield breaker.failed(failure.get(), now, config);
        }
        // A trial that ends in a wait has not failed. Otherwise the breaker would be reported as
        // open for as long as the wait lasts.
        boolean succeeded =
            (waits.isEmpty() && decision.plan().succeeded(outcomes))
                || breaker.state() instanceof BreakerHalfOpenState;
        yield succeeded && !StepOutcomes.hasConflict(outcomes)
            ? breaker.succeeded()
            : unchanged(breaker);
      }
    };
  }

  private static CircuitBreakerTransition unchanged(CircuitBreaker breaker) {
    return new CircuitBreakerTransition(breaker, List.of());
  }

  private static List<ClusterEvent> events(
      ReconcileDecision decision, List<StepOutcome> outcomes, CircuitBreakerTransition transition) {
    List<ClusterEvent> events = new ArrayList<>();
    ClusterResource resource = decision.observed().resource();
    String input = decision.breaker().input().text();
    for (CircuitBreakerEvent event : decision.events()) {
      events.add(EventFactory.of(event, resource, input));
    }
    for (int i = 0; i < outcomes.size(); i++) {
      if (outcomes.get(i) instanceof StepOutcome.Done(var version)) {
        EventFactory.of(decision.plan().inRunOrder(outcomes).get(i), version, decision.observed())
            .ifPresent(events::add);
      }
    }
    for (CircuitBreakerEvent event : transition.events()) {
      events.add(EventFactory.of(event, resource, input));
    }
    return events;
  }

  /** Removes the force annotations after the status write, so a crash does not lose the request. */
  private static List<WriteStep.ApiWrite> removeForceAnnotations(ReconcileDecision decision) {
    ClusterResource resource = decision.observed().resource();
    return decision.mode() instanceof ReconcileMode.Paused
        ? List.of()
        : resource.retryTokens().stream()
            .<WriteStep.ApiWrite>map(
                token ->
                    new WriteStep.PatchMetadata(
                        resource.names().self(),
                        new MetadataPatch.RemoveAnnotation(token.annotation(), token.value()),
                        new WritePrecondition(resource.uid(), resource.version())))
            .toList();
  }
}
