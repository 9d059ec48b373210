package io.acko.domain.reconciliation;

import io.acko.domain.breaker.Breaker;
import io.acko.domain.breaker.BreakerEvent;
import io.acko.domain.breaker.BreakerPolicy;
import io.acko.domain.breaker.HalfOpen;
import io.acko.domain.breaker.Open;
import io.acko.domain.breaker.Transition;
import io.acko.domain.cluster.ObjectKind;
import io.acko.domain.decision.Amendment;
import io.acko.domain.decision.Awaited;
import io.acko.domain.decision.Course;
import io.acko.domain.decision.Decision;
import io.acko.domain.decision.Notice;
import io.acko.domain.decision.Precondition;
import io.acko.domain.decision.Requeue;
import io.acko.domain.decision.Settlement;
import io.acko.domain.decision.Step;
import io.acko.domain.decision.StepOutcome;
import io.acko.domain.disruption.Delays;
import io.acko.domain.failure.Failure;
import io.acko.domain.ledger.Ledger;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.reporting.NoticePolicy;
import io.acko.domain.reporting.PassResult;
import io.acko.domain.reporting.StatusPolicy;
import io.acko.domain.status.ClusterStatus;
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
final class Settling {
  private final StatusPolicy statusPolicy;
  private final BreakerPolicy operatorPolicy;
  private final Delays delays;

  Settling(String operatorVersion, BreakerPolicy operatorPolicy, Delays delays) {
    this.delays = delays;
    this.statusPolicy = new StatusPolicy(operatorVersion);
    this.operatorPolicy = operatorPolicy;
  }

  Settlement settle(Decision decision, List<StepOutcome> outcomes, Instant time) {
    Instant now = time.truncatedTo(ChronoUnit.MILLIS);
    ClusterResource resource = decision.observed().resource();
    Transition transition = transition(decision, outcomes, now);
    List<Notice> events = events(decision, outcomes, transition);
    if (decision.course() instanceof Course.Deleting(List<Awaited> awaited)) {
      Optional<ClusterStatus> told = StatusPolicy.leaving(resource.status(), awaited, now);
      return new Settlement(events, told, List.of(), NextPass.ofDeletion(outcomes, now));
    }
    PassResult result = result(decision, outcomes, transition, now);
    ClusterStatus status = statusPolicy.compose(result);
    events.addAll(NoticePolicy.of(resource, status));
    Requeue requeue =
        NextPass.of(decision, outcomes, transition.next(), status, now, delays)
            .or(new Requeue(StatusPolicy.overdueAt(status).filter(now::isBefore)));
    Duration patience = StatusPolicy.patience(resource.status(), status, result);
    boolean later = !status.equals(resource.status()) && patience.isPositive();
    return new Settlement(
        events,
        later ? Optional.empty() : Optional.of(status),
        handledForce(decision),
        later ? requeue.or(Requeue.at(now.plus(patience))) : requeue);
  }

  private static PassResult result(
      Decision decision, List<StepOutcome> outcomes, Transition transition, Instant now) {
    return new PassResult(
        told(decision, transition),
        waiting(decision.course(), outcomes),
        changes(decision, outcomes),
        transition.next(),
        ledger(decision, outcomes),
        decision.warnings(),
        now);
  }

  /** Servers that were told nothing have refused nothing, however often the API server fails. */
  private static Ledger ledger(Decision decision, List<StepOutcome> outcomes) {
    if (decision.plan().succeeded(outcomes)) {
      return decision.accomplished();
    }
    return Outcomes.endedBeforeItsOrders(decision, outcomes)
        ? decision
            .ledger()
            .withDynamicConfig(decision.observed().resource().status().ledger().dynamicConfig())
        : decision.ledger();
  }

  /**
   * What the status may tell of. Servers are not asked while the breaker is open, so what they said
   * just before is left out at once: else the first pass after it would write a second time.
   */
  private static ObservedCluster told(Decision decision, Transition transition) {
    return transition.next().state() instanceof Open
        ? decision.observed().withNodes(Collections.emptySortedMap())
        : decision.observed();
  }

  /**
   * Whether anything was brought nearer to the wish, or is still to be after a lost race; whom
   * others may evict is none of it, nor is who may be called ready.
   */
  private static boolean changes(Decision decision, List<StepOutcome> outcomes) {
    List<Step> steps = decision.plan().inRunOrder(outcomes);
    // Then a budget has its pass for itself, and other writes may be left for the next.
    boolean announced = decision.ledger().disruption().current().isPresent();
    boolean lost = Outcomes.isSuperseded(outcomes);
    return IntStream.range(0, steps.size())
        .filter(i -> i >= outcomes.size() ? lost : isChange(outcomes.get(i)))
        .mapToObj(steps::get)
        .filter(step -> !(step instanceof Step.Vouch))
        .anyMatch(step -> announced || step.target().kind() != ObjectKind.POD_DISRUPTION_BUDGET);
  }

  private static boolean isChange(StepOutcome outcome) {
    return outcome instanceof StepOutcome.Done || outcome instanceof StepOutcome.Superseded;
  }

  /** What a protector put off is awaited like everything else. */
  private static Course waiting(Course course, List<StepOutcome> outcomes) {
    List<Awaited> postponed =
        outcomes.stream()
            .filter(StepOutcome.Postponed.class::isInstance)
            .map(StepOutcome.Postponed.class::cast)
            .map(one -> new Awaited("Postponed", one.why(), Optional.of(one.pause())))
            .toList();
    return course instanceof Course.Pursued(List<Awaited> awaited)
        ? new Course.Pursued(Stream.concat(awaited.stream(), postponed.stream()).toList())
        : course;
  }

  private Transition transition(Decision decision, List<StepOutcome> outcomes, Instant now) {
    Breaker breaker = decision.breaker();
    BreakerPolicy policy = Reconciliation.policy(decision.observed().resource(), operatorPolicy);
    return switch (decision.course()) {
      case Course.Deleting _, Course.Paused _, Course.Refused _ -> unchanged(breaker);
      case Course.Rejected(Failure failure) -> breaker.failed(failure, now, policy);
      case Course.Pursued(List<Awaited> awaited) -> {
        Optional<Failure> failure = Outcomes.failure(outcomes);
        if (failure.isPresent()) {
          yield breaker.failed(failure.get(), now, policy);
        }
        // A trial that is held came through all it may do: only what waits for more is left, and to
        // go on calling that a trial would say for as long as the wait that nothing is tried.
        boolean through =
            (awaited.isEmpty() && decision.plan().succeeded(outcomes))
                || breaker.state() instanceof HalfOpen;
        yield through && !Outcomes.isSuperseded(outcomes)
            ? breaker.succeeded()
            : unchanged(breaker);
      }
    };
  }

  private static Transition unchanged(Breaker breaker) {
    return new Transition(breaker, List.of());
  }

  private static List<Notice> events(
      Decision decision, List<StepOutcome> outcomes, Transition transition) {
    List<Notice> notices = new ArrayList<>();
    ClusterResource resource = decision.observed().resource();
    String input = decision.breaker().input().text();
    for (BreakerEvent event : decision.events()) {
      notices.add(NoticePolicy.of(event, resource, input));
    }
    for (int i = 0; i < outcomes.size(); i++) {
      if (outcomes.get(i) instanceof StepOutcome.Done(var version)) {
        NoticePolicy.of(decision.plan().inRunOrder(outcomes).get(i), version, decision.observed())
            .ifPresent(notices::add);
      }
    }
    for (BreakerEvent event : transition.events()) {
      notices.add(NoticePolicy.of(event, resource, input));
    }
    return notices;
  }

  /**
   * A force is taken away only after its result is recorded: a crash before that keeps the wish.
   */
  private static List<Step.OnObject> handledForce(Decision decision) {
    ClusterResource resource = decision.observed().resource();
    return decision.course() instanceof Course.Paused
        ? List.of()
        : resource.retryTokens().stream()
            .<Step.OnObject>map(
                token ->
                    new Step.Amend(
                        resource.names().self(),
                        new Amendment.RemoveAnnotation(token.annotation(), token.value()),
                        new Precondition(resource.uid(), resource.version())))
            .toList();
  }
}
