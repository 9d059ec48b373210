package io.acko.domain.breaker;

import io.acko.domain.api.PublicApi;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import java.time.Instant;

/**
 * The state in which the operator does not try to apply the spec, after a permanent failure or too
 * many transient ones. It lasts until a trial reconcile is due, the input (mainly the spec)
 * changes, or the user forces a retry.
 *
 * @param cause the kind of the last failure, which decides the delay of the trial
 * @param reason the reason of the last failure
 * @param message the message of the last failure
 * @param since when the breaker opened; failed trials do not change it
 * @param nextTrial when the next trial reconcile may run
 * @param failures the number of consecutive failures
 * @param failedTrials the number of failed trials since opening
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

  /** Opens the breaker, which is reported as an event. */
  static CircuitBreakerTransition opened(
      CircuitBreaker breaker,
      Failure failure,
      Instant at,
      CircuitBreakerConfig config,
      int failures) {
    BreakerOpenCause cause = BreakerOpenCause.of(failure);
    Instant since = breaker.opening().map(BreakerOpenState::since).orElse(at);
    Instant trial = at.plus(config.trialDelay(cause, 0, breaker.input().text()));
    BreakerOpenState open =
        new BreakerOpenState(cause, failure.reason(), failure.message(), since, trial, failures, 0);
    int openings = CircuitBreaker.next(breaker.openCount());
    return CircuitBreakerTransition.to(
        new CircuitBreaker(open, breaker.input(), openings),
        new CircuitBreakerEvent.Opened(cause, open.reason, open.message, trial, openings));
  }

  /**
   * Records a failed trial and schedules the next trial. The delay depends on the kind of the
   * failure. Normally no event is reported. A permanent failure with a new reason is reported as a
   * new opening, because the user must fix a different problem.
   */
  CircuitBreakerTransition trialFailed(
      CircuitBreaker breaker, Failure failure, Instant at, CircuitBreakerConfig config) {
    BreakerOpenCause found = BreakerOpenCause.of(failure);
    int count = CircuitBreaker.next(failures);
    if (found == BreakerOpenCause.PERMANENT_ERROR && failure.reason() != reason) {
      return opened(breaker, failure, at, config, count);
    }
    int trials = CircuitBreaker.next(failedTrials);
    Instant trial = at.plus(config.trialDelay(found, trials, breaker.input().text()));
    return CircuitBreakerTransition.to(
        breaker.withState(
            new BreakerOpenState(
                found, failure.reason(), failure.message(), since, trial, count, trials)));
  }

  BreakerOpenState withTrial(Instant trial) {
    return new BreakerOpenState(cause, reason, message, since, trial, failures, failedTrials);
  }

  @Override
  public CircuitBreakerDecision permit(
      CircuitBreaker breaker, Instant at, CircuitBreakerConfig config) {
    // A trial time beyond the maximum delay comes from a wrong clock or from a setting that has
    // since been shortened. Waiting for it could take indefinitely.
    Instant latest = at.plus(config.maxTrialDelay(cause));
    boolean due = !at.isBefore(nextTrial) || latest.isBefore(nextTrial);
    return due
        ? trial(breaker)
        : new CircuitBreakerDecision.Deny(CircuitBreakerTransition.to(breaker), nextTrial);
  }

  /** Starts a trial, whether or not it is due. Only the first trial is reported as an event. */
  public CircuitBreakerDecision trial(CircuitBreaker breaker) {
    CircuitBreaker halfOpen = breaker.withState(new BreakerHalfOpenState(this));
    return new CircuitBreakerDecision.Trial(
        failedTrials == 0
            ? CircuitBreakerTransition.to(
                halfOpen, new CircuitBreakerEvent.HalfOpened(cause, breaker.openCount()))
            : CircuitBreakerTransition.to(halfOpen));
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
