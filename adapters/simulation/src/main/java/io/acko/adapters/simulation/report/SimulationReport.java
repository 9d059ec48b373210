package io.acko.adapters.simulation.report;

import com.samskivert.mustache.Escapers;
import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import io.acko.adapters.simulation.scenario.timeline.EventLog;
import io.acko.adapters.simulation.scenario.timeline.EventLog.Entry;
import io.acko.adapters.simulation.scenario.timeline.RunRecording;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** Renders a simulation run as one self-contained HTML file that is also well-formed XML. */
public final class SimulationReport {
  /** A longer time between two timeline entries gets a row of its own. */
  private static final Duration GAP = Duration.ofSeconds(5);

  /** Characters that are invalid in HTML and XML even when escaped. */
  private static final Pattern INVALID =
      Pattern.compile("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\uFFFE\\uFFFF]");

  private static final Template TEMPLATE =
      Mustache.compiler()
          .strictSections(true)
          .emptyStringIsFalse(true)
          .zeroIsFalse(true)
          .withEscaper(text -> Escapers.HTML.escape(INVALID.matcher(text).replaceAll("\uFFFD")))
          .withFormatter(
              value ->
                  value instanceof Double coordinate
                      ? String.format(Locale.ROOT, "%.2f", coordinate)
                      : String.valueOf(value))
          .compile(resource("report.mustache"));

  /**
   * One timeline entry.
   *
   * @param gap the time since the previous entry; empty if it is short
   */
  record Row(Entry entry, String cssClass, String time, String gap) {}

  private SimulationReport() {}

  /** Returns the report. Equal runs give equal reports. */
  public static String render(RunRecording run) {
    TimelineCharts charts = new TimelineCharts(run);
    return TEMPLATE.execute(
        Map.ofEntries(
            Map.entry("style", resource("report.css")),
            Map.entry("run", run),
            Map.entry("summary", SimulationSummary.of(run)),
            Map.entry("charts", charts.charts()),
            Map.entry("markers", charts.markers()),
            Map.entry("idlePeriods", charts.idlePeriods()),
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

  private static String resource(String name) {
    try (InputStream in = SimulationReport.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
