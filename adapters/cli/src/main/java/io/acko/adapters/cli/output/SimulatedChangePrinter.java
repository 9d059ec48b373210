package io.acko.adapters.cli.output;

import io.acko.adapters.ui.text.TextWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What happened to a simulated copy of the cluster. */
public final class SimulatedChangePrinter {
  private static final int MOST = 60;

  private final SimulatedChange change;

  public SimulatedChangePrinter(SimulatedChange change) {
    this.change = change;
  }

  /** One line for each happening and one for the change.status(). */
  public void print(TextWriter paper) {
    paper.blank();
    paper.line("rehearsed on a simulated copy in which nothing else goes wrong");
    List<List<String>> rows = new ArrayList<>();
    change.events().stream().limit(MOST).map(SimulatedChangePrinter::row).forEach(rows::add);
    if (change.events().size() > MOST) {
      rows.add(List.of("…", "", (change.events().size() - MOST) + " more"));
    }
    paper.table("  ", rows);
    String phase = change.status().phase().map(one -> one.text()).orElse("no phase");
    paper.text(
        "  ",
        change.complete()
            ? "it came about" + (rows.isEmpty() ? " with nothing to do" : "")
            : "it stops there: " + phase + ", " + change.status().phaseReason());
    paper.flush();
  }

  private static List<String> row(SimulatedChange.Event entry) {
    String time =
        String.format(Locale.ROOT, "+%d:%02d", entry.at().toMinutes(), entry.at().toSecondsPart());
    return List.of(time, entry.byOperator() ? "operator" : "cluster", entry.text());
  }
}
