package io.acko.adapters.observability.summary;

import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerEvent;
import io.acko.domain.breaker.CircuitBreakerState;
import io.acko.domain.breaker.CloseCause;
import io.acko.domain.breaker.Closed;
import io.acko.domain.breaker.HalfOpen;
import io.acko.domain.breaker.Open;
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
  public record Leg(String from, String to, String cause) {}

  /** Returns the circuit breaker after the reconcile. */
  public static CircuitBreaker end(ReconcileReport report) {
    return report
        .settlement()
        .flatMap(ReconcileResult::status)
        .map(ClusterStatus::breaker)
        .or(() -> report.decision().map(ReconcileDecision::breaker))
        .orElse(CircuitBreaker.NEW);
  }

  /** Returns the transitions; none if the status write failed, because the retry repeats them. */
  public static List<Leg> legs(ReconcileReport report) {
    boolean notStored =
        report.published().filter(StepOutcome.Failed.class::isInstance).isPresent()
            || report.published().filter(StepOutcome.Conflict.class::isInstance).isPresent();
    List<Leg> legs = new ArrayList<>();
    if (!notStored) {
      report.decision().ifPresent(decision -> collect(decision, end(report).state(), legs));
    }
    return legs;
  }

  private static void collect(ReconcileDecision decision, CircuitBreakerState end, List<Leg> legs) {
    CircuitBreakerState begin = decision.observed().resource().status().breaker().state();
    CircuitBreakerState permitted = decision.breaker().state();
    if (!name(begin).equals(name(permitted))) {
      legs.add(new Leg(name(begin), name(permitted), permitCause(decision)));
    }
    if (!name(permitted).equals(name(end))) {
      legs.add(new Leg(name(permitted), name(end), endCause(end)));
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
      case Closed _ -> CloseCause.TRIAL_SUCCEEDED.text();
      case Open open -> open.cause().text();
      case HalfOpen _ -> "TrialDue";
    };
  }

  public static String name(CircuitBreakerState state) {
    return switch (state) {
      case Closed _ -> "closed";
      case HalfOpen _ -> "half-open";
      case Open _ -> "open";
    };
  }

  /** Returns the value of {@code acko_circuit_breaker_state}. */
  public static int number(CircuitBreakerState state) {
    return switch (state) {
      case Closed _ -> 0;
      case HalfOpen _ -> 1;
      case Open _ -> 2;
    };
  }
}
