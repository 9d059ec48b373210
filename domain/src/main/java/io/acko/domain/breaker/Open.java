package io.acko.domain.breaker;

import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import java.time.Duration;
import java.time.Instant;

/**
 * Automatic retries have stopped until the trial, a change of the input, or a force.
 *
 * @param cause why it opened
 * @param reason the reason of the last failure
 * @param message the message of the last failure
 * @param since when it opened first; failed trials keep it
 * @param nextTrial when one trial is allowed
 * @param failures failures in a row
 * @param failedTrials trials that failed since it opened; each lengthens the wait
 */
public record Open(
    OpenCause cause,
    FailureReason reason,
    String message,
    Instant since,
    Instant nextTrial,
    int failures,
    int failedTrials)
    implements CircuitBreakerState {

  static CircuitBreakerTransition opened(
      CircuitBreaker breaker,
      OpenCause cause,
      Failure failure,
      Instant at,
      CircuitBreakerConfig policy,
      int failures) {
    return enter(
        breaker,
        new Open(cause, failure.reason(), failure.message(), at, at, failures, 0),
        at,
        policy);
  }

  /** Open again after a failed trial, with a longer wait. */
  CircuitBreakerTransition trialFailed(
      CircuitBreaker breaker, Failure failure, Instant at, CircuitBreakerConfig policy) {
    return enter(
        breaker,
        new Open(
            OpenCause.of(failure),
            failure.reason(),
            failure.message(),
            since,
            at,
            CircuitBreaker.next(failures),
            CircuitBreaker.next(failedTrials)),
        at,
        policy);
  }

  private static CircuitBreakerTransition enter(
      CircuitBreaker breaker, Open open, Instant at, CircuitBreakerConfig policy) {
    Duration wait = policy.trialWait(open.failedTrials);
    Open waiting = open.withTrial(at.plus(wait));
    int openings = CircuitBreaker.next(breaker.openings());
    return CircuitBreakerTransition.to(
        new CircuitBreaker(waiting, breaker.input(), openings),
        new CircuitBreakerEvent.Opened(
            waiting.cause, waiting.reason, waiting.message, waiting.nextTrial, openings));
  }

  private Open withTrial(Instant trial) {
    return new Open(cause, reason, message, since, trial, failures, failedTrials);
  }

  @Override
  public ReconcilePermit permit(CircuitBreaker breaker, Instant at, CircuitBreakerConfig policy) {
    // A trial further away than the longest wait comes from a clock that was wrong when it was
    // written, or from a policy that was shortened: waiting it out could mean waiting for ever.
    boolean due = !at.isBefore(nextTrial) || at.plus(policy.maxOpenDuration()).isBefore(nextTrial);
    return due
        ? new ReconcilePermit.Trial(
            CircuitBreakerTransition.to(
                breaker.in(new HalfOpen(this)),
                new CircuitBreakerEvent.HalfOpened(cause, breaker.openings())))
        : new ReconcilePermit.Deny(CircuitBreakerTransition.to(breaker), nextTrial);
  }

  /** A pass that ran although this was open can only have been a trial. */
  @Override
  public CircuitBreakerTransition succeeded(CircuitBreaker breaker) {
    return new HalfOpen(this).succeeded(breaker);
  }

  @Override
  public CircuitBreakerTransition failed(
      CircuitBreaker breaker, Failure failure, Instant at, CircuitBreakerConfig policy) {
    return trialFailed(breaker, failure, at, policy);
  }
}
