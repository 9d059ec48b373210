package io.acko.adapters.observability.summary;

import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport.StepRun;
import io.acko.domain.failure.Failure;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A summary of one reconcile.
 *
 * @param mode the reconcile mode; {@code none} if no plan was made
 * @param failure the first failure, from validation, a step or the status write
 * @param steps each attempted step with its outcome
 */
public record ReconcileSummary(
    String mode, ReconcileOutcome outcome, Optional<Failure> failure, List<String> steps) {

  public ReconcileSummary {
    steps = List.copyOf(steps);
  }

  public static ReconcileSummary of(ReconcileReport report) {
    Optional<Failure> failure = failureOf(report);
    return new ReconcileSummary(
        report.decision().map(decision -> modeText(decision.mode())).orElse("none"),
        outcomeOf(report, failure),
        failure,
        report.steps().stream().map(ReconcileSummary::stepText).toList());
  }

  private static ReconcileOutcome outcomeOf(ReconcileReport report, Optional<Failure> failure) {
    if (failure.isPresent()) {
      return ReconcileOutcome.FAILED;
    }
    if (outcomes(report).anyMatch(StepOutcome.Conflict.class::isInstance)) {
      return ReconcileOutcome.CONFLICT;
    }
    return outcomes(report).anyMatch(StepOutcome.Done.class::isInstance)
        ? ReconcileOutcome.CHANGED
        : ReconcileOutcome.NOOP;
  }

  private static Optional<Failure> failureOf(ReconcileReport report) {
    if (report.isInternalError()) {
      return Optional.of(new Failure.Unexpected(report.earlyEndReason()));
    }
    return report
        .decision()
        .flatMap(decision -> rejection(decision.mode()))
        .or(() -> outcomes(report).flatMap(ReconcileSummary::failure).findFirst());
  }

  private static Optional<Failure> rejection(ReconcileMode mode) {
    return mode instanceof ReconcileMode.Invalid(Failure failure)
        ? Optional.of(failure)
        : Optional.empty();
  }

  private static Stream<Failure> failure(StepOutcome outcome) {
    return outcome instanceof StepOutcome.Failed(Failure failure)
        ? Stream.of(failure)
        : Stream.empty();
  }

  private static Stream<StepOutcome> outcomes(ReconcileReport report) {
    return Stream.concat(
        report.steps().stream().map(StepRun::outcome), report.statusOutcome().stream());
  }

  private static String modeText(ReconcileMode mode) {
    return switch (mode) {
      case ReconcileMode.Deleting _ -> "deleting";
      case ReconcileMode.Paused _ -> "paused";
      case ReconcileMode.BreakerBlocked _ -> "breaker-open";
      case ReconcileMode.Invalid _ -> "invalid";
      case ReconcileMode.Active(var awaited) -> awaited.isEmpty() ? "active" : "waiting";
    };
  }

  /** Describes a step and its outcome. Omits the step's content, which may contain secrets. */
  private static String stepText(StepRun run) {
    return verb(run.step()) + " " + run.step().target() + " " + outcomeText(run.outcome());
  }

  /** Returns the name of a step in logs and traces. */
  public static String verb(WriteStep step) {
    return switch (step) {
      case WriteStep.Apply _ -> "apply";
      case WriteStep.PatchMetadata _ -> "patch-metadata";
      case WriteStep.Delete _ -> "delete";
      case WriteStep.Scale _ -> "scale";
      case WriteStep.RestartPod _ -> "restart";
      case WriteStep.ResizePod _ -> "resize";
      case WriteStep.RecordSettings _ -> "record-settings";
      case WriteStep.Annotate _, WriteStep.MergeMetadata _ -> "annotate";
      case WriteStep.SetReadinessGate _ -> "set-readiness-gate";
      case WriteStep.SendInfoCommands _ -> "send-info-commands";
    };
  }

  public static String outcomeText(StepOutcome outcome) {
    return switch (outcome) {
      case StepOutcome.Done _ -> "done";
      case StepOutcome.Unchanged _ -> "unchanged";
      case StepOutcome.Conflict _ -> "conflict";
      case StepOutcome.Deferred _ -> "deferred";
      case StepOutcome.Failed(Failure failure) -> "failed:" + failure.reason().text();
    };
  }
}
