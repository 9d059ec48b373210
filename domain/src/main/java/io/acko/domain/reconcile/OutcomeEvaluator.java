package io.acko.domain.reconcile;

import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.breaker.CircuitBreakerEvent;
import io.acko.domain.breaker.CircuitBreakerTransition;
import io.acko.domain.breaker.HalfOpen;
import io.acko.domain.breaker.Open;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.failure.Failure;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.Requeue;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.reconcile.report.EventFactory;
import io.acko.domain.reconcile.report.StatusCalculator;
import io.acko.domain.reconcile.report.StatusInput;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.OperatorState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The second half of a pass: what the outcomes mean for breaker, status, notices and the next pass.
 */
final class OutcomeEvaluator {
  private final StatusCalculator statusPolicy;
  private final CircuitBreakerConfig operatorPolicy;
  private final ReconcileDelays delays;

  OutcomeEvaluator(
      String operatorVersion, CircuitBreakerConfig operatorPolicy, ReconcileDelays delays) {
    this.delays = delays;
    this.statusPolicy = new StatusCalculator(operatorVersion);
    this.operatorPolicy = operatorPolicy;
  }

  ReconcileResult settle(ReconcileDecision decision, List<StepOutcome> outcomes, Instant time) {
    Instant now = time.truncatedTo(ChronoUnit.MILLIS);
    ClusterResource resource = decision.observed().resource();
    CircuitBreakerTransition transition = transition(decision, outcomes, now);
    List<ClusterEvent> events = events(decision, outcomes, transition);
    if (decision.course() instanceof ReconcileMode.Deleting(List<WaitReason> awaited)) {
      Optional<ClusterStatus> told = StatusCalculator.leaving(resource.status(), awaited, now);
      return new ReconcileResult(events, told, List.of(), RequeuePolicy.ofDeletion(outcomes, now));
    }
    StatusInput result = result(decision, outcomes, transition, now);
    ClusterStatus status = statusPolicy.compose(result);
    events.addAll(EventFactory.of(resource, status));
    Requeue requeue =
        RequeuePolicy.of(decision, outcomes, transition.next(), status, now, delays)
            .or(new Requeue(StatusCalculator.overdueAt(status).filter(now::isBefore)));
    Duration patience = StatusCalculator.patience(resource.status(), status, result);
    boolean later = !status.equals(resource.status()) && patience.isPositive();
    return new ReconcileResult(
        events,
        later ? Optional.empty() : Optional.of(status),
        handledForce(decision),
        later ? requeue.or(Requeue.at(now.plus(patience))) : requeue);
  }

  private static StatusInput result(
      ReconcileDecision decision,
      List<StepOutcome> outcomes,
      CircuitBreakerTransition transition,
      Instant now) {
    return new StatusInput(
        told(decision, transition),
        waiting(decision.course(), outcomes),
        changes(decision, outcomes),
        transition.next(),
        ledger(decision, outcomes),
        decision.warnings(),
        now);
  }

  /** Servers that were told nothing have refused nothing, however often the API server fails. */
  private static OperatorState ledger(ReconcileDecision decision, List<StepOutcome> outcomes) {
    if (decision.plan().succeeded(outcomes)) {
      return decision.accomplished();
    }
    return StepOutcomes.endedBeforeItsOrders(decision, outcomes)
        ? decision
            .ledger()
            .withDynamicConfig(decision.observed().resource().status().ledger().dynamicConfig())
        : decision.ledger();
  }

  /**
   * What the status may tell of. Servers are not asked while the breaker is open, so what they said
   * just before is left out at once: else the first pass after it would write a second time.
   */
  private static ObservedCluster told(
      ReconcileDecision decision, CircuitBreakerTransition transition) {
    return transition.next().state() instanceof Open
        ? decision.observed().withNodes(Collections.emptySortedMap())
        : decision.observed();
  }

  /**
   * Whether anything was brought nearer to the wish, or is still to be after a lost race; whom
   * others may evict is none of it, nor is who may be called ready.
   */
  private static boolean changes(ReconcileDecision decision, List<StepOutcome> outcomes) {
    List<Step> steps = decision.plan().inRunOrder(outcomes);
    // Then a budget has its pass for itself, and other writes may be left for the next.
    boolean announced = decision.ledger().disruption().current().isPresent();
    boolean lost = StepOutcomes.isSuperseded(outcomes);
    return IntStream.range(0, steps.size())
        .filter(i -> i >= outcomes.size() ? lost : isChange(outcomes.get(i)))
        .mapToObj(steps::get)
        .filter(step -> !(step instanceof Step.SetReadinessGate))
        .anyMatch(step -> announced || step.target().kind() != ObjectKind.POD_DISRUPTION_BUDGET);
  }

  private static boolean isChange(StepOutcome outcome) {
    return outcome instanceof StepOutcome.Done || outcome instanceof StepOutcome.Conflict;
  }

  /** What a protector put off is awaited like everything else. */
  private static ReconcileMode waiting(ReconcileMode course, List<StepOutcome> outcomes) {
    List<WaitReason> postponed =
        outcomes.stream()
            .filter(StepOutcome.Deferred.class::isInstance)
            .map(StepOutcome.Deferred.class::cast)
            .map(one -> new WaitReason("Deferred", one.why(), Optional.of(one.pause())))
            .toList();
    return course instanceof ReconcileMode.Active(List<WaitReason> awaited)
        ? new ReconcileMode.Active(Stream.concat(awaited.stream(), postponed.stream()).toList())
        : course;
  }

  private CircuitBreakerTransition transition(
      ReconcileDecision decision, List<StepOutcome> outcomes, Instant now) {
    CircuitBreaker breaker = decision.breaker();
    CircuitBreakerConfig policy = Reconciler.policy(decision.observed().resource(), operatorPolicy);
    return switch (decision.course()) {
      case ReconcileMode.Deleting _, ReconcileMode.Paused _, ReconcileMode.BreakerBlocked _ ->
          unchanged(breaker);
      case ReconcileMode.Invalid(Failure failure) -> breaker.failed(failure, now, policy);
      case ReconcileMode.Active(List<WaitReason> awaited) -> {
        Optional<Failure> failure = StepOutcomes.failure(outcomes);
        if (failure.isPresent()) {
          yield breaker.failed(failure.get(), now, policy);
        }
        // A trial that is held came through all it may do: only what waits for more is left, and to
        // go on calling that a trial would say for as long as the wait that nothing is tried.
        boolean through =
            (awaited.isEmpty() && decision.plan().succeeded(outcomes))
                || breaker.state() instanceof HalfOpen;
        yield through && !StepOutcomes.isSuperseded(outcomes)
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
    List<ClusterEvent> notices = new ArrayList<>();
    ClusterResource resource = decision.observed().resource();
    String input = decision.breaker().input().text();
    for (CircuitBreakerEvent event : decision.events()) {
      notices.add(EventFactory.of(event, resource, input));
    }
    for (int i = 0; i < outcomes.size(); i++) {
      if (outcomes.get(i) instanceof StepOutcome.Done(var version)) {
        EventFactory.of(decision.plan().inRunOrder(outcomes).get(i), version, decision.observed())
            .ifPresent(notices::add);
      }
    }
    for (CircuitBreakerEvent event : transition.events()) {
      notices.add(EventFactory.of(event, resource, input));
    }
    return notices;
  }

  /**
   * A force is taken away only after its result is recorded: a crash before that keeps the wish.
   */
  private static List<Step.OnObject> handledForce(ReconcileDecision decision) {
    ClusterResource resource = decision.observed().resource();
    return decision.course() instanceof ReconcileMode.Paused
        ? List.of()
        : resource.retryTokens().stream()
            .<Step.OnObject>map(
                token ->
                    new Step.PatchMetadata(
                        resource.names().self(),
                        new MetadataPatch.RemoveAnnotation(token.annotation(), token.value()),
                        new WritePrecondition(resource.uid(), resource.version())))
            .toList();
  }
}
