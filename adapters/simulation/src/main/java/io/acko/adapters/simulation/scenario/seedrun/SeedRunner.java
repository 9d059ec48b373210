package io.acko.adapters.simulation.scenario.seedrun;

import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.Simulation;
import io.acko.adapters.simulation.scenario.SimulationResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Runs a range of seeds on all cores and reports progress. */
public final class SeedRunner {
  private final LongFunction<Scenario> scenarios;
  private final Function<Scenario, SimulationResult> run;
  private final Progress progress;

  public SeedRunner(LongFunction<Scenario> scenarios, Progress progress) {
    this(scenarios, Simulation::run, progress);
  }

  /** Creates a runner with a custom function to run each scenario. */
  public SeedRunner(
      LongFunction<Scenario> scenarios,
      Function<Scenario, SimulationResult> runScenario,
      Progress progress) {
    this.scenarios = scenarios;
    this.run = runScenario;
    this.progress = progress;
  }

  /** Runs {@code count} seeds. An exception in any run aborts all of them. */
  public SeedRunSummary run(long from, long count) {
    long began = System.nanoTime();
    int cores = Runtime.getRuntime().availableProcessors();
    SeedResultCollector results = new SeedResultCollector();
    AtomicLong next = new AtomicLong(from);
    // A simulation runs each reconcile on a virtual thread. The workers are virtual threads too, so
    // that passing control between the two needs no context switch in the operating system.
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> workers = new ArrayList<>();
      for (int i = 0; i < cores; i++) {
        workers.add(threads.submit(() -> work(next, from + count, count, results, began)));
      }
      for (Future<?> worker : workers) {
        await(worker, next, from + count);
      }
    }
    return results.summary(since(began));
  }

  private void work(AtomicLong next, long end, long all, SeedResultCollector results, long began) {
    for (long seed = next.getAndIncrement(); seed < end; seed = next.getAndIncrement()) {
      long start = System.nanoTime();
      SimulationResult outcome = run.apply(scenarios.apply(seed));
      synchronized (results) {
        results.add(outcome, since(start));
        progress.onProgress(results.executed(), all, results.failures(), since(began));
      }
    }
  }

  private static void await(Future<?> worker, AtomicLong next, long end) {
    try {
      worker.get();
    } catch (ExecutionException broken) {
      next.set(end);
      throw new IllegalStateException("a simulation run threw an exception", broken.getCause());
    } catch (InterruptedException stopped) {
      next.set(end);
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while running seeds", stopped);
    }
  }

  private static Duration since(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos);
  }

  /** Called after every run, never concurrently. */
  public interface Progress {
    Progress NONE = (_, _, _, _) -> {};

    void onProgress(long done, long all, long failed, Duration took);
  }
}
