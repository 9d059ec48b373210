package io.acko.adapters.cli.output;

import io.acko.adapters.ui.text.TextWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints the timeline of a simulated rollout. */
public record SimulatedChangePrinter(SimulatedChange change) {
  private static final int MAX_EVENTS = 25;

  /** Prints one line per event, then the result. */
  public void print(TextWriter writer) {
    writer.section("simulated rollout (without your records, no faults injected)");
    List<List<String>> rows = new ArrayList<>();
    change.events().stream().limit(MAX_EVENTS).map(SimulatedChangePrinter::row).forEach(rows::add);
    if (change.events().size() > MAX_EVENTS) {
      rows.add(List.of("…", "", (change.events().size() - MAX_EVENTS) + " more"));
    }
    writer.table("  ", rows);
    String phase = change.status().phase().map(one -> one.text()).orElse("no phase");
    writer.text(
        "  ",
        change.complete()
            ? "the rollout completed" + (rows.isEmpty() ? " with nothing to do" : "")
            : "the rollout stopped: " + phase + ", " + change.status().phaseReason());
    writer.flush();
  }

  private static List<String> row(SimulatedChange.Event entry) {
    String time =
        String.format(Locale.ROOT, "+%d:%02d", entry.at().toMinutes(), entry.at().toSecondsPart());
    return List.of(time, entry.byOperator() ? "operator" : "cluster", entry.text());
  }
}
