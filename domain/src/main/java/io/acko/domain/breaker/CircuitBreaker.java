package io.acko.domain.breaker;

import io.acko.domain.api.PublicApi;
import io.acko.domain.failure.Failure;
import io.acko.domain.json.JsonDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Stops the attempts to apply a spec that keeps failing. Each cluster has one breaker.
 *
 * <p>A breaker is in one of three states:
 *
 * <ul>
 *   <li><b>Closed</b> ({@link BreakerClosedState}) is the normal state, in which attempts run.
 *       After a transient failure, such as a timeout, the next attempt waits for a backoff that
 *       doubles with each failure.
 *   <li><b>Open</b> ({@link BreakerOpenState}) denies attempts. One permanent failure opens the
 *       breaker, because a retry with the same spec cannot succeed. Transient failures open it when
 *       {@link CircuitBreakerConfig#threshold} of them occur in a row.
 *   <li><b>Half-open</b> ({@link BreakerHalfOpenState}) follows when the breaker has been open for
 *       a while. It allows an attempt, the <i>trial</i>, to find out whether the cause is gone.
 * </ul>
 *
 * <pre>{@code
 *            one permanent failure, or
 *            too many transient ones           a trial is due
 * +--------+ -----------------------> +------+ ---------------> +-----------+
 * | closed |                          | open |                  | half-open |
 * +--------+ <----------------------- +------+ <--------------- +-----------+
 *     ^      new input, forced retry           the trial fails        |
 *     +---------------------------------------------------------------+
 *               the trial succeeds, new input, forced retry
 * }</pre>
 *
 * <p>The <i>input</i> ({@link ReconcileInputHash}) identifies what is attempted, mainly the
 * generation of the spec. Failures count only against the input that failed, so a corrected spec is
 * attempted at once.
 *
 * <p>A breaker is immutable and reads no clock. Each method returns the next breaker, which the
 * caller must keep. One attempt looks like this:
 *
 * <pre>{@code
 * var decision = breaker.permit(input, Optional.empty(), now, config);
 * breaker = decision.breaker();
 * if (!(decision instanceof CircuitBreakerDecision.Deny)) {
 *   Optional<Failure> failure = attempt();
 *   breaker = failure.isPresent()
 *       ? breaker.failed(input, failure.get(), now, config).next()
 *       : breaker.succeeded().next();
 * }
 * }</pre>
 *
 * <p>The methods may be called in any order. A result is recorded whether or not {@link #permit}
 * came first. If the breaker is open at that time, the result counts as the result of a trial.
 *
 * @param state closed, open or half-open
 * @param input the input that failed; {@link ReconcileInputHash#NONE} without failures
 * @param openCount how often the breaker has opened; used to deduplicate its events
 */
@PublicApi(only = {"NEW", "permit", "succeeded", "failed", "state", "opening"})
public record CircuitBreaker(CircuitBreakerState state, ReconcileInputHash input, int openCount) {

  /** The breaker of a cluster that has never been reconciled. */
  public static final CircuitBreaker NEW =
      new CircuitBreaker(BreakerClosedState.CLEAN, ReconcileInputHash.NONE, 0);

  /** After an operator upgrade, the open breakers are reset over this period. */
  public static final Duration UPGRADE_JITTER = Duration.ofMinutes(1);

  /**
   * Decides whether an attempt may run now. An attempt is denied while the breaker is open, and
   * also during the backoff of a closed breaker.
   *
   * @param current the input to attempt. If another input has failed, those failures are forgotten
   * @param force the user's request for a retry, which closes the breaker and forgets its failures.
   *     Pass each request only once
   * @param at the current time
   * @return the decision, with the breaker to use from now on
   */
  public CircuitBreakerDecision permit(
      ReconcileInputHash current,
      Optional<ForceRetryAnnotation> force,
      Instant at,
      CircuitBreakerConfig config) {
    if (force.isPresent()) {
      return reset(current, BreakerCloseCause.FORCED);
    }
    // After an operator upgrade, afterUpgrade() has scheduled the reset for nextTrial. Wait until
    // then, unless that time is further away than UPGRADE_JITTER.
    if (state instanceof BreakerOpenState open
        && current.scheduled().equals(input)
        && at.isBefore(open.nextTrial())
        && !at.plus(UPGRADE_JITTER).isBefore(open.nextTrial())) {
      return new CircuitBreakerDecision.Deny(CircuitBreakerTransition.to(this), open.nextTrial());
    }
    if (!current.equals(input)) {
      return reset(current, BreakerCloseCause.INPUT_CHANGED);
    }
    return state.permit(this, at, config);
  }

  /**
   * Schedules the reset of an open breaker if only the operator version has changed. An upgrade
   * changes the input of all clusters at once, so all open breakers would close together. To spread
   * the attempts, each cluster gets its own delay, which is derived from its input.
   *
   * @param former the current input, but computed with the operator version that wrote the status
   */
  public CircuitBreaker afterUpgrade(
      ReconcileInputHash former, ReconcileInputHash current, Instant at) {
    boolean upgraded =
        !former.equals(current) && (input.equals(former) || input.equals(former.scheduled()));
    if (!(state instanceof BreakerOpenState open) || !upgraded) {
      return this;
    }
    long draw = Long.parseLong(JsonDigest.of(current.text()).substring(0, 8), 16);
    Instant reset = at.truncatedTo(ChronoUnit.MILLIS).plusMillis(draw % UPGRADE_JITTER.toMillis());
    return new CircuitBreaker(open.withTrial(reset), current.scheduled(), openCount);
  }

  /** Records a successful attempt, which closes the breaker and forgets its failures. */
  public CircuitBreakerTransition succeeded() {
    return state.succeeded(this);
  }

  /**
   * Records a failed attempt, which starts a backoff or opens the breaker.
   *
   * @param attempted the input that failed. If another input has failed before, those failures are
   *     forgotten first, as in {@link #permit}
   * @param at the time of the failure, from which the backoff or the delay of the trial is counted
   */
  public CircuitBreakerTransition failed(
      ReconcileInputHash attempted, Failure failure, Instant at, CircuitBreakerConfig config) {
    if (attempted.equals(input)) {
      return state.failed(this, failure, at, config);
    }
    CircuitBreakerTransition reset = reset(attempted, BreakerCloseCause.INPUT_CHANGED).transition();
    return reset.followedBy(reset.next().failed(attempted, failure, at, config));
  }

  /** Returns whether the breaker is closed and has no recorded failures. */
  public boolean isClean() {
    return state.equals(BreakerClosedState.CLEAN);
  }

  /** Increments without overflow, because a user can write any count into the status. */
  static int next(int count) {
    return count == Integer.MAX_VALUE ? count : count + 1;
  }

  CircuitBreaker withState(CircuitBreakerState next) {
    return new CircuitBreaker(next, input, openCount);
  }

  private CircuitBreakerDecision reset(ReconcileInputHash current, BreakerCloseCause cause) {
    CircuitBreaker fresh = new CircuitBreaker(BreakerClosedState.CLEAN, current, openCount);
    return switch (state) {
      case BreakerClosedState _ ->
          new CircuitBreakerDecision.Proceed(CircuitBreakerTransition.to(fresh));
      case BreakerOpenState _, BreakerHalfOpenState _ ->
          new CircuitBreakerDecision.Proceed(
              CircuitBreakerTransition.to(fresh, new CircuitBreakerEvent.Reset(cause, openCount)));
    };
  }

  /** Returns why the breaker is open, also during a trial; empty while it is closed. */
  public Optional<BreakerOpenState> opening() {
    return switch (state) {
      case BreakerOpenState open -> Optional.of(open);
      case BreakerHalfOpenState(BreakerOpenState open) -> Optional.of(open);
      case BreakerClosedState _ -> Optional.empty();
    };
  }

  /** Returns the message of the last failure; empty after a success. */
  public String message() {
    return state instanceof BreakerClosedState closed
        ? closed.message()
        : opening().orElseThrow().message();
  }
}
