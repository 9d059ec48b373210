package io.acko.domain.plan;

import io.acko.domain.breaker.Backoff;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The backoff of one write that did not reach its desired state (ADR 0062). It is kept in memory.
 *
 * <p>A successful apply has one too. It is dropped when the next plan no longer needs the write.
 *
 * @param last the last attempt
 * @param attempts the number of consecutive attempts with this kind of outcome
 * @param since when the last attempt ended
 * @param until the earliest time of the next attempt
 */
public record WriteRetry(ReconcilePlan.Attempt last, int attempts, Instant since, Instant until) {
  private static final Backoff MONITORING =
      new Backoff(Duration.ofSeconds(30), Duration.ofMinutes(5));

  /** For an identical write that conflicts or has no effect, as with a stale cache. */
  static final Backoff REPEATED = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

  /** Added to a repeated Retry-After, so that other writes can run in between. */
  private static final Backoff THROTTLED =
      new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(16));

  /** An identical write is repeated without a delay until it has run this many times. */
  private static final int IMMEDIATE_ATTEMPTS = 3;

  /**
   * Returns the backoff after an attempt, if it needs one.
   *
   * @param earlier the retries before this reconcile
   * @param afterFailure returns the time of the retry from the number of consecutive failures
   * @param seed the seed of the jitter
   */
  public static Optional<WriteRetry> after(
      ReconcilePlan.Attempt attempt,
      List<WriteRetry> earlier,
      Function<Integer, Instant> afterFailure,
      String seed,
      Instant now) {
    WriteStep step = attempt.planned().step();
    StepOutcome outcome = attempt.outcome();
    int count =
        earlier.stream()
            .filter(retry -> retry.appliesTo(step))
            .filter(retry -> retry.last.outcome().succeeded() == outcome.succeeded())
            .mapToInt(retry -> retry.attempts + 1)
            .max()
            .orElse(1);
    Instant repeated = now.plus(delay(REPEATED, count + 1 - IMMEDIATE_ATTEMPTS, seed));
    Instant requested = now.plus(outcome.retryAfter().orElse(Duration.ZERO));
    Optional<Instant> until =
        switch (outcome) {
          case StepOutcome.Failed _ when attempt.planned().role() == PlannedStep.Role.MONITORING ->
              Optional.of(requested.plus(delay(MONITORING, count, seed)));
          case StepOutcome.Failed _ when outcome.retryAfter().isPresent() ->
              Optional.of(requested.plus(delay(THROTTLED, count - 1, seed)));
          case StepOutcome.Failed(Failure failure) ->
              failure.kind() == FailureKind.TRANSIENT
                  ? Optional.of(afterFailure.apply(count))
                  : Optional.empty();
          case StepOutcome.Conflict _ -> Optional.of(repeated);
          case StepOutcome.Done _, StepOutcome.Unchanged _ ->
              step instanceof WriteStep.Apply ? Optional.of(repeated) : Optional.empty();
          case StepOutcome.Deferred _ -> Optional.empty();
        };
    return until.map(time -> new WriteRetry(attempt, count, now, time));
  }

  private static Duration delay(Backoff backoff, int count, String seed) {
    return count < 1 ? Duration.ZERO : backoff.jittered(count, seed);
  }

  /**
   * Returns whether the step is a retry of this write. A failure is likely to recur for the same
   * object, whereas a conflict ends as soon as the step is planned from a newer observation.
   */
  public boolean appliesTo(WriteStep step) {
    WriteStep before = last.planned().step();
    if (last.outcome().succeeded()
        && before instanceof WriteStep.Apply applied
        && step instanceof WriteStep.Apply again) {
      // Each write of a StatefulSet has a new version, even if admission undoes it.
      return applied.expected().equals(again.expected())
          && StatefulSetMutations.isSameManifest(applied.manifest(), again.manifest());
    }
    return last.outcome() instanceof StepOutcome.Failed
        ? before.target().equals(step.target()) && before.getClass() == step.getClass()
        : before.equals(step);
  }

  /**
   * Returns whether the write must wait. A clock that was set back ends the wait.
   *
   * @param role the role that the write has now. A missing Service, for example, is protective only
   *     while a pod needs it to start.
   */
  public boolean isWaiting(PlannedStep.Role role, Instant now) {
    return !now.isBefore(since)
        && now.isBefore(until)
        && !(role == PlannedStep.Role.PROTECTIVE && isCounted());
  }

  /** Returns whether all writes that apply the spec must wait for a {@code Retry-After}. */
  public boolean isThrottling(Instant now) {
    return !isMonitoring() && !now.isBefore(since) && now.isBefore(retryAfterDeadline());
  }

  /** Returns when the {@code Retry-After} ends, or the time of the attempt if there was none. */
  public Instant retryAfterDeadline() {
    return since.plus(last.outcome().retryAfter().orElse(Duration.ZERO));
  }

  /** Returns whether the last attempt was a failure for the circuit breaker. */
  public boolean isCounted() {
    return !last.planned().isOptional() && last.outcome().countedFailure().isPresent();
  }

  public boolean isMonitoring() {
    return last.planned().role() == PlannedStep.Role.MONITORING;
  }

  /** Returns why the write is retried, unless it is too early to call that a problem. */
  Optional<WaitReason> problem() {
    String target = last.planned().step().target().toString();
    return switch (last.outcome()) {
      case StepOutcome.Failed(Failure failure) ->
          reason(failure.reason().text(), target + " cannot be written: " + failure.message());
      case StepOutcome _ when attempts < IMMEDIATE_ATTEMPTS -> Optional.empty();
      case StepOutcome.Conflict(String message) ->
          reason("WriteConflict", target + " cannot be written: " + message);
      case StepOutcome.Done _, StepOutcome.Unchanged _, StepOutcome.Deferred _ ->
          reason(
              "WriteIneffective",
              target
                  + " differs from the desired state after it was written. A mutating webhook or"
                  + " another controller may be changing it");
    };
  }

  private static Optional<WaitReason> reason(String reason, String message) {
    return Optional.of(new WaitReason(reason, message, Optional.empty()));
  }
}
