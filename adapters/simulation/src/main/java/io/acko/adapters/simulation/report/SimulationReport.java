package io.acko.adapters.simulation.report;

import com.samskivert.mustache.Escapers;
import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import io.acko.adapters.simulation.scenario.timeline.EventLog;
import io.acko.adapters.simulation.scenario.timeline.EventLog.Entry;
import io.acko.adapters.simulation.scenario.timeline.RunRecording;
import io.acko.adapters.ui.text.HtmlText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Renders a simulation run as one self-contained HTML file that is also well-formed XML. */
public final class SimulationReport {
  /** A notice for the reader about what the simulation does not test, even if the run passes. */
  public static final String LIMITS =
      "The simulation assumes that every image and address exists, and it does not know your machines or the size of your records. "
          + "See \"What is not simulated\" in the guide \"Use the command line\".";

  /** A longer time between two timeline entries gets a row of its own. */
  private static final Duration GAP = Duration.ofSeconds(5);

  private static final Template TEMPLATE =
      Mustache.compiler()
          .strictSections(true)
          .emptyStringIsFalse(true)
          .zeroIsFalse(true)
          .withEscaper(text -> Escapers.HTML.escape(HtmlText.replaceInvalidCharacters(text)))
          .withFormatter(
              value ->
                  value instanceof Double coordinate
                      ? String.format(Locale.ROOT, "%.2f", coordinate)
                      : String.valueOf(value))
          .compile(HtmlText.resource(SimulationReport.class, "report.mustache"));

  /**
   * One timeline entry.
   *
   * @param gap the time since the previous entry; empty if it is short
   */
  record Row(Entry entry, String cssClass, String time, String gap) {}

  private SimulationReport() {}

  /** Returns the report. Equal runs give equal reports. */
  public static String render(RunRecording run) {
    return render(run, SimulationSummary.of(run));
  }

  /** Returns the report with the given result at its top. */
  public static String render(RunRecording run, SimulationSummary summary) {
    TimelineCharts charts = new TimelineCharts(run);
    return TEMPLATE.execute(
        Map.ofEntries(
            Map.entry("style", HtmlText.resource(SimulationReport.class, "report.css")),
            Map.entry("run", run),
            Map.entry("summary", summary),
            Map.entry("limits", LIMITS),
            Map.entry("charts", charts.charts()),
            Map.entry("markers", charts.markers()),
            Map.entry("ticks", charts.ticks()),
            Map.entry("rows", rows(run.timeline()))));
  }

  private static List<Row> rows(EventLog timeline) {
    List<Row> rows = new ArrayList<>();
    Duration previous = Duration.ZERO;
    for (Entry entry : timeline.entries()) {
      Duration gap = entry.at().minus(previous);
      rows.add(
          new Row(
              entry,
              EventType.of(entry).cssClass(),
              Elapsed.clock(entry.at()),
              gap.compareTo(GAP) > 0 ? Elapsed.length(gap) : ""));
      previous = entry.at();
    }
    return rows;
  }
}
