package io.acko.domain.breaker;

import io.acko.domain.api.PublicApi;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import java.time.Instant;

/** A circuit breaker transition that is reported once as a Kubernetes Event. */
@PublicApi
public sealed interface CircuitBreakerEvent {

  /** The first transient failure with this reason since the last success. */
  record Failed(Failure failure, int failures, Instant nextAttempt)
      implements CircuitBreakerEvent {}

  /** The breaker opened, so retries are suspended. */
  record Opened(
      BreakerOpenCause cause,
      FailureReason reason,
      String message,
      Instant nextTrial,
      int openCount)
      implements CircuitBreakerEvent {}

  /** The first trial reconcile since the opening has started. */
  record HalfOpened(BreakerOpenCause cause, int openCount) implements CircuitBreakerEvent {}

  /** The breaker closed, so automatic retries resume. */
  record Reset(BreakerCloseCause cause, int openCount) implements CircuitBreakerEvent {}

  /** A reconcile succeeded after failures that had not opened the breaker. */
  record Recovered(int failures) implements CircuitBreakerEvent {}
}
