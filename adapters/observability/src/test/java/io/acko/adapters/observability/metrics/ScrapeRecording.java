package io.acko.adapters.observability.metrics;

import io.acko.domain.Clusters;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Recorded scrapes of an operator that manages a stable three-node cluster. A scenario overrides
 * the values of some series. Overriding a missing series fails, so no scenario can rely on a metric
 * that does not exist.
 */
final class ScrapeRecording {
  static final Duration SCRAPE_INTERVAL = Duration.ofMinutes(1);
  static final Instant BEGIN = Clusters.NOON.plus(SCRAPE_INTERVAL.multipliedBy(5));
  private static final int SCRAPES = 151;

  /** Recorded once and shared by all scenarios. */
  private static final Map<String, double[]> OPERATOR = record(new OperatorMetricsFixture()::next);

  /** The value of each series in each scrape; NaN where it is absent. */
  private final Map<String, double[]> series;

  private final List<String> targetLabels;
  private double[] up = sample(_ -> 1);

  /** Creates a recording of the operator. */
  ScrapeRecording() {
    this(OPERATOR, "job=acko instance=10.0.0.7:8080");
  }

  private ScrapeRecording(Map<String, double[]> series, String target) {
    this.series = new TreeMap<>(series);
    this.targetLabels = new ArrayList<>(List.of(target.split(" ")));
  }

  /** Creates a recording of a target with these labels that always returns the same scrape. */
  static ScrapeRecording of(String target, String scrape) {
    return new ScrapeRecording(record(() -> scrape), target);
  }

  /**
   * Sets the series that start with this pattern to a function of the elapsed time; NaN removes
   * them.
   */
  ScrapeRecording with(String line, ToDoubleFunction<Duration> value) {
    Pattern pattern = Pattern.compile(line);
    List<String> names =
        series.keySet().stream().filter(name -> pattern.matcher(name).lookingAt()).toList();
    if (names.isEmpty()) {
      throw new IllegalArgumentException("no series matches " + line);
    }
    names.forEach(name -> series.put(name, sample(value)));
    return this;
  }

  ScrapeRecording withProblem(Reason reason, ToDoubleFunction<Duration> value) {
    series.put(
        "%s{name=\"demo\",namespace=\"data\",reason=\"%s\",severity=\"%s\"}"
            .formatted(Metric.PROBLEM.text(), reason.text(), reason.category().severity().text()),
        sample(value));
    return this;
  }

  ScrapeRecording with(String line, double value) {
    return with(line, _ -> value);
  }

  /** Simulates {@code honor_labels: false}. */
  ScrapeRecording renamingLabels() {
    targetLabels.add("namespace=acko-system");
    return this;
  }

  /** Sets whether scrapes succeed (1) or fail (0). */
  ScrapeRecording up(ToDoubleFunction<Duration> is) {
    up = sample(is);
    return this;
  }

  /** Returns these metrics and {@code up} as the {@code input_series} of a promtool test. */
  List<JsonObject> inputSeries(Set<String> metrics) {
    List<JsonObject> input = new ArrayList<>();
    input.add(stored("up", i -> up[i]));
    series.forEach(
        (name, values) -> {
          if (metrics.contains(name.split("\\{", 2)[0])) {
            input.add(stored(name, i -> up[i] == 1 ? values[i] : Double.NaN));
          }
        });
    return input;
  }

  private JsonObject stored(String name, IntToDoubleFunction valueOfScrape) {
    String values =
        IntStream.range(0, SCRAPES)
            .mapToDouble(valueOfScrape)
            .mapToObj(value -> Double.isNaN(value) ? "stale" : String.valueOf(value))
            .collect(Collectors.joining(" "));
    return JsonObject.ofTexts(Map.of("series", withTargetLabels(name), "values", values));
  }

  /** Like Prometheus, renames a scraped label that the target also has. */
  private String withTargetLabels(String name) {
    String result = name.contains("{") ? name : name + "{}";
    for (String label : targetLabels) {
      String[] pair = label.split("=", 2);
      result = result.replaceFirst("(?<=[{,])" + pair[0] + "=", "exported_$0");
      result = result.replaceFirst("\\{", "{%s=\"%s\",".formatted(pair[0], pair[1]));
    }
    return result;
  }

  private static double[] sample(ToDoubleFunction<Duration> value) {
    return IntStream.range(0, SCRAPES)
        .mapToObj(SCRAPE_INTERVAL::multipliedBy)
        .mapToDouble(value)
        .toArray();
  }

  private static Map<String, double[]> record(Supplier<String> scrape) {
    Map<String, double[]> series = new TreeMap<>();
    for (int i = 0; i < SCRAPES; i++) {
      for (String line : scrape.get().lines().filter(text -> !text.startsWith("#")).toList()) {
        int space = line.lastIndexOf(' ');
        double[] values =
            series.computeIfAbsent(line.substring(0, space), _ -> sample(_ -> Double.NaN));
        values[i] = Double.parseDouble(line.substring(space + 1));
      }
    }
    return series;
  }
}
