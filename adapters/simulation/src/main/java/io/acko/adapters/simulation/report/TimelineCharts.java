package io.acko.adapters.simulation.report;

import io.acko.adapters.simulation.scenario.timeline.Attempt;
import io.acko.adapters.simulation.scenario.timeline.ClusterSample;
import io.acko.adapters.simulation.scenario.timeline.ClusterTimeline;
import io.acko.adapters.simulation.scenario.timeline.EventLog;
import io.acko.adapters.simulation.scenario.timeline.EventLog.Entry;
import io.acko.adapters.simulation.scenario.timeline.PodInterval;
import io.acko.adapters.simulation.scenario.timeline.PodTimeline;
import io.acko.adapters.simulation.scenario.timeline.RunRecording;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * Computes the geometry of the report's charts. All charts share one time axis and use SVG
 * coordinates: {@value TimeAxis#WIDTH} wide and {@value #HEIGHT} high, with y growing downwards.
 */
final class TimelineCharts {
  private static final int HEIGHT = 100;
  private static final int TICKS = 4;
  private static final int BUCKETS = 100;
  private static final double BUCKET_WIDTH = (double) TimeAxis.WIDTH / BUCKETS;
  private static final double MIN_BAR_WIDTH = 0.8;

  // The distance, in percent of the width, at which two markers do not overlap.
  private static final double MARKER_SPACING_NARROW = 7;
  private static final double MARKER_SPACING_WIDE = 2.4;

  record Figure(
      String label, String cssClass, List<Area> areas, List<Bar> bars, List<Tick> ticks) {}

  record Tick(String cssClass, double x, String title) {}

  record Area(String cssClass, List<Point> points) {}

  record Point(double x, double y) {}

  record Bar(String cssClass, double x, double width, String title) {}

  /**
   * A user action or an injected fault.
   *
   * @param narrow the position of its number on a narrow screen, in percent
   * @param wide the same on a wide screen
   */
  record Marker(String cssClass, String time, String text, double x, double narrow, double wide) {}

  private final EventLog timeline;
  private final ClusterTimeline samples;
  private final TimeAxis axis;

  TimelineCharts(RunRecording run) {
    timeline = run.timeline();
    samples = run.chart();
    axis = new TimeAxis(timeline, samples.attempts());
  }

  /** The charts, from top to bottom. */
  List<Figure> charts() {
    List<Figure> charts = new ArrayList<>();
    charts.add(stateChart("breaker", Entry::breaker));
    if (!samples.attempts().isEmpty()) {
      charts.add(attemptChart());
    }
    charts.add(stateChart("phase", Entry::phase));
    samples.pods().forEach(podTimeline -> charts.add(podChart(podTimeline)));
    long nodes = Math.max(max(ClusterSample::desired), max(ClusterSample::available));
    charts.add(
        areaChart(
            "available Aerospike nodes, of " + max(ClusterSample::desired),
            "tall",
            steps("desired", ClusterSample::desired, nodes),
            joined(nodes),
            steps("serving", ClusterSample::available, nodes)));
    charts.add(
        areaChart(
            "migrating partitions, peak " + max(ClusterSample::migrating),
            "tall",
            steps("migrating", ClusterSample::migrating, max(ClusterSample::migrating))));
    ClusterSample last = samples.last();
    if (last.attempted() > 0) {
      double[] attempted = rates(ClusterSample::attempted);
      double peak = Math.max(Double.MIN_NORMAL, Arrays.stream(attempted).max().orElse(0));
      long failed = last.attempted() - last.acknowledged();
      // The acknowledged writes are drawn over the attempted writes, so the uncovered area shows
      // the failed writes.
      charts.add(
          areaChart(
              "writes: " + last.acknowledged() + " acknowledged, " + failed + " failed",
              "tall",
              histogram("attempted", attempted, peak),
              histogram("acknowledged", rates(ClusterSample::acknowledged), peak)));
      charts.add(
          areaChart(
              "missing records: "
                  + (last.isUnreachable() ? "unknown" : last.missing())
                  + " at the end",
              "",
              steps("missing", ClusterSample::missing, max(ClusterSample::missing))));
    }
    if (!axis.compressed().isEmpty()) {
      charts.add(compressionChart());
    }
    return charts;
  }

  List<Marker> markers() {
    List<Entry> entries = timeline.entries().stream().filter(EventType::isExternal).toList();
    double[] narrow = spread(entries, MARKER_SPACING_NARROW);
    double[] wide = spread(entries, MARKER_SPACING_WIDE);
    List<Marker> markers = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      markers.add(
          new Marker(
              EventType.of(entry).cssClass(),
              Elapsed.clock(entry.at()),
              EventType.describe(entry),
              axis.x(entry.at()),
              narrow[i],
              wide[i]));
    }
    return markers;
  }

  /** The labels of the time axis, evenly spaced. */
  List<String> ticks() {
    return Elapsed.distinctClocks(
        IntStream.rangeClosed(0, TICKS)
            .mapToObj(i -> axis.time((double) TimeAxis.WIDTH * i / TICKS))
            .toList());
  }

  private Figure stateChart(String label, Function<Entry, String> state) {
    List<Bar> bars = new ArrayList<>();
    for (Span span : Span.of(timeline, state)) {
      String cssClass = "s-" + (span.value().equals("-") ? "none" : span.value());
      bars.add(bar(cssClass, span.from(), span.to(), span.value()));
    }
    return new Figure(label, "", List.of(), bars, List.of());
  }

  private Figure attemptChart() {
    List<Tick> ticks = new ArrayList<>();
    for (Attempt attempt : samples.attempts()) {
      ticks.add(
          new Tick(
              attempt.failed() ? "failed" : "succeeded",
              axis.x(attempt.at()),
              attempt.text() + " at " + Elapsed.clock(attempt.at())));
    }
    return new Figure("attempts", "", List.of(), List.of(), ticks);
  }

  private Figure compressionChart() {
    List<Bar> bars =
        axis.compressed().stream()
            .map(span -> bar("compressed", span.from(), span.to(), "compressed"))
            .toList();
    return new Figure("compressed time", "thin", List.of(), bars, List.of());
  }

  private Figure podChart(PodTimeline podTimeline) {
    List<Bar> bars = new ArrayList<>();
    List<Tick> restarts = new ArrayList<>();
    for (PodInterval stay : podTimeline.intervals()) {
      String cssClass = "p-" + stay.state().name().toLowerCase(Locale.ROOT);
      String node = stay.node().isEmpty() ? "" : " on " + stay.node();
      bars.add(bar(cssClass, stay.from(), stay.to(), stay.state().text() + node));
      if (stay.restarted()) {
        restarts.add(new Tick("restart", axis.x(stay.from()), "recreated"));
      }
    }
    return new Figure(podTimeline.pod(), "pod", List.of(), bars, restarts);
  }

  private static Figure areaChart(String label, String cssClass, Area... areas) {
    return new Figure(label, cssClass, List.of(areas), List.of(), List.of());
  }

  private Bar bar(String cssClass, Duration from, Duration to, String text) {
    return new Bar(
        cssClass,
        axis.x(from),
        Math.max(MIN_BAR_WIDTH, axis.x(to) - axis.x(from)),
        text + " from " + Elapsed.clock(from) + " for " + Elapsed.length(to.minus(from)));
  }

  private long max(ToLongFunction<ClusterSample> value) {
    return samples.samples().stream().mapToLong(value).max().orElse(0);
  }

  /** The area under a sampled value, scaled so that {@code top} reaches the upper edge. */
  private Area steps(String cssClass, ToLongFunction<ClusterSample> value, long top) {
    List<Point> steps = new ArrayList<>();
    for (ClusterSample sample : samples.samples()) {
      steps.add(
          new Point(
              axis.x(sample.at()),
              y((double) value.applyAsLong(sample), (double) Math.max(1, top))));
    }
    return area(cssClass, steps);
  }

  /**
   * The area under the number of desired Aerospike nodes that have served before. Where this area
   * is not covered by the available nodes, a node is down. A node that a scale-up has not added yet
   * is not part of it, because no client misses that node.
   */
  private Area joined(long top) {
    List<Point> steps = new ArrayList<>();
    int joined = 0;
    for (ClusterSample sample : samples.samples()) {
      joined = Math.min(sample.desired(), Math.max(joined, sample.available()));
      steps.add(new Point(axis.x(sample.at()), y(joined, (double) Math.max(1, top))));
    }
    return area("joined", steps);
  }

  private static Area histogram(String cssClass, double[] values, double top) {
    return area(
        cssClass,
        IntStream.range(0, values.length)
            .mapToObj(i -> new Point(BUCKET_WIDTH * i, y(values[i], top)))
            .toList());
  }

  /** The outline of a step function that keeps each point's height until the next point. */
  private static Area area(String cssClass, List<Point> steps) {
    List<Point> outline = new ArrayList<>(List.of(new Point(0, HEIGHT)));
    for (Point step : steps) {
      if (step.y() != outline.getLast().y()) {
        outline.add(new Point(step.x(), outline.getLast().y()));
        outline.add(step);
      }
    }
    outline.add(new Point(TimeAxis.WIDTH, outline.getLast().y()));
    outline.add(new Point(TimeAxis.WIDTH, HEIGHT));
    return new Area(cssClass, outline);
  }

  private static double y(double value, double top) {
    return HEIGHT - HEIGHT * value / top;
  }

  /**
   * Divides the time axis into {@link #BUCKETS} parts of equal width, and returns the counter's
   * growth per millisecond in each part.
   */
  private double[] rates(ToLongFunction<ClusterSample> counter) {
    double[] rates = new double[BUCKETS];
    ClusterSample previous = samples.at(Duration.ZERO);
    for (int i = 0; i < BUCKETS; i++) {
      ClusterSample sample = samples.at(axis.time(BUCKET_WIDTH * (i + 1)));
      long millis = sample.at().minus(previous.at()).toMillis();
      long growth = counter.applyAsLong(sample) - counter.applyAsLong(previous);
      rates[i] = millis > 0 ? (double) growth / millis : i > 0 ? rates[i - 1] : 0;
      previous = sample;
    }
    return rates;
  }

  /**
   * Returns the position of each entry's marker, in percent of the width. Markers that would
   * overlap are moved {@code spacing} apart, or less if they would not all fit.
   */
  private double[] spread(List<Entry> entries, double spacing) {
    double distance = Math.min(spacing, 100.0 / Math.max(1, entries.size()));
    double[] positions = new double[entries.size()];
    double lowest = 0;
    for (int i = 0; i < positions.length; i++) {
      positions[i] = Math.max(lowest, 100 * axis.x(entries.get(i).at()) / TimeAxis.WIDTH);
      lowest = positions[i] + distance;
    }
    double highest = 100;
    for (int i = positions.length - 1; i >= 0; i--) {
      positions[i] = Math.min(positions[i], highest);
      highest = positions[i] - distance;
    }
    return positions;
  }
}
