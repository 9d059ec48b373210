package io.acko.adapters.testkit.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Measures one operator with many single-node clusters. The operator queries the simulated servers
 * over TCP, so the idle cost includes the polls.
 */
public final class FleetBenchmark {
  private static final Duration TIMEOUT = Duration.ofMinutes(20);
  private static final Duration REPORT_TIMEOUT = Duration.ofMinutes(1);
  private static final int SPEC_CHANGES = 5;

  /**
   * The wait before the idle cost is measured. A minor status change is written up to 15 s after
   * the phase is Completed.
   */
  private static final Duration SETTLING = Duration.ofSeconds(16);

  private final Path kubeconfig;
  private final Duration quiet;
  private final List<String> options;
  private final Consumer<String> progress;

  /**
   * @param quiet how long to measure the idle cost
   * @param options the operator's JVM options
   * @param progress receives one line per step
   */
  public FleetBenchmark(
      Path kubeconfig, Duration quiet, List<String> options, Consumer<String> progress) {
    this.kubeconfig = kubeconfig;
    this.quiet = quiet;
    this.options = options;
    this.progress = progress;
  }

  /**
   * Measures the operator with a growing number of clusters. For the sizes 10 and 50, for example,
   * it creates 10 clusters and measures, then adds 40 and measures again. The sizes must be
   * ascending.
   *
   * @param results receives the measurement of each size as soon as it is complete
   */
  public void measure(List<Integer> sizes, Consumer<FleetMeasurement> results) {
    try (BenchmarkEnvironment environment =
        BenchmarkEnvironment.open(kubeconfig, sizes.getLast())) {
      int existing = 0;
      MeasuredOperator operator = start(environment);
      try {
        for (int clusters : sizes) {
          int first = existing;
          OperationMeasurement creation =
              measure(operator, "create", () -> create(environment, first, clusters));
          Benchmark.rest(SETTLING);
          OperationMeasurement idle = measure(operator, "idle", () -> Benchmark.rest(quiet));
          OptionalLong resident = operator.residentBytes();
          long heap = operator.heapAfterGc();
          Duration reaction = reaction(environment, clusters, /* paused= */ true);
          operator.close();
          operator = start(environment);
          OperationMeasurement restart = awaitFirstReconciles(operator, clusters);
          // Resumes the clusters that the first call of reaction() paused.
          var _ = reaction(environment, clusters, /* paused= */ false);
          Duration notice =
              time(() -> environment.muteUntilReported(name(clusters - 1), REPORT_TIMEOUT));
          results.accept(
              new FleetMeasurement(
                  clusters,
                  clusters - first,
                  creation,
                  idle,
                  heap,
                  resident,
                  reaction,
                  notice,
                  restart));
          existing = clusters;
        }
      } finally {
        operator.close();
      }
    }
  }

  private MeasuredOperator start(BenchmarkEnvironment environment) {
    MeasuredOperator operator =
        MeasuredOperator.start(kubeconfig, environment.namespace(), options);
    operator.awaitMetrics();
    return operator;
  }

  private static void create(BenchmarkEnvironment environment, int first, int clusters) {
    IntStream.range(first, clusters).forEach(i -> environment.apply(Specs.memory(name(i), 1, "a")));
    environment.awaitComplete(clusters, TIMEOUT);
  }

  /**
   * Sets {@code spec.paused} on a few clusters, and returns the median time until the status shows
   * the change.
   */
  private static Duration reaction(BenchmarkEnvironment environment, int clusters, boolean paused) {
    List<Duration> times =
        IntStream.range(0, Math.min(SPEC_CHANGES, clusters))
            .mapToObj(
                i -> time(() -> environment.pauseAndAwaitReport(name(i), paused, REPORT_TIMEOUT)))
            .sorted()
            .toList();
    return times.get(times.size() / 2);
  }

  private OperationMeasurement awaitFirstReconciles(MeasuredOperator operator, int clusters) {
    BenchmarkEnvironment.await(
        "a reconcile of every cluster",
        TIMEOUT,
        () -> {
          Benchmark.rest(Duration.ofMillis(500)); // A scrape is not free.
          return operator.count("acko_last_reconcile_attempt_timestamp_seconds") >= clusters;
        });
    return report(new OperationMeasurement("restart", operator.age(), operator.cost()));
  }

  private OperationMeasurement measure(MeasuredOperator operator, String name, Runnable action) {
    ResourceUsage before = operator.cost();
    Duration took = time(action);
    return report(new OperationMeasurement(name, took, operator.cost().since(before)));
  }

  private OperationMeasurement report(OperationMeasurement job) {
    progress.accept(job.name() + BenchmarkReport.sentence(job));
    return job;
  }

  private static Duration time(Runnable action) {
    long began = System.nanoTime();
    action.run();
    return Duration.ofNanos(System.nanoTime() - began);
  }

  private static String name(int number) {
    return "bench-" + number;
  }
}
