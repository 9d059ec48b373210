package io.acko.adapters.cli.command;

import io.acko.adapters.cli.command.ResourceWatcher.Result;
import io.acko.adapters.cli.output.ProgressPrinter;
import io.acko.adapters.crd.mapping.StatusMapping;
import io.acko.adapters.ui.text.RelativeTime;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.MigrationStatus;
import io.acko.domain.status.OperationState;
import io.acko.domain.status.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Shows the progress of a restart operation and determines its result. */
final class RestartWaiter {
  private static final int FAILED = 1;
  private static final int BLOCKED = 4;
  private static final int TIMED_OUT = 5;

  /**
   * How long a restart must be blocked before the command stops waiting. Safety checks fail for a
   * few seconds in every restart.
   */
  private static final Duration BLOCKED_AFTER = Duration.ofMinutes(1);

  private static final String STILL_REQUESTED =
      " (the restart is still requested; remove spec.operations to cancel it)";

  private final String id;
  private final ProgressPrinter printer;
  private Duration lastUnblocked = Duration.ZERO;

  /** The last known state, for the message after a timeout. */
  private String state = "the cluster could not be read";

  /**
   * @param id the ID of the operation
   */
  RestartWaiter(String id, ProgressPrinter printer) {
    this.id = id;
    this.printer = printer;
  }

  /** Waits until the restart has ended or cannot continue. */
  Result await(ResourceWatcher watcher, Optional<Duration> timeout) {
    return watcher
        .watch(this::onRead, printer, timeout)
        .orElseGet(() -> unfinished(TIMED_OUT, "was not restarted within --timeout", state));
  }

  private Optional<Result> onRead(JsonObject object, Duration elapsed) {
    if (object.text("metadata", "deletionTimestamp").isPresent()) {
      return Optional.of(new Result(FAILED, "is being deleted"));
    }
    ClusterSpec spec = ClusterSpec.read(object.map("spec"));
    ClusterStatus status = StatusMapping.read(object.map("status"));
    Optional<OperationState> run =
        status.operatorState().operation().filter(one -> one.id().equals(id));
    Optional<Result> ended = run.flatMap(one -> ended(one, status, elapsed));
    if (ended.isPresent()) {
      return ended;
    }
    if (spec.operation().filter(one -> one.id().equals(id)).isEmpty()) {
      return Optional.of(
          new Result(FAILED, "no longer has operation " + id + ", so the restart is cancelled"));
    }
    if (spec.paused()) {
      return Optional.of(unfinished(BLOCKED, "is paused", "run acko resume"));
    }
    // Ignore the status of an older generation. It can show an open circuit breaker or a blocked
    // change that the new generation resets.
    if (!object
        .text("metadata", "generation")
        .equals(Optional.of(String.valueOf(status.observedGeneration())))) {
      state = "the operator has not observed the request yet";
      lastUnblocked = elapsed;
      printer.show(elapsed, state);
      return Optional.empty();
    }
    state =
        status.progress().map(one -> one.summary() + "; ").orElse("")
            + ProgressPrinter.reason(status);
    printer.show(elapsed, status);
    return status.breaker().state() instanceof BreakerOpenState open
        ? Optional.of(unfinished(BLOCKED, "has an open circuit breaker", open.message()))
        : blocked(status, elapsed);
  }

  /**
   * Returns the result if the restart has failed, or if it is complete and the cluster is stable.
   * The operation is already complete when its last pod is ready, which can be before migrations
   * end.
   */
  private static Optional<Result> ended(
      OperationState run, ClusterStatus status, Duration elapsed) {
    DisruptionState disruption = status.operatorState().disruption();
    return switch (run.stage()) {
      case IN_PROGRESS -> Optional.empty();
      case ERROR -> Optional.of(new Result(FAILED, "failed to restart: " + run.message()));
      case COMPLETED ->
          disruption.journal().current().isEmpty() && disruption.lostNodes().isEmpty()
              ? Optional.of(
                  new Result(
                      0,
                      "is stable after the restart of "
                          + String.join(", ", run.completed())
                          + ", which took "
                          + RelativeTime.length(elapsed)))
              : Optional.empty();
    };
  }

  /**
   * Returns a result if the restart has been blocked for {@link #BLOCKED_AFTER}. Waiting for
   * migrations, a backup or a maintenance window does not count, because these waits end without
   * the user's help.
   */
  private Optional<Result> blocked(ClusterStatus status, Duration elapsed) {
    Optional<Problem> blocked =
        status
            .problem(Category.BLOCKED)
            .or(() -> status.problem(Category.WAITING))
            .or(() -> status.problem(Category.DYNAMIC_CONFIG))
            .filter(_ -> status.migration().filter(MigrationStatus::inProgress).isEmpty());
    if (blocked.isEmpty()) {
      lastUnblocked = elapsed;
    }
    return blocked
        .filter(_ -> elapsed.minus(lastUnblocked).compareTo(BLOCKED_AFTER) >= 0)
        .map(
            one ->
                unfinished(
                    BLOCKED,
                    "is blocked (" + one.reason().text() + ")",
                    Problem.report(List.of(one))));
  }

  private static Result unfinished(int exitCode, String what, String why) {
    return new Result(exitCode, what + ": " + why + STILL_REQUESTED);
  }
}
