package io.acko.adapters.cli.command;

import io.acko.adapters.cli.command.ResourceWatcher.Result;
import io.acko.adapters.cli.output.BackupPrinter;
import io.acko.adapters.cli.output.ProgressPrinter;
import io.acko.adapters.crd.mapping.BackupMapping;
import io.acko.adapters.ui.text.RelativeTime;
import io.acko.domain.backup.BackupReason;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupStatus;
import io.acko.domain.status.Condition;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Shows the progress of a backup or restore and determines its result. */
final class BackupWaiter {
  private static final int FAILED = 1;
  private static final int TIMED_OUT = 5;

  /** Each retry waits until the previous Job is deleted. Only a longer wait is worth a line. */
  private static final Duration ROUTINE_WAIT = Duration.ofMinutes(1);

  private final BackupKey key;
  private final ProgressPrinter printer;
  private String state = "it could not be read";

  /** The reasons of the present series of failures whose message has been printed. */
  private final Set<FailureReason> explained = EnumSet.noneOf(FailureReason.class);

  /** The attempt whose state has been printed last. */
  private String lastAttempt = "";

  private Duration lastAttemptSeen = Duration.ZERO;

  BackupWaiter(BackupKey key, PrintWriter out) {
    this.key = key;
    // Print plain lines, even on a terminal. A redrawn line would cut off the cause of a failed
    // attempt, and then erase it.
    this.printer = new ProgressPrinter(out, /* terminal= */ false);
  }

  /** Waits until the phase is {@code Completed} or {@code Failed}. */
  Result await(ResourceWatcher watcher, Optional<Duration> timeout) {
    return watcher
        .watch(this::onRead, printer, timeout)
        .orElseGet(
            () ->
                new Result(
                    TIMED_OUT,
                    "has not finished within --timeout (%s). To cancel it, run: kubectl delete %s %s -n %s"
                        .formatted(state, key.kind().plural(), key.name(), key.namespace())));
  }

  private Optional<Result> onRead(JsonObject object, Duration elapsed) {
    BackupPhase phase = BackupPhase.of(object.text("status", "phase").orElse(""));
    state = BackupPrinter.state(object);
    return switch (phase) {
      case PENDING, RUNNING -> {
        progress(object, elapsed)
            .ifPresent(text -> printer.show(elapsed, phase.text() + "  " + text));
        yield Optional.empty();
      }
      case COMPLETED ->
          Optional.of(
              new Result(0, "has completed after " + RelativeTime.length(elapsed) + ". " + state));
      case FAILED -> Optional.of(new Result(FAILED, "has failed. " + state));
    };
  }

  /**
   * Returns the line to print, if any. During retries, every message of the operator repeats the
   * last error. The error is printed once for each reason, and later attempts get a short line.
   */
  private Optional<String> progress(JsonObject object, Duration elapsed) {
    BackupStatus status = BackupMapping.readStatus(object.map("status"));
    CircuitBreaker breaker = status.attempts().breaker();
    if (breaker.isClean()) {
      explained.clear();
      lastAttemptSeen = elapsed;
      return Optional.of(state);
    }

    String reason = status.ready().map(Condition::reason).orElse("");
    if (reason.equals(BackupReason.WAITING_FOR_JOB.text())) {
      return Optional.of(state)
          .filter(_ -> elapsed.minus(lastAttemptSeen).compareTo(ROUTINE_WAIT) > 0);
    }
    boolean running = reason.equals(BackupReason.JOB_RUNNING.text());
    if (!running && !reason.equals(BackupReason.RETRY_PENDING.text())) {
      return Optional.of(state);
    }

    int failures = breaker.state().failures();
    String attempt =
        running
            ? "attempt " + (failures + 1) + " is running"
            : "attempt " + failures + " has failed, and the operator will retry";
    boolean changed = !attempt.equals(lastAttempt);
    lastAttempt = attempt;
    lastAttemptSeen = elapsed;
    return explained.addAll(reasons(breaker))
        ? Optional.of(state)
        : Optional.of(attempt).filter(_ -> changed);
  }

  /**
   * Returns the reasons of the failures. Their messages can differ, for example in a request ID.
   */
  private static Set<FailureReason> reasons(CircuitBreaker breaker) {
    return breaker.state() instanceof BreakerClosedState closed
        ? closed.reportedReasons()
        : Set.of(breaker.opening().orElseThrow().reason());
  }
}
