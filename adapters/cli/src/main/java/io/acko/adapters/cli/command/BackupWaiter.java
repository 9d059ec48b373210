package io.acko.adapters.cli.command;

import io.acko.adapters.cli.command.ResourceWatcher.Result;
import io.acko.adapters.cli.output.BackupPrinter;
import io.acko.adapters.cli.output.ProgressPrinter;
import io.acko.adapters.ui.text.RelativeTime;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.status.BackupPhase;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;

/** Shows the progress of a backup or restore and determines its result. */
final class BackupWaiter {
  private static final int FAILED = 1;
  private static final int TIMED_OUT = 5;

  private final BackupKey key;
  private final ProgressPrinter printer;
  private String state = "it could not be read";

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
                    "has not finished within --timeout: %s%s To cancel it, run: kubectl delete %s %s -n %s"
                        .formatted(
                            state,
                            state.endsWith(".") ? "" : ".",
                            key.kind().plural(),
                            key.name(),
                            key.namespace())));
  }

  private Optional<Result> onRead(JsonObject object, Duration elapsed) {
    BackupPhase phase = BackupPhase.of(object.text("status", "phase").orElse(""));
    state = BackupPrinter.state(object);
    return switch (phase) {
      case PENDING, RUNNING -> {
        printer.show(elapsed, phase.text() + "  " + state);
        yield Optional.empty();
      }
      case COMPLETED ->
          Optional.of(
              new Result(0, "has completed after " + RelativeTime.length(elapsed) + ". " + state));
      case FAILED -> Optional.of(new Result(FAILED, "has failed. " + state));
    };
  }
}
