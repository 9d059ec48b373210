package io.acko.adapters.cli.output;

import io.acko.adapters.ui.text.SafeText;
import io.acko.adapters.ui.text.TerminalWriter;
import io.acko.domain.status.Category;
import io.acko.domain.status.ChangeProgress;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.Headline;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Prints the progress of a cluster: on a terminal as one line with a bar that is redrawn, and
 * otherwise as one plain line for each change.
 */
public final class ProgressPrinter {
  private static final int BAR_WIDTH = 20;
  private static final String ERASE_LINE = "\r\033[K";

  /**
   * Turns off the terminal's line wrapping. A wrapped line cannot be erased, and the width of the
   * terminal is not known here.
   */
  private static final String WRAP_OFF = "\033[?7l";

  private static final String WRAP_ON = "\033[?7h";

  private final TerminalWriter out;
  private final boolean terminal;
  private String last = "";

  public ProgressPrinter(PrintWriter out, boolean terminal) {
    this.out = TerminalWriter.of(out);
    this.terminal = terminal;
  }

  /** Shows a status that was read {@code elapsed} after the command started. */
  public void show(Duration elapsed, ClusterStatus status) {
    Optional<ChangeProgress> progress = status.progress();
    show(
        elapsed,
        progress.filter(_ -> terminal).map(one -> bar(one.percentDone() / 100.0) + " ").orElse("")
            + progress.map(one -> one.summary() + "  ").orElse("")
            + status
                .phase()
                .map(ClusterPhase::text)
                .map(phase -> phase + ": " + reason(status))
                .orElse("the operator has not written a status yet"));
  }

  /**
   * Returns the cluster's main problem, or else the operator's current step. If that step is a wait
   * that occurs in every restart, a short summary replaces its message.
   *
   * <p>A capacity warning and a report of deleted records do not count as problems here, because
   * they can last for months and stop no change.
   */
  public static String reason(ClusterStatus status) {
    Headline headline = Headline.of(status);
    if (headline.shown().stream()
        .anyMatch(
            problem -> !problem.is(Category.CAPACITY) && !problem.is(Category.DELETED_RECORDS))) {
      return headline.text();
    }
    if (status.problem(Reason.GENERATION_NOT_OBSERVED).isPresent()) {
      return "Running the safety checks";
    }
    return restartingPods(status)
        .map(
            pods ->
                "Waiting for "
                    + pods
                    + " to become ready and for migrations to finish"
                    + podNotes(status))
        .orElseGet(status::wholePhaseReason);
  }

  /**
   * Returns the pods that are restarting undisturbed. The safety checks for the next pod fail
   * meanwhile, and the reason of the phase lists these expected failures.
   */
  private static Optional<String> restartingPods(ClusterStatus status) {
    if (!status.phase().equals(Optional.of(ClusterPhase.ROLLING_RESTART))
        || status.trueCondition(ConditionType.DISRUPTION_BLOCKED).isPresent()
        || status.problem(Category.RETRYING).isPresent()) {
      return Optional.empty();
    }
    return status
        .operatorState()
        .journal()
        .current()
        .filter(one -> one.type() instanceof DisruptionType.Restart)
        .filter(one -> one.stage() == Disruption.Stage.STARTED)
        .map(one -> String.join(", ", one.pods().keySet()));
  }

  /** Returns what the pods wait for, which the status shows nowhere but in the phase's reason. */
  private static String podNotes(ClusterStatus status) {
    return status.problems().stream()
        .filter(Problem::concernsPod)
        .map(problem -> "; " + problem.message())
        .collect(Collectors.joining());
  }

  /** Shows a text in place of a status. */
  public void show(Duration elapsed, String text) {
    String line =
        String.format(
            Locale.ROOT,
            "+%d:%02d  %s",
            elapsed.toMinutes(),
            elapsed.toSecondsPart(),
            SafeText.oneLine(text));
    if (terminal) {
      out.control(ERASE_LINE + WRAP_OFF);
      out.print(line);
      out.control(WRAP_ON);
    } else if (!text.equals(last)) {
      out.println(line);
    }
    last = text;
    out.flush();
  }

  /** Erases the bar, so that other output can follow. */
  public void end() {
    if (terminal) {
      out.control(ERASE_LINE);
      out.flush();
    }
  }

  private static String bar(double fraction) {
    int filled = (int) (fraction * BAR_WIDTH);
    return "[" + "#".repeat(filled) + "-".repeat(BAR_WIDTH - filled) + "]";
  }
}
