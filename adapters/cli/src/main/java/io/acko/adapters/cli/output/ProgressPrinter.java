package io.acko.adapters.cli.output;

import io.acko.domain.status.ChangeProgress;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * Prints the progress of a cluster: on a terminal as one line with a bar that is redrawn, and
 * otherwise as one plain line for each change.
 */
public final class ProgressPrinter {
  private static final int BAR_WIDTH = 20;
  private static final String ERASE_LINE = "\r\033[K";

  /** A line that wraps cannot be erased, and the width of the terminal is not known. */
  private static final String WRAP_OFF = "\033[?7l";

  private static final String WRAP_ON = "\033[?7h";

  private final PrintWriter out;
  private final boolean terminal;
  private String last = "";

  public ProgressPrinter(PrintWriter out, boolean terminal) {
    this.out = out;
    this.terminal = terminal;
  }

  /** Shows a status that was read {@code elapsed} after the command started. */
  public void show(Duration elapsed, ClusterStatus status) {
    Optional<ChangeProgress> progress = status.progress();
    show(
        elapsed,
        progress.filter(_ -> terminal).map(one -> bar(one.fraction()) + " ").orElse("")
            + progress.map(one -> one.summary() + "  ").orElse("")
            + status
                .phase()
                .map(ClusterPhase::text)
                .map(phase -> phase + ": " + status.phaseReason())
                .orElse("the operator has not written a status yet"));
  }

  /** Shows a text in place of a status. */
  public void show(Duration elapsed, String text) {
    String line =
        String.format(
            Locale.ROOT,
            "+%d:%02d  %s",
            elapsed.toMinutes(),
            elapsed.toSecondsPart(),
            text.replaceAll("\\p{Cntrl}", " "));
    if (terminal) {
      out.print(ERASE_LINE + WRAP_OFF + line + WRAP_ON);
    } else if (!text.equals(last)) {
      out.println(line);
    }
    last = text;
    out.flush();
  }

  /** Erases the bar, so that other output can follow. */
  public void end() {
    if (terminal) {
      out.print(ERASE_LINE);
      out.flush();
    }
  }

  private static String bar(double fraction) {
    int filled = (int) (fraction * BAR_WIDTH);
    return "[" + "#".repeat(filled) + "-".repeat(BAR_WIDTH - filled) + "]";
  }
}
