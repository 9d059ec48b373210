package io.acko.adapters.simulation.api;

import io.acko.adapters.simulation.scenario.timeline.EventLog;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** The end of a simulation's timeline, which is attached to a failure as a suppressed exception. */
final class Timeline extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final int ENTRIES_SHOWN = 100;

  Timeline(long seed, List<String> lines) {
    super(text(seed, lines), null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
  }

  private static String text(long seed, List<String> lines) {
    int omitted = Math.max(0, lines.size() - ENTRIES_SHOWN);
    return "seed "
        + seed
        + "\n"
        + (omitted == 0 ? "" : "(" + omitted + " earlier entries are in timeline())\n")
        + String.join("\n", lines.subList(omitted, lines.size()));
  }

  static String line(EventLog.Entry entry) {
    Duration at = entry.at();
    return String.format(
        Locale.ROOT,
        "%d:%02d:%02d  %-10s  %s",
        at.toHours(),
        at.toMinutesPart(),
        at.toSecondsPart(),
        entry.actor().name().toLowerCase(Locale.ROOT),
        entry.text());
  }
}
