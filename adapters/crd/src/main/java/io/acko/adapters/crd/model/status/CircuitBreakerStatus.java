package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.adapters.crd.model.spec.SchemaEnums;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerHalfOpenState;
import io.acko.domain.breaker.BreakerOpenCause;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerState;
import io.acko.domain.breaker.ReconcileInputHash;
import io.acko.domain.failure.FailureReason;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Min;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The state of the circuit breaker, stored so that it survives an operator restart. */
record CircuitBreakerStatus(
    @JsonPropertyDescription(
            "Closed: failed reconciles are retried. Open: retries are suspended. HalfOpen:"
                + " a trial reconcile is running.")
        @SchemaFrom(type = SchemaEnums.BreakerState.class)
        String state,
    @JsonPropertyDescription("Why the circuit breaker is open: the kind of the last failure.")
        @SchemaFrom(type = SchemaEnums.BreakerCause.class)
        String cause,
    @JsonPropertyDescription("Machine-readable reason of the failure.") String reason,
    @JsonPropertyDescription("Description of the failure and how to fix it.") String message,
    @JsonPropertyDescription("Time at which the circuit breaker opened.")
        Optional<Instant> lastTransitionTime,
    @JsonPropertyDescription("Time of the next trial reconcile while the circuit breaker is open.")
        Optional<Instant> nextTrialTime,
    @JsonPropertyDescription("Time of the next retry while the circuit breaker is closed.")
        Optional<Instant> nextRetryTime,
    @JsonPropertyDescription("Number of consecutive failed reconciles.") @Min(0)
        int consecutiveFailures,
    @JsonPropertyDescription(
            "Number of failed trials since the circuit breaker opened. After a permanent failure,"
                + " each one lengthens the wait.")
        @SchemaFrom(type = Integer.class)
        @Min(0)
        Optional<Integer> failedTrials,
    @JsonPropertyDescription("Total number of times that the circuit breaker has opened.") @Min(0)
        int openCount,
    @JsonPropertyDescription(
            "Failure reasons already reported as events since the last success. Prevents "
                + "duplicate events.")
        List<String> reportedReasons,
    @JsonPropertyDescription(
            "Hash of the reconcile input. The circuit breaker closes when the input changes.")
        String inputHash) {

  private static final String OPEN = "Open";
  private static final String HALF_OPEN = "HalfOpen";

  static CircuitBreakerStatus of(CircuitBreaker breaker) {
    return switch (breaker.state()) {
      case BreakerClosedState closed -> closed(closed, breaker);
      case BreakerOpenState open -> opened(OPEN, open, breaker);
      case BreakerHalfOpenState(BreakerOpenState open) -> opened(HALF_OPEN, open, breaker);
    };
  }

  private static CircuitBreakerStatus closed(BreakerClosedState closed, CircuitBreaker breaker) {
    return new CircuitBreakerStatus(
        "Closed",
        /* cause= */ "",
        /* reason= */ "",
        closed.message(),
        /* lastTransitionTime= */ Optional.empty(),
        /* nextTrialTime= */ Optional.empty(),
        closed.nextAttempt(),
        closed.failures(),
        /* failedTrials= */ Optional.empty(),
        breaker.openCount(),
        closed.reportedReasons().stream().map(FailureReason::text).toList(),
        breaker.input().text());
  }

  private static CircuitBreakerStatus opened(
      String state, BreakerOpenState open, CircuitBreaker breaker) {
    return new CircuitBreakerStatus(
        state,
        open.cause().text(),
        open.reason().text(),
        open.message(),
        Optional.of(open.since()),
        Optional.of(open.nextTrial()),
        /* nextRetryTime= */ Optional.empty(),
        open.failures(),
        Optional.of(open.failedTrials()),
        breaker.openCount(),
        /* reportedReasons= */ List.of(),
        breaker.input().text());
  }

  CircuitBreaker toDomain() {
    CircuitBreakerState current =
        switch (state) {
          case OPEN -> toOpen();
          case HALF_OPEN -> new BreakerHalfOpenState(toOpen());
          default ->
              BreakerClosedState.after(
                  consecutiveFailures,
                  nextRetryTime,
                  reportedReasons.stream().map(FailureReason::of).collect(Collectors.toSet()),
                  message);
        };
    return new CircuitBreaker(current, new ReconcileInputHash(inputHash), openCount);
  }

  /**
   * Returns the open state. If the time of the next trial is unreadable, the trial is due at once,
   * so that the breaker cannot stay open forever.
   */
  private BreakerOpenState toOpen() {
    return new BreakerOpenState(
        cause.equals(BreakerOpenCause.PERMANENT_ERROR.text())
            ? BreakerOpenCause.PERMANENT_ERROR
            : BreakerOpenCause.CONSECUTIVE_FAILURES,
        FailureReason.of(reason),
        message,
        lastTransitionTime.orElse(Instant.EPOCH),
        nextTrialTime.orElse(Instant.EPOCH),
        consecutiveFailures,
        failedTrials.orElse(0));
  }
}
