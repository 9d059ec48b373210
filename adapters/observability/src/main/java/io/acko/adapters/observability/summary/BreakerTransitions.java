package io.acko.adapters.observability.summary;

import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.domain.breaker.BreakerCloseCause;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerHalfOpenState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerEvent;
import io.acko.domain.breaker.CircuitBreakerState;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.status.ClusterStatus;
import java.util.ArrayList;
import java.util.List;

/** The circuit breaker's state transitions during one reconcile. */
public final class BreakerTransitions {
  private BreakerTransitions() {}

  /** One transition, as metric label values. */
  public record Transition(String from, String to, String cause) {}

  /** Returns the circuit breaker after the reconcile. */
  public static CircuitBreaker breakerAfter(ReconcileReport report) {
    return report
        .result()
        .flatMap(ReconcileResult::status)
        .map(ClusterStatus::breaker)
        .or(() -> report.decision().map(ReconcileDecision::breaker))
        .orElse(CircuitBreaker.NEW);
  }

  /** Returns the transitions; none if the status write failed, because the retry repeats them. */
  public static List<Transition> transitions(ReconcileReport report) {
    boolean notStored =
        report.statusOutcome().filter(StepOutcome.Failed.class::isInstance).isPresent()
            || report.statusOutcome().filter(StepOutcome.Conflict.class::isInstance).isPresent();
    List<Transition> transitions = new ArrayList<>();
    if (!notStored) {
      report
          .decision()
          .ifPresent(decision -> collect(decision, breakerAfter(report).state(), transitions));
    }
    return transitions;
  }

  private static void collect(
      ReconcileDecision decision, CircuitBreakerState end, List<Transition> transitions) {
    CircuitBreakerState begin = decision.observed().status().breaker().state();
    CircuitBreakerState permitted = decision.breaker().state();
    if (!name(begin).equals(name(permitted))) {
      transitions.add(new Transition(name(begin), name(permitted), permitCause(decision)));
    }
    if (!name(permitted).equals(name(end))) {
      transitions.add(new Transition(name(permitted), name(end), endCause(end)));
    }
  }

  private static String permitCause(ReconcileDecision decision) {
    return decision.events().stream()
        .filter(CircuitBreakerEvent.Reset.class::isInstance)
        .map(event -> ((CircuitBreakerEvent.Reset) event).cause().text())
        .findFirst()
        .orElse("TrialDue");
  }

  private static String endCause(CircuitBreakerState end) {
    return switch (end) {
      case BreakerClosedState _ -> BreakerCloseCause.TRIAL_SUCCEEDED.text();
      case BreakerOpenState open -> open.cause().text();
      case BreakerHalfOpenState _ -> "TrialDue";
    };
  }

  public static String name(CircuitBreakerState state) {
    return switch (state) {
      case BreakerClosedState _ -> "closed";
      case BreakerHalfOpenState _ -> "half-open";
      case BreakerOpenState _ -> "open";
    };
  }

  /** Returns the value of {@code acko_circuit_breaker_state}. */
  public static int number(CircuitBreakerState state) {
    return switch (state) {
      case BreakerClosedState _ -> 0;
      case BreakerHalfOpenState _ -> 1;
      case BreakerOpenState _ -> 2;
    };
  }
}
