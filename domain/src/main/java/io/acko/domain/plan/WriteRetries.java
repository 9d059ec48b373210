package io.acko.domain.plan;

import io.acko.domain.breaker.ReconcileInputHash;
import io.acko.domain.observation.ClusterResource;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The writes of one cluster that are backing off.
 *
 * @param input the input that they were planned for
 */
public record WriteRetries(ReconcileInputHash input, List<WriteRetry> all) {
  public static final WriteRetries NONE = new WriteRetries(ReconcileInputHash.NONE, List.of());

  private static final Duration LONGEST_DELAY = Duration.ofMinutes(1);

  public WriteRetries {
    all = List.copyOf(all);
  }

  /** Returns the retries that still apply. A changed input or a forced retry ends them all. */
  public List<WriteRetry> applicableTo(ClusterResource resource, ReconcileInputHash current) {
    return input.equals(current) && resource.retryToken().isEmpty() ? all : List.of();
  }

  /** Adds an attempt that the circuit breaker does not see, so that every failure backs off. */
  public WriteRetries after(ReconcilePlan.Attempt attempt, Instant now) {
    Function<Integer, Instant> afterFailure =
        failures -> now.plus(WriteRetry.REPEATED.jittered(failures, input.text()));
    Optional<WriteRetry> added =
        WriteRetry.after(attempt, all, afterFailure, input.text(), now)
            .or(
                () ->
                    attempt
                        .outcome()
                        .countedFailure()
                        .map(_ -> new WriteRetry(attempt, 1, now, now.plus(LONGEST_DELAY))));
    return new WriteRetries(
        input,
        Stream.concat(
                all.stream().filter(retry -> !retry.appliesTo(attempt.planned().step())),
                added.stream())
            .toList());
  }

  /** Returns whether a protective write failed too recently for such an attempt. */
  public boolean delays(WriteStep step, Instant now) {
    return all.stream()
        .filter(retry -> retry.appliesTo(step) && retry.isCounted() && !now.isBefore(retry.since()))
        .anyMatch(
            retry ->
                now.isBefore(retry.until()) && now.isBefore(retry.since().plus(LONGEST_DELAY)));
  }

  /** Returns why a protective write is throttled or has no effect, if there is one. */
  public Optional<WaitReason> protectionProblem() {
    return firstProblem(
        all.stream()
            .filter(retry -> retry.last().planned().role() == PlannedStep.Role.PROTECTIVE)
            .filter(retry -> !retry.last().planned().isOptional() && !retry.isCounted())
            .filter(retry -> !(retry.last().outcome() instanceof StepOutcome.Conflict)));
  }

  /** Returns why an object of the database cannot be written, if there is one. */
  public Optional<WaitReason> problem() {
    return firstProblem(all.stream().filter(retry -> !retry.isMonitoring()));
  }

  /** Returns why a monitoring object cannot be written, if there is one. */
  public Optional<WaitReason> monitoringProblem() {
    return firstProblem(all.stream().filter(WriteRetry::isMonitoring));
  }

  /** Sorts, so that the status does not change with the order of the retries. */
  private static Optional<WaitReason> firstProblem(Stream<WriteRetry> retries) {
    return retries
        .flatMap(retry -> retry.problem().stream())
        .min(Comparator.comparing(WaitReason::message));
  }
}
