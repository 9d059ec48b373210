package io.acko.adapters.simulation.report;

import io.acko.adapters.simulation.scenario.timeline.ClusterSample;
import io.acko.adapters.simulation.scenario.timeline.EventLog;
import io.acko.adapters.simulation.scenario.timeline.EventLog.Entry;
import io.acko.adapters.simulation.scenario.timeline.RunRecording;
import io.acko.adapters.ui.text.TerminalWriter;
import io.acko.adapters.ui.text.TextWriter;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Prints one line for each timeline entry: its time, the state of the cluster and its text. */
public final class TerminalTimeline {
  /** A longer time between two entries is shown on a separate line. */
  private static final Duration GAP = Duration.ofSeconds(30);

  /** The width, in characters, of all columns before the entry's text. */
  private static final int LEFT = 69;

  private static final int LEAST_TEXT = 40;

  /** The format of the columns for available Aerospike nodes and migrating partitions. */
  private static final String SERVERS = "%7s %6s  ";

  private final TerminalWriter out;
  private final int columns;
  private final boolean colours;

  /**
   * @param columns the terminal's width
   * @param colours whether to use ANSI colors
   */
  public TerminalTimeline(PrintWriter out, int columns, boolean colours) {
    this.out = TerminalWriter.of(out);
    this.columns = columns;
    this.colours = colours;
  }

  public void print(RunRecording run) {
    EventLog timeline = run.timeline();
    out.printf(
        Locale.ROOT, "%-10s %-9s %5s %-19s %4s  ", "time", "breaker", "fails", "phase", "pods");
    out.printf(Locale.ROOT, SERVERS, "nodes", "migr.");
    out.println("event");
    Duration last = Duration.ZERO;
    for (Entry entry : timeline.entries()) {
      Duration gap = entry.at().minus(last);
      if (gap.compareTo(GAP) > 0) {
        printColoured("2", "           … " + Elapsed.length(gap) + " later");
        out.println();
      }
      print(entry, run.chart().at(entry.at()));
      last = entry.at();
    }
    out.printf(
        Locale.ROOT,
        "%n%d entries, %d API server writes, %s of virtual time%n",
        timeline.entries().size(),
        timeline.writes(),
        Elapsed.length(timeline.took()));
    out.flush();
  }

  private void print(Entry entry, ClusterSample sample) {
    List<String> lines =
        TextWriter.wrap(EventType.describe(entry), Math.max(LEAST_TEXT, columns - LEFT - 1));
    String breaker = String.format(Locale.ROOT, "%-9s", entry.breaker());
    out.print(String.format(Locale.ROOT, "%-10s ", Elapsed.clock(entry.at())));
    printColoured(breakerColour(entry.breaker()), breaker);
    out.print(
        String.format(
            Locale.ROOT,
            " %5s %-19s %4d  ",
            entry.failures() == 0 ? "" : entry.failures(),
            entry.phase(),
            entry.readyPods()));
    out.print(servers(sample));
    for (int i = 0; i < lines.size(); i++) {
      out.print(i == 0 ? "" : " ".repeat(LEFT));
      printColoured(textColour(entry), lines.get(i));
      out.println();
    }
  }

  private static String servers(ClusterSample level) {
    String moving = level.migrating() == 0 ? "" : String.valueOf(level.migrating());
    return String.format(Locale.ROOT, SERVERS, level.available() + "/" + level.desired(), moving);
  }

  private static String breakerColour(String breaker) {
    return switch (breaker) {
      case "Open" -> "1;31";
      case "HalfOpen" -> "1;33";
      default -> "32";
    };
  }

  private static String textColour(Entry entry) {
    return switch (EventType.of(entry)) {
      case USER -> "1;36";
      case FAULT -> "1;35";
      case FAILURE -> "31";
      case EVENT -> "33";
      case PHASE -> "1";
      case POD -> "34";
      case OTHER -> "0";
    };
  }

  private void printColoured(String code, String text) {
    setColour(code);
    out.print(text);
    setColour("0");
  }

  private void setColour(String code) {
    if (colours) {
      out.control("\u001b[" + code + "m");
    }
  }
}
