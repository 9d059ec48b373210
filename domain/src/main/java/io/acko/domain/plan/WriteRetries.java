package io.acko.domain.plan;

import io.acko.domain.breaker.ReconcileInputHash;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.status.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The writes of one cluster that are waiting for a retry, kept in memory between reconciles.
 *
 * <p>The circuit breaker counts failures for the cluster as a whole. This table adds a backoff for
 * each write ({@link WriteRetry}), and also covers cases that the breaker does not count, such as
 * conflicts and failed status writes.
 *
 * @param input the hash of the input, such as the spec, that the writes were planned for
 * @param status the backoff after a failed status write, which can delay the whole reconcile
 */
public record WriteRetries(ReconcileInputHash input, List<WriteRetry> all, Retry status) {
  public static final WriteRetries NONE =
      new WriteRetries(ReconcileInputHash.NONE, List.of(), Retry.NONE);

  /**
   * If the backoff of the status is longer than this, the spec is not applied until the backoff
   * ends. A shorter backoff only sets a timer, and a watch event may start a reconcile earlier.
   */
  private static final Duration LONG_BACKOFF = Duration.ofMinutes(1);

  public WriteRetries {
    all = List.copyOf(all);
  }

  /**
   * Returns the retries that still apply. A changed input, such as a new spec, or a forced retry
   * clears the backoffs of all writes except the status.
   */
  public WriteRetries applicableTo(ClusterResource resource, ReconcileInputHash current) {
    return input.equals(current) && resource.retryToken().isEmpty()
        ? this
        : new WriteRetries(current, List.of(), status);
  }

  public WriteRetries withWrites(List<WriteRetry> writes) {
    return new WriteRetries(input, writes, status);
  }

  public WriteRetries withStatus(Retry next) {
    return new WriteRetries(input, all, next);
  }

  /**
   * Returns whether the status write is throttled or has a long backoff. During this wait, the
   * operator only protects the running pods.
   */
  public boolean awaitsStatus() {
    return status.throttledUntil().isAfter(status.since())
        || status.until().isAfter(status.since().plus(LONG_BACKOFF));
  }

  /** Returns when the first write is due, or the first {@code Retry-After} ends. */
  public Requeue nextAttempt(Instant now) {
    return new Requeue(
        all.stream()
            .filter(retry -> !retry.last().outcome().succeeded() || retry.backoff().isWaiting(now))
            .flatMap(WriteRetry::dueTimes)
            .filter(now::isBefore)
            .min(Instant::compareTo));
  }

  /**
   * Records an attempt whose outcome is not reported to the circuit breaker. Only the backoff in
   * this table then limits its retries.
   */
  public WriteRetries after(ReconcilePlan.Attempt attempt, Instant now) {
    return withWrites(
        Stream.concat(
                all.stream().filter(retry -> !retry.appliesTo(attempt.planned().step())),
                WriteRetry.after(attempt, this, now).stream())
            .toList());
  }

  /** Returns whether the step must still wait for the backoff of an earlier attempt. */
  public boolean delays(WriteStep step, Instant now) {
    return all.stream().anyMatch(retry -> retry.appliesTo(step) && retry.backoff().isWaiting(now));
  }

  /**
   * Returns why a protective write is throttled or has no effect; empty if there is no such write.
   */
  public Optional<Problem> protectionProblem() {
    return firstProblem(
        all.stream()
            .filter(WriteRetry::isProtective)
            .filter(retry -> !retry.last().planned().isOptional() && !retry.hasFailed())
            .filter(retry -> !(retry.last().outcome() instanceof StepOutcome.Conflict)));
  }

  /**
   * Returns why an object other than a monitoring object cannot be written; empty if there is no
   * such problem.
   */
  public Optional<Problem> problem() {
    return firstProblem(all.stream().filter(retry -> !retry.isMonitoring()));
  }

  /** Returns why a monitoring object cannot be written; empty if there is no such problem. */
  public Optional<Problem> monitoringProblem() {
    return firstProblem(all.stream().filter(WriteRetry::isMonitoring));
  }

  /**
   * Returns the problem whose subject sorts first, so that the status does not change with the
   * order of the retries.
   */
  private static Optional<Problem> firstProblem(Stream<WriteRetry> retries) {
    return retries
        .flatMap(retry -> retry.problem().stream())
        .min(Comparator.comparing(Problem::subject));
  }
}
