package io.acko.domain.plan;

import io.acko.domain.breaker.ReconcileInputHash;
import io.acko.domain.observation.ClusterResource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The writes of one cluster that are backing off.
 *
 * @param input the input that they were planned for
 */
public record WriteRetries(ReconcileInputHash input, List<WriteRetry> all) {
  public static final WriteRetries NONE = new WriteRetries(ReconcileInputHash.NONE, List.of());

  public WriteRetries {
    all = List.copyOf(all);
  }

  /** Returns the retries that still apply. A changed input or a forced retry ends them all. */
  public List<WriteRetry> applicableTo(ClusterResource resource, ReconcileInputHash current) {
    return input.equals(current) && resource.retryToken().isEmpty() ? all : List.of();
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
