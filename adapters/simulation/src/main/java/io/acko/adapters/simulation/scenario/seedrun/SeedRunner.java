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
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Runs a range of seeds on all cores and reports progress. */
public final class SeedRunner {
  /** A seed normally takes seconds, so one that takes this long hangs. */
  private static final Duration TIME_LIMIT = Duration.ofMinutes(10);

  private final LongFunction<Scenario> scenarios;
  private final Function<Scenario, SimulationResult> run;
  private final Progress progress;

  public SeedRunner(LongFunction<Scenario> scenarios, Progress progress) {
    this(scenarios, SeedRunner::runWithTimeLimit, progress);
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

  /**
   * Runs one scenario.
   *
   * @throws IllegalStateException if the run throws an exception or hangs
   */
  public static SimulationResult runWithTimeLimit(Scenario scenario) {
    return runWithin(scenario, TIME_LIMIT);
  }

  static SimulationResult runWithin(Scenario scenario, Duration limit) {
    String name = scenario.profile().text() + " seed " + scenario.seed();
    FutureTask<SimulationResult> task = new FutureTask<>(() -> Simulation.run(scenario));
    // A simulation runs each reconcile on a virtual thread. It runs on a virtual thread itself, so
    // that passing control between the two needs no context switch in the operating system.
    Thread.startVirtualThread(task);
    try {
      return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException broken) {
      throw new IllegalStateException(name + " threw " + broken.getCause(), broken);
    } catch (TimeoutException hangs) {
      task.cancel(/* mayInterruptIfRunning= */ true);
      throw new IllegalStateException(name + " hangs: it has not ended within " + limit, hangs);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while running " + name, stopped);
    }
  }

  /** Runs {@code count} seeds. An exception in any run aborts all of them. */
  public SeedRunSummary run(long from, long count) {
    long began = System.nanoTime();
    int cores = Runtime.getRuntime().availableProcessors();
    SeedResultCollector results = new SeedResultCollector();
    AtomicLong next = new AtomicLong(from);
    // The workers are platform threads, because runs that hang can keep all virtual threads from
    // running, and a worker must still notice the time limit then.
    try (ExecutorService threads = Executors.newFixedThreadPool(cores)) {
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
      throw new IllegalStateException("a simulation run did not end normally", broken.getCause());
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
