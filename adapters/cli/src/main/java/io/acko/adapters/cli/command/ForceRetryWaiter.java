package io.acko.adapters.cli.command;

import io.acko.adapters.cli.command.ResourceWatcher.Result;
import io.acko.adapters.cli.output.ProgressPrinter;
import io.acko.adapters.crd.mapping.StatusMapping;
import io.acko.adapters.ui.text.RelativeTime;
import io.acko.application.port.runtime.TimeSource;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.json.JsonObject;
import io.acko.domain.reconcile.report.RemediationHints;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Problem;
import io.acko.domain.status.RetryOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Waits for the result of {@code acko force-reconcile}, which requests a retry with an annotation.
 * The operator removes the annotation only after it has written the status of that retry. This
 * class therefore ignores the status until the annotation is gone.
 */
final class ForceRetryWaiter {
  private static final int FAILED = 1;
  private static final int BLOCKED = 4;
  private static final int TIMED_OUT = 5;

  private final ProgressPrinter printer;
  private final TimeSource time;

  /** The last known state, for the message that is printed when the wait ends. */
  private String state = "the cluster could not be read";

  ForceRetryWaiter(ProgressPrinter printer, TimeSource time) {
    this.printer = printer;
    this.time = time;
  }

  /** Waits until the retry has succeeded or failed, or cannot run. */
  Result await(ResourceWatcher watcher, Duration timeout) {
    return watcher
        .watch(this::onRead, printer, Optional.of(timeout))
        .orElseGet(() -> new Result(TIMED_OUT, "has no result within --timeout: " + state));
  }

  private Optional<Result> onRead(JsonObject object, Duration elapsed) {
    if (object.text("metadata", "deletionTimestamp").isPresent()) {
      return Optional.of(new Result(FAILED, "is being deleted"));
    }
    if (ClusterSpec.read(object.map("spec")).paused()) {
      return Optional.of(new Result(BLOCKED, "is paused; the retry runs after acko resume"));
    }
    if (object.text("metadata", "annotations", ForceRetryAnnotation.ANNOTATION).isPresent()) {
      state =
          "the operator has not confirmed the request, which stays in place. Check that the operator runs and watches this namespace, and read its log";
      printer.show(elapsed, "Waiting for the operator");
      return Optional.empty();
    }
    ClusterStatus status = StatusMapping.read(object.map("status"));
    state = ProgressPrinter.reason(status);
    return switch (RetryOutcome.of(status)) {
      case RetryOutcome.Failed(String message) ->
          Optional.of(
              new Result(
                  FAILED,
                  "failed again"
                      + (status.breaker().isClean() ? ": " + message : failure(status.breaker()))));
      case RetryOutcome.Blocked(Problem cause) ->
          Optional.of(
              new Result(
                  BLOCKED,
                  "is blocked (" + cause.reason().text() + "): " + Problem.report(List.of(cause))));
      case RetryOutcome.Pending _ -> {
        printer.show(elapsed, state);
        yield Optional.empty();
      }
      case RetryOutcome.Succeeded _ ->
          Optional.of(new Result(0, "was reconciled, and its circuit breaker is closed. " + state));
    };
  }

  private String failure(CircuitBreaker breaker) {
    String cause = breaker.message();
    if (breaker.opening().isEmpty()) {
      return ": " + cause + ". The failure is transient, so the operator keeps retrying.";
    }
    BreakerOpenState open = breaker.opening().get();
    return " (%s): %s The circuit breaker is open; the next trial is %s."
        .formatted(
            open.cause().text(),
            RemediationHints.withRemedy(cause, open.reason()),
            RelativeTime.of(open.nextTrial(), time.now()));
  }
}
