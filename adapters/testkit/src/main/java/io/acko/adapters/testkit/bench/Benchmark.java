package io.acko.adapters.testkit.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Measures the operator's startup, common operations and idle cost. */
public final class Benchmark {
  private static final String NAME = "bench";
  private static final int SIZE = 3;

  /**
   * How many starts are measured. The median is reported, because the API server is cold on the
   * first start.
   */
  private static final int STARTS = 3;

  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /**
   * The wait between the end of an operation and the reading of its cost. The operator can still
   * write to the API server after the phase is Completed, and those writes must be counted.
   */
  private static final Duration SETTLING = Duration.ofSeconds(10);

  private final Path kubeconfig;
  private final Duration quiet;
  private final boolean full;
  private final List<String> options;
  private final Consumer<String> progress;

  /**
   * Creates a benchmark.
   *
   * @param quiet how long to measure idle cost
   * @param full false to measure only one start and to skip scaling
   * @param options the operator's JVM options
   * @param progress receives one line per step
   */
  public Benchmark(
      Path kubeconfig,
      Duration quiet,
      boolean full,
      List<String> options,
      Consumer<String> progress) {
    this.kubeconfig = kubeconfig;
    this.quiet = quiet;
    this.full = full;
    this.options = List.copyOf(options);
    this.progress = progress;
  }

  /**
   * Runs the benchmark.
   *
   * @throws IllegalStateException if the Kubernetes cluster has real nodes, or a step times out
   */
  public BenchmarkReport measure() {
    try (BenchmarkEnvironment environment = BenchmarkEnvironment.open(kubeconfig, SIZE + 1)) {
      int starts = full ? STARTS : 1;
      BenchmarkResults.Start start =
          IntStream.range(0, starts)
              .mapToObj(number -> start(environment, "first-" + number))
              .sorted(Comparator.comparing(BenchmarkResults.Start::firstReconcile))
              .toList()
              .get(starts / 2);
      try (MeasuredOperator operator = operator(environment)) {
        operator.awaitMetrics();
        List<OperationMeasurement> jobs = jobs(environment, operator);
        return new BenchmarkReport(new BenchmarkResults(start, jobs), options);
      }
    }
  }

  private MeasuredOperator operator(BenchmarkEnvironment environment) {
    return MeasuredOperator.start(kubeconfig, environment.namespace(), options);
  }

  /** Measures a start with an existing cluster, as after the operator's pod was rescheduled. */
  private BenchmarkResults.Start start(BenchmarkEnvironment environment, String cluster) {
    environment.apply(Specs.memory(cluster, 1, "a"));
    try (MeasuredOperator operator = operator(environment)) {
      BenchmarkEnvironment.await(
          "the first status", TIMEOUT, () -> environment.isReported(cluster));
      Duration start = operator.age();
      progress.accept("the operator started in " + start.toMillis() + " ms");
      // To find when the first reconcile began, its duration is subtracted. The metric is a sum
      // over all reconciles, so this works only if exactly one has finished. Otherwise the time
      // of the first status is used.
      ResourceUsage first = operator.cost();
      environment.removeAll(TIMEOUT);
      return new BenchmarkResults.Start(
          first.reconciles() == 1 ? start.minus(first.reconcileTime()) : start, start);
    }
  }

  private List<OperationMeasurement> jobs(
      BenchmarkEnvironment environment, MeasuredOperator operator) {
    List<OperationMeasurement> jobs = new ArrayList<>();
    jobs.add(job(environment, operator, "create three nodes", one(SIZE, "a")));
    Set<String> firstPods = environment.podUids();
    jobs.add(job(environment, operator, "restart three nodes", one(SIZE, "b")));
    if (!Collections.disjoint(firstPods, environment.podUids())) {
      throw new IllegalStateException("the measured restart did not replace every pod");
    }
    if (full) {
      jobs.add(job(environment, operator, "scale from three to four", one(SIZE + 1, "b")));
      jobs.add(job(environment, operator, "scale from four to three", one(SIZE, "b")));
    }
    jobs.add(idle(operator));
    environment.removeAll(TIMEOUT);
    return jobs;
  }

  private static List<String> one(int size, String round) {
    return List.of(Specs.memory(NAME, size, round));
  }

  /** Measures from applying the first spec until all clusters are Completed. */
  private OperationMeasurement job(
      BenchmarkEnvironment environment,
      MeasuredOperator operator,
      String name,
      List<String> specs) {
    progress.accept(name);
    ResourceUsage before = operator.cost();
    long began = System.nanoTime();
    specs.forEach(environment::apply);
    environment.awaitComplete(specs.size(), TIMEOUT);
    Duration took = Duration.ofNanos(System.nanoTime() - began);
    rest(SETTLING);
    return report(new OperationMeasurement(name, took, operator.cost().since(before)));
  }

  private OperationMeasurement idle(MeasuredOperator operator) {
    String name = "idle for " + quiet.toSeconds() + " s";
    progress.accept(name);
    ResourceUsage before = operator.cost();
    rest(quiet);
    return report(new OperationMeasurement(name, quiet, operator.cost().since(before)));
  }

  private OperationMeasurement report(OperationMeasurement job) {
    progress.accept(BenchmarkReport.sentence(job));
    return job;
  }

  static void rest(Duration time) {
    try {
      TimeUnit.NANOSECONDS.sleep(time.toNanos());
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", ended);
    }
  }
}
