package io.acko.adapters.testkit.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Formats benchmark results as Markdown tables. */
public final class BenchmarkReport {
  private static final double MILLIS = 1000.0;

  private final BenchmarkResults figures;
  private final List<String> options;

  BenchmarkReport(BenchmarkResults figures, List<String> options) {
    this.figures = figures;
    this.options = List.copyOf(options);
  }

  public BenchmarkResults figures() {
    return figures;
  }

  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "Time to the first reconcile: %s, to the first status: %s"
            .formatted(
                seconds(figures.start().firstReconcile()), seconds(figures.start().firstStatus())));
    lines.add("");
    lines.add(machine());
    lines.add("");
    lines.add("| Operation | Time | Writes | Reads | Reconciles | Mean reconcile | CPU time |");
    lines.add("| --- | ---: | ---: | ---: | ---: | ---: | ---: |");
    figures.jobs().forEach(job -> lines.add(row(job)));
    return lines;
  }

  private String machine() {
    return "%d processors (%s), %s, Java %s, options: %s"
        .formatted(
            Runtime.getRuntime().availableProcessors(),
            processor(),
            System.getProperty("os.name"),
            Runtime.version().feature(),
            options.isEmpty() ? "none" : String.join(" ", options));
  }

  /** Returns a one-line summary for progress output. */
  static String sentence(OperationMeasurement job) {
    return "  %s, %d writes, %d reconciles, %s of CPU time"
        .formatted(
            seconds(job.took()),
            job.cost().writes(),
            job.cost().reconciles(),
            seconds(job.cost().cpuTime()));
  }

  private static String processor() {
    String kind = System.getProperty("os.arch");
    try (Stream<String> lines = Files.lines(Path.of("/proc/cpuinfo"))) {
      return lines
          .filter(line -> line.startsWith("model name"))
          .map(line -> line.substring(line.indexOf(':') + 1).strip())
          .findFirst()
          .orElse(kind);
    } catch (IOException notLinux) {
      return kind;
    }
  }

  private static String row(OperationMeasurement job) {
    ResourceUsage cost = job.cost();
    return "| %s | %s | %d | %d | %d | %s | %s |"
        .formatted(
            job.name(),
            seconds(job.took()),
            cost.writes(),
            cost.reads(),
            cost.reconciles(),
            millis(cost.meanReconcileTime()),
            seconds(cost.cpuTime()));
  }

  static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.2f s", time.toMillis() / MILLIS);
  }

  private static String millis(Duration time) {
    return String.format(Locale.ROOT, "%.1f ms", time.toNanos() / 1e6);
  }
}
