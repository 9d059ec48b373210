package io.acko.application.reconcile;

import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.plan.WriteStep;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Checks the objects of a plan with a server-side dry run before the first write, so that a
 * permanent rejection names every object and leaves no partly created cluster.
 */
final class DryRun {
  private DryRun() {}

  /** Returns the steps to check. A single object needs no dry run, because its write is atomic. */
  static List<WriteStep.Apply> of(List<WriteStep> plan) {
    List<WriteStep.Apply> objects =
        plan.stream()
            .filter(step -> !step.isBestEffort())
            .filter(WriteStep.Apply.class::isInstance)
            .map(WriteStep.Apply.class::cast)
            .toList();
    return objects.size() > 1 ? objects : List.of();
  }

  /** Combines the permanent rejections. Transient ones are left for the real write to report. */
  static Optional<Failure> permanent(List<IoResponse.Rejection> rejections) {
    List<IoResponse.Rejection> permanent =
        rejections.stream()
            .filter(rejection -> rejection.failure().kind() == FailureKind.PERMANENT)
            .toList();
    String all =
        permanent.stream()
            .map(rejection -> rejection.object() + ": " + rejection.failure().message())
            .collect(Collectors.joining(" | "));
    return permanent.stream()
        .findFirst()
        .map(first -> new Failure.Rejected(first.failure().reason(), all));
  }
}
