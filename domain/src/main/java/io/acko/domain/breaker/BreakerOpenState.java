package io.acko.domain.breaker;

import io.acko.domain.api.PublicApi;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import java.time.Duration;
import java.time.Instant;

/**
 * The state in which retries are suspended until the next trial, an input change or a forced retry.
 *
 * @param cause why the breaker opened
 * @param reason the reason of the last failure
 * @param message the message of the last failure
 * @param since when the breaker opened; failed trials do not change it
 * @param nextTrial when the next trial reconcile may run
 * @param failures the number of consecutive failures
 * @param failedTrials the number of failed trials since opening; each doubles the delay
 */
@PublicApi(only = {"cause", "reason", "message", "since", "nextTrial", "failures"})
public record BreakerOpenState(
    BreakerOpenCause cause,
    FailureReason reason,
    String message,
    Instant since,
    Instant nextTrial,
    int failures,
    int failedTrials)
    implements CircuitBreakerState {

  static CircuitBreakerTransition opened(
      CircuitBreaker breaker,
      BreakerOpenCause cause,
      Failure failure,
      Instant at,
      CircuitBreakerConfig config,
      int failures) {
    return enter(
        breaker,
        new BreakerOpenState(cause, failure.reason(), failure.message(), at, at, failures, 0),
        at,
        config);
  }

  /** Reopens the breaker after a failed trial, with a longer delay. */
  CircuitBreakerTransition trialFailed(
      CircuitBreaker breaker, Failure failure, Instant at, CircuitBreakerConfig config) {
    return enter(
        breaker,
        new BreakerOpenState(
            BreakerOpenCause.of(failure),
            failure.reason(),
            failure.message(),
            since,
            at,
            CircuitBreaker.next(failures),
            CircuitBreaker.next(failedTrials)),
        at,
        config);
  }

  private static CircuitBreakerTransition enter(
      CircuitBreaker breaker, BreakerOpenState open, Instant at, CircuitBreakerConfig config) {
    Duration wait = config.trialDelay(open.failedTrials);
    BreakerOpenState waiting = open.withTrial(at.plus(wait));
    int openings = CircuitBreaker.next(breaker.openCount());
    return CircuitBreakerTransition.to(
        new CircuitBreaker(waiting, breaker.input(), openings),
        new CircuitBreakerEvent.Opened(
            waiting.cause, waiting.reason, waiting.message, waiting.nextTrial, openings));
  }

  BreakerOpenState withTrial(Instant trial) {
    return new BreakerOpenState(cause, reason, message, since, trial, failures, failedTrials);
  }

  @Override
  public CircuitBreakerDecision permit(
      CircuitBreaker breaker, Instant at, CircuitBreakerConfig config) {
    // A trial time beyond the maximum delay comes from a wrong clock or from a setting that has
    // since been shortened. Waiting for it could take indefinitely.
    boolean due = !at.isBefore(nextTrial) || at.plus(config.maxOpenDuration()).isBefore(nextTrial);
    return due
        ? trial(breaker)
        : new CircuitBreakerDecision.Deny(CircuitBreakerTransition.to(breaker), nextTrial);
  }

  /** Starts a trial, whether or not it is due. */
  public CircuitBreakerDecision trial(CircuitBreaker breaker) {
    return new CircuitBreakerDecision.Trial(
        CircuitBreakerTransition.to(
            breaker.withState(new BreakerHalfOpenState(this)),
            new CircuitBreakerEvent.HalfOpened(cause, breaker.openCount())));
  }

  /** A reconcile that ran while the breaker was open counts as a trial. */
  @Override
  public CircuitBreakerTransition succeeded(CircuitBreaker breaker) {
    return new BreakerHalfOpenState(this).succeeded(breaker);
  }

  @Override
  public CircuitBreakerTransition failed(
      CircuitBreaker breaker, Failure failure, Instant at, CircuitBreakerConfig config) {
    return trialFailed(breaker, failure, at, config);
  }
}
