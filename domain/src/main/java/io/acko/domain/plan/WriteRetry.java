package io.acko.domain.plan;

import io.acko.domain.failure.Failure;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One entry of {@link WriteRetries}. It remembers the last attempt of one write, so that the
 * operator does not repeat it in a tight loop. It is kept in memory.
 *
 * <p>A write gets an entry when it fails or conflicts. A successful server-side apply also gets an
 * entry, because a webhook or another controller may undo the write. The entry is dropped when the
 * next plan no longer needs the write.
 *
 * @param last the last attempt
 * @param backoff the backoff of this write. Successful and unsuccessful attempts are counted
 *     separately
 * @param breakerBackoff the time of the next attempt; present only if the circuit breaker has
 *     counted the failure. A write that applies the spec then waits until this time instead of
 *     using {@code backoff}. This time is normally the end of the breaker's backoff. A write that
 *     fails while the breaker is already backing off gets a separate end time
 */
public record WriteRetry(
    ReconcilePlan.Attempt last, Retry backoff, Optional<Instant> breakerBackoff) {
  /** A write that conflicts or has no effect is reported from this attempt on. */
  private static final int REPORTED_ATTEMPTS = 3;

  /**
   * Returns the entry after an attempt, given the entries before it; empty if the write needs no
   * entry.
   */
  public static Optional<WriteRetry> after(
      ReconcilePlan.Attempt attempt, WriteRetries earlier, Instant now) {
    WriteStep step = attempt.planned().step();
    StepOutcome outcome = attempt.outcome();
    if (outcome instanceof StepOutcome.Deferred
        || (outcome.succeeded() && !(step instanceof WriteStep.Apply))) {
      return Optional.empty();
    }
    Retry before =
        earlier.all().stream()
            .filter(retry -> retry.appliesTo(step))
            .filter(retry -> retry.last.outcome().succeeded() == outcome.succeeded())
            .map(WriteRetry::backoff)
            .max(Comparator.comparingInt(Retry::attempts))
            .orElse(Retry.NONE);
    RetrySchedule onFailure =
        attempt.planned().role() == PlannedStep.Role.MONITORING
            ? RetrySchedule.SLOW
            : RetrySchedule.URGENT;
    return Optional.of(
        new WriteRetry(
            attempt,
            before.next(outcome, onFailure, earlier.input().text(), now),
            Optional.empty()));
  }

  /**
   * Returns a copy for a failure that the breaker has counted. {@code end} becomes its {@link
   * #breakerBackoff}.
   */
  public WriteRetry countedUntil(Instant end) {
    return new WriteRetry(last, backoff, Optional.of(end));
  }

  /**
   * Returns when to reconcile for the next attempt. A write that protects the running cluster does
   * not wait for the breaker's backoff.
   */
  public Stream<Instant> dueTimes() {
    return isCounted() && !isProtective()
        ? breakerBackoff.stream()
        : Stream.concat(
            breakerBackoff.stream(), Stream.of(backoff.dueAt(), backoff.throttledUntil()));
  }

  /**
   * Returns whether the step is a retry of this write. The rule depends on the last attempt:
   *
   * <ul>
   *   <li>After a successful server-side apply, the step must apply the same manifest again, with
   *       the same {@code expected} value.
   *   <li>After a failure, every step of the same type on the same object is a retry, because it is
   *       likely to fail too.
   *   <li>After a conflict, only an identical step is a retry. A step that was planned from a newer
   *       observation need not wait.
   * </ul>
   */
  public boolean appliesTo(WriteStep step) {
    WriteStep before = last.planned().step();
    if (last.outcome().succeeded()
        && before instanceof WriteStep.Apply applied
        && step instanceof WriteStep.Apply again) {
      // The resourceVersion is not compared. Each write of a StatefulSet changes it, even if a
      // webhook undoes the write.
      return applied.expected().equals(again.expected())
          && StatefulSetMutations.isSameManifest(applied.manifest(), again.manifest());
    }
    return last.outcome() instanceof StepOutcome.Failed
        ? before.target().equals(step.target()) && before.getClass() == step.getClass()
        : before.equals(step);
  }

  /**
   * Returns whether the write must wait. The wait ends early if the clock is set back to a time
   * before the last attempt.
   *
   * @param role the role that the write has now. A missing Service, for example, is protective only
   *     while a pod needs it to start.
   */
  public boolean isWaiting(PlannedStep.Role role, Instant now) {
    // A failed protective write is repeated in every reconcile. Its backoff only schedules the next
    // reconcile, and does not delay the write.
    return !(role == PlannedStep.Role.PROTECTIVE && hasFailed())
        && !now.isBefore(backoff.since())
        && now.isBefore(breakerBackoff.orElse(backoff.until()));
  }

  /** Returns whether all writes that apply the spec must wait for a {@code Retry-After}. */
  public boolean isThrottling(Instant now) {
    return !isMonitoring() && backoff.isThrottled(now);
  }

  /** Returns whether the circuit breaker has counted the last attempt as a failure. */
  public boolean isCounted() {
    return breakerBackoff.isPresent();
  }

  /**
   * Returns whether this write is done once the plan has succeeded, provided that the plan has not
   * postponed it. Normally the plan must repeat the write. A write whose response was lost may have
   * taken effect, and is then no longer planned. That does not follow for a disruption, which a
   * safety check can also take out of the plan.
   */
  public boolean isSettledBy(ReconcilePlan plan) {
    return plan.steps().stream().anyMatch(this::appliesTo)
        || (last.outcome() instanceof StepOutcome.Failed(Failure.NoResponse _)
            && !last.planned().step().disrupts());
  }

  public boolean isProtective() {
    return last.planned().role() == PlannedStep.Role.PROTECTIVE;
  }

  /** Returns whether a write that the reconcile needs has failed without a {@code Retry-After}. */
  public boolean hasFailed() {
    return !last.planned().isOptional() && last.outcome().countedFailure().isPresent();
  }

  public boolean isMonitoring() {
    return last.planned().role() == PlannedStep.Role.MONITORING;
  }

  /**
   * Returns why the write is retried. A conflict or a write without effect is reported only after
   * {@link #REPORTED_ATTEMPTS} attempts.
   */
  Optional<Problem> problem() {
    String target = last.planned().step().target().toString();
    return switch (last.outcome()) {
      case StepOutcome.Failed(Failure failure) ->
          Optional.of(
              new Problem(
                  Reason.RECONCILE_ERROR,
                  target,
                  target + " cannot be written: " + failure.message(),
                  failure.advice()));
      case StepOutcome _ when backoff.attempts() < REPORTED_ATTEMPTS -> Optional.empty();
      case StepOutcome.Conflict(String message) ->
          Optional.of(
              new Problem(
                  Reason.WRITE_CONFLICT, target, target + " cannot be written: " + message));
      case StepOutcome.Done _, StepOutcome.Unchanged _, StepOutcome.Deferred _ ->
          Optional.of(
              new Problem(
                  Reason.WRITE_INEFFECTIVE,
                  target,
                  target
                      + " differs from the desired state after it was written. A mutating webhook or"
                      + " another controller may be changing it"));
    };
  }
}
