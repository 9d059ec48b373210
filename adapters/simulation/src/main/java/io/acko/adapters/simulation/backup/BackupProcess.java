package io.acko.adapters.simulation.backup;

import io.acko.adapters.crd.cron.UnixCronCalendar;
import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.operator.OperatorProcess;
import io.acko.adapters.simulation.operator.StoreBackupRepository;
import io.acko.adapters.simulation.operator.StoreJobRepository;
import io.acko.application.port.kubernetes.JobRepository;
import io.acko.application.port.runtime.ReconcileExecutor;
import io.acko.application.queue.BackupLoop;
import io.acko.application.usecase.ReconcileBackup;
import io.acko.domain.backup.BackupPlanner;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The backup loop of one operator process, on simulated adapters. */
public final class BackupProcess implements ReconcileExecutor {

  /**
   * How far the cache lags behind the API server. It is deliberately longer than the spacing of
   * reconciles, so that some reconciles see a stale status.
   */
  private static final Duration CACHE_LAG = Duration.ofMillis(1500);

  private final SimulationEngine engine;
  private final OperatorProcess clusters;
  private final BackupLoop loop;
  private boolean alive = true;

  /** Counts the calls of {@link #wakeAt}. Only the timer of the latest call takes effect. */
  private long timers;

  /**
   * Starts the process.
   *
   * @param bug lets a test replace the Job repository with a faulty one, to verify that the
   *     simulation detects the bug
   * @param problems receives what the process would log
   */
  public BackupProcess(
      SimulationEngine engine,
      SimulatedKubernetes kubernetes,
      SimulatedAerospike aerospike,
      UnaryOperator<JobRepository> bug,
      Consumer<String> problems) {
    this.engine = engine;
    clusters = new OperatorProcess(engine, kubernetes, aerospike, () -> alive, _ -> {});
    ReconcileBackup reconcile =
        new ReconcileBackup(
            new BackupPlanner(CircuitBreakerConfig.DEFAULT, "acko"),
            new StoreBackupRepository(engine, kubernetes.api(), CACHE_LAG, this::changed),
            bug.apply(new StoreJobRepository(kubernetes.api())),
            clusters.observer(),
            clusters.unwatchedReader(),
            clusters.infoReader(),
            new UnixCronCalendar(),
            clusters.leadership(),
            clusters.time());
    loop =
        new BackupLoop(
            reconcile,
            this,
            clusters.time(),
            (key, problem) -> problems.accept(key + ": " + problem));
  }

  private void changed(BackupResource resource) {
    loop.changed(resource);
  }

  /** Ends the process, also between two writes of a reconcile. */
  public void kill() {
    alive = false;
    loop.stop();
    clusters.close();
  }

  @Override
  public void start(ClusterKey key, Runnable reconcile) {
    engine.after(Duration.ofMillis(1), reconcile);
  }

  @Override
  public void wakeAt(Instant at, Runnable wake) {
    long mine = ++timers;
    engine.at(
        at.plusMillis(1),
        () -> {
          if (mine == timers) {
            wake.run();
          }
        });
  }
}
