package io.acko.adapters.observability.summary;

import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.domain.breaker.BreakerCloseCause;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerHalfOpenState;
import io.acko.domain.breaker.BreakerOpenCause;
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
  private static final String CLOSED = "closed";
  private static final String HALF_OPEN = "half-open";
  private static final String OPEN = "open";
  private static final String TRIAL_DUE = "TrialDue";

  private BreakerTransitions() {}

  /** One transition, as metric label values. */
  public record Transition(String from, String to, String cause) {}

  /** Returns every transition that a circuit breaker can make. */
  public static List<Transition> possible() {
    List<Transition> all = new ArrayList<>();
    all.add(new Transition(OPEN, HALF_OPEN, TRIAL_DUE));
    for (BreakerOpenCause cause : BreakerOpenCause.values()) {
      all.add(new Transition(CLOSED, OPEN, cause.text()));
      all.add(new Transition(HALF_OPEN, OPEN, cause.text()));
    }
    for (BreakerCloseCause cause : BreakerCloseCause.values()) {
      all.add(new Transition(OPEN, CLOSED, cause.text()));
      all.add(new Transition(HALF_OPEN, CLOSED, cause.text()));
    }
    return all;
  }

  /** Returns the circuit breaker after the reconcile. */
  public static CircuitBreaker breakerAfter(ReconcileReport report) {
    return report
        .result()
        .flatMap(ReconcileResult::status)
        .map(ClusterStatus::breaker)
        .or(() -> report.decision().map(ReconcileDecision::breaker))
        .orElse(CircuitBreaker.NEW);
  }

  /**
   * Returns the transitions of a reconcile. If the status write failed or conflicted, returns none:
   * the retry repeats the transitions, and they would be counted twice.
   */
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

  /**
   * Adds up to two transitions. The state can change when the breaker decides whether to permit the
   * attempt, and again when the result of the attempt is known.
   */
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
        .orElse(TRIAL_DUE);
  }

  private static String endCause(CircuitBreakerState end) {
    return switch (end) {
      case BreakerClosedState _ -> BreakerCloseCause.TRIAL_SUCCEEDED.text();
      case BreakerOpenState open -> open.cause().text();
      case BreakerHalfOpenState _ -> TRIAL_DUE;
    };
  }

  public static String name(CircuitBreakerState state) {
    return switch (state) {
      case BreakerClosedState _ -> CLOSED;
      case BreakerHalfOpenState _ -> HALF_OPEN;
      case BreakerOpenState _ -> OPEN;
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
