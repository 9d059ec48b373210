package io.acko.domain.breaker;

import io.acko.domain.api.PublicApi;
import io.acko.domain.failure.Failure;
import io.acko.domain.json.JsonDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Decides from earlier failures whether a reconcile may apply the spec.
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
   * Decides whether a reconcile may run. A force annotation or a changed input resets the breaker.
   */
  public CircuitBreakerDecision permit(
      ReconcileInputHash current,
      Optional<ForceRetryAnnotation> force,
      Instant at,
      CircuitBreakerConfig config) {
    if (force.isPresent()) {
      return reset(current, BreakerCloseCause.FORCED);
    }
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
   * changes the input of all clusters at once, so each gets a delay derived from its input.
   *
   * @param former the current input with the operator version that wrote the status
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

  /** Records a successful reconcile. */
  public CircuitBreakerTransition succeeded() {
    return state.succeeded(this);
  }

  /** Records a failed reconcile. */
  public CircuitBreakerTransition failed(Failure failure, Instant at, CircuitBreakerConfig config) {
    return state.failed(this, failure, at, config);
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
