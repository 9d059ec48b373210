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
 *
 * @param quiet how long to measure the idle cost
 * @param options the operator's JVM options
 * @param progress receives one line per step
 */
public record FleetBenchmark(
    Path kubeconfig, Duration quiet, List<String> options, Consumer<String> progress) {
  private static final Duration TIMEOUT = Duration.ofMinutes(20);
  private static final int SPEC_CHANGES = 5;

  /** A minor status change is written up to 15 s after the phase is Completed. */
  private static final Duration SETTLING = Duration.ofSeconds(16);

  /** Runs the benchmark with a new operator process. */
  public FleetMeasurement measure(int clusters) {
    try (BenchmarkEnvironment environment = BenchmarkEnvironment.open(kubeconfig, clusters)) {
      OperationMeasurement creation;
      OperationMeasurement idle;
      long heap;
      OptionalLong resident;
      Duration reaction;
      Duration notice;
      try (MeasuredOperator operator = start(environment)) {
        creation = measure(operator, "create", () -> create(environment, clusters));
        Benchmark.rest(SETTLING);
        idle = measure(operator, "idle", () -> Benchmark.rest(quiet));
        resident = operator.residentBytes();
        heap = operator.heapAfterGc();
        reaction = reaction(environment, clusters);
        notice = time(() -> environment.muteAndAwaitReport(name(0), TIMEOUT));
        progress.accept(
            "heap " + heap + ", resident " + resident + ", " + reaction + ", " + notice);
      }
      return new FleetMeasurement(
          clusters,
          creation,
          idle,
          heap,
          resident,
          reaction,
          notice,
          restart(environment, clusters));
    }
  }

  private MeasuredOperator start(BenchmarkEnvironment environment) {
    MeasuredOperator operator =
        MeasuredOperator.start(kubeconfig, environment.namespace(), options);
    operator.awaitMetrics();
    return operator;
  }

  private static void create(BenchmarkEnvironment environment, int clusters) {
    IntStream.range(0, clusters).forEach(i -> environment.apply(Specs.memory(name(i), 1, "a")));
    environment.awaitComplete(clusters, TIMEOUT);
  }

  private static Duration reaction(BenchmarkEnvironment environment, int clusters) {
    List<Duration> times =
        IntStream.range(0, Math.min(SPEC_CHANGES, clusters))
            .mapToObj(i -> time(() -> environment.pauseAndAwaitReport(name(i), TIMEOUT)))
            .sorted()
            .toList();
    return times.get(times.size() / 2);
  }

  private OperationMeasurement restart(BenchmarkEnvironment environment, int clusters) {
    try (MeasuredOperator operator = start(environment)) {
      BenchmarkEnvironment.await(
          "a reconcile of every cluster",
          TIMEOUT,
          () -> {
            Benchmark.rest(Duration.ofSeconds(1)); // A scrape is not free.
            return operator.scrape().count("acko_reconcile_duration_seconds_count") >= clusters;
          });
      return report(new OperationMeasurement("restart", operator.age(), operator.cost()));
    }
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
