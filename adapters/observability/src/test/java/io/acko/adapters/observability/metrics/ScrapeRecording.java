package io.acko.adapters.observability.metrics;

import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.Problem.Severity;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Recorded scrapes of a target, by default an operator with a stable three-node cluster. A scenario
 * overrides the values of some series. Overriding a missing series fails, so no scenario can rely
 * on a metric that does not exist.
 */
final class ScrapeRecording {
  static final Duration SCRAPE_INTERVAL = Duration.ofMinutes(1);
  static final Instant BEGIN = Clusters.NOON;
  private static final int SCRAPES = 151;
  private static final String OPERATOR_TARGET = "job=acko instance=10.0.0.7:8080";

  /** Recorded once and shared by all scenarios. */
  private static final Map<String, double[]> OPERATOR =
      record(new OperatorMetricsFixture(TestCluster.stable(3))::next);

  /** The exporter's output for a namespace in memory and one on disk, both half full. */
  private static final String EXPORTER =
      """
      aerospike_node_up{build="8.1.2.0",cluster_name="demo",%3$sservice="%1$s:3000"} 1
      aerospike_node_stats_cluster_size{cluster_name="demo",service="%1$s:3000"} %2$d
      aerospike_namespace_stop_writes{cluster_name="demo",ns="hot",service="%1$s:3000",storage_engine="memory"} 0
      aerospike_namespace_stop_writes{cluster_name="demo",ns="cold",service="%1$s:3000",storage_engine="device"} 0
      aerospike_namespace_data_used_pct{cluster_name="demo",ns="hot",service="%1$s:3000",storage_engine="memory"} 50
      aerospike_namespace_data_used_pct{cluster_name="demo",ns="cold",service="%1$s:3000",storage_engine="device"} 50
      aerospike_namespace_storage_engine_stop_writes_used_pct{cluster_name="demo",ns="hot",service="%1$s:3000",storage_engine="memory"} 70
      aerospike_namespace_storage_engine_stop_writes_used_pct{cluster_name="demo",ns="cold",service="%1$s:3000",storage_engine="device"} 70
      """;

  /** The value of each series in each scrape; NaN where it is absent. */
  private final Map<String, double[]> series;

  private final List<String> targetLabels;
  private double[] up = sample(_ -> 1);

  /** Creates a recording of the operator. */
  ScrapeRecording() {
    this(OPERATOR, OPERATOR_TARGET);
  }

  private ScrapeRecording(Map<String, double[]> series, String target) {
    this.series = new TreeMap<>(series);
    this.targetLabels = new ArrayList<>(List.of(target.split(" ")));
  }

  /** Records the operator while a script, which gets the elapsed time, changes its cluster. */
  static ScrapeRecording ofOperator(TestCluster cluster, Consumer<Duration> script) {
    OperatorMetricsFixture operator = new OperatorMetricsFixture(cluster);
    Supplier<String> scrape =
        () -> {
          script.accept(Duration.between(BEGIN, cluster.now()));
          return operator.next();
        };
    return new ScrapeRecording(record(scrape), OPERATOR_TARGET);
  }

  /**
   * Creates a recording of the exporter of a stable node, as a ServiceMonitor scrapes it. Odd
   * ordinals have the labels of exporter 1.34.0, and even ones those of 1.16.1.
   */
  static ScrapeRecording ofExporter(int ordinal, int clusterSize) {
    String job = new ObjectNames(Clusters.KEY).metricsService().name();
    String address = "10.0.0." + (ordinal + 1);
    return of(
        "job=%1$s service=%1$s namespace=data pod=demo-0-%2$d instance=%3$s:9145"
            .formatted(job, ordinal, address),
        EXPORTER.formatted(address, clusterSize, ordinal % 2 == 1 ? "node_id=\"A1\"," : ""));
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
    return withProblem(reason, reason.category().severity(), value);
  }

  ScrapeRecording withProblem(Reason reason, Severity severity, ToDoubleFunction<Duration> value) {
    series.put(
        "%s{name=\"demo\",namespace=\"data\",reason=\"%s\",severity=\"%s\"}"
            .formatted(Metric.PROBLEM.text(), reason.text(), severity.text()),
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
