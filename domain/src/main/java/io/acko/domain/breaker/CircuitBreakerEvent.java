package io.acko.domain.breaker;

import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import java.time.Instant;

/** What a breaker has to tell; each is told once, at a transition. */
public sealed interface CircuitBreakerEvent {

  /** A transient failure whose reason was not told since the last success. */
  record Failed(Failure failure, int failures, Instant nextAttempt)
      implements CircuitBreakerEvent {}

  /** Automatic retries stopped. */
  record Opened(
      OpenCause cause, FailureReason reason, String message, Instant nextTrial, int openings)
      implements CircuitBreakerEvent {}

  /** The one trial of an open breaker begins. */
  record HalfOpened(OpenCause cause, int openings) implements CircuitBreakerEvent {}

  /** Retries go on. */
  record Reset(CloseCause cause, int openings) implements CircuitBreakerEvent {}

  /** A pass succeeded after failures that had not opened the breaker. */
  record Recovered(int failures) implements CircuitBreakerEvent {}
}
