package io.acko.adapters.simulation.operator;

import com.google.inject.Module;
import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.application.reconcile.IoRequest;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs the operator in the simulation, with crashes, pauses, upgrades and leader changes. */
public final class SimulatedOperator {
  private final SimulationEngine engine;
  private final SimulatedKubernetes kubernetes;
  private final SimulatedAerospike aerospike;
  private final SimulatedLease lease = new SimulatedLease();
  private final OperatorClock clock;
  private final List<OperatorListener> listeners = new ArrayList<>();
  private Optional<OperatorInstance> instance = Optional.empty();
  private int pausedLeaders;
  private CrashPlan crashes = CrashPlan.NEVER;
  private InjectedBug injectedBug = InjectedBug.NONE;
  private final Duration downtime = Duration.ofSeconds(3);
  private KubernetesPorts.Connector connector = this::inMemoryPorts;
  private ReconcileDelays delays = ReconcileDelays.DEFAULT;
  private String image = "acko:simulated";
  private final List<Module> overrides = new ArrayList<>();
  private Supplier<Duration> slowness = () -> Duration.ZERO;
  private long writesBegun;
  private long injectedDelays;
  private String version = "simulated";

  public SimulatedOperator(
      SimulationEngine engine, SimulatedKubernetes kubernetes, SimulatedAerospike aerospike) {
    this.engine = engine;
    this.kubernetes = kubernetes;
    this.aerospike = aerospike;

    this.clock = new OperatorClock(engine);
  }

  public SimulatedLease lease() {
    return lease;
  }

  public OperatorClock clock() {
    return clock;
  }

  /** Adds latency to every port request. */
  public void slowDownBy(Supplier<Duration> latency) {
    slowness = latency;
  }

  public void addListener(OperatorListener watch) {
    listeners.add(watch);
  }

  public void setCrashPlan(CrashPlan plan) {
    crashes = plan;
  }

  public void injectedBug(InjectedBug injected) {
    injectedBug = injected;
  }

  public boolean isAlive() {
    return instance.isPresent();
  }

  /** Sets the poll interval from the next start of the operator on. */
  public void setPollInterval(Duration interval) {
    delays = new ReconcileDelays(delays.stabilityWindow(), delays.scaleDownDelay(), interval);
  }

  /** Sets the operator's own image from its next start on. */
  public void setImage(String name) {
    image = name;
  }

  String image() {
    return image;
  }

  public void start() {
    if (instance.isEmpty()) {
      engine.addTrace("operator", "started", "");
      ReconcilePlanner reconciliation =
          new ReconcilePlanner(version, CircuitBreakerConfig.DEFAULT, delays);
      instance = Optional.of(new OperatorInstance(this, reconciliation));
    }
  }

  /** Makes a reconcile of the cluster due, as a watch event does. */
  public void enqueue(ClusterKey key) {
    instance.ifPresent(one -> one.changed(key));
  }

  /** Kills the process and starts a new one after a delay. */
  public void crash() {
    if (instance.isPresent()) {
      stop();
      engine.after(downtime, this::start);
    }
  }

  /** Kills the process without starting a new one. */
  public void stop() {
    if (instance.isPresent()) {
      engine.addTrace("operator", "crashed", "");
      instance.get().end();
      instance = Optional.empty();
      listeners.forEach(OperatorListener::onCrash);
    }
  }

  /** Restarts the operator with a new version. */
  public void upgrade() {
    listeners.forEach(watch -> watch.upgradedFrom(version));
    version += "+";
    crash();
  }

  /** Replaces the Kubernetes ports of future processes. */
  public void setConnector(KubernetesPorts.Connector way) {
    connector = way;
  }

  /** Replaces bindings of the simulated adapters in future processes. */
  public void override(Module module) {
    overrides.add(module);
  }

  List<Module> overrides() {
    return overrides;
  }

  KubernetesPorts connect(Consumer<ClusterKey> onChange) {
    return connector.connect(onChange);
  }

  private KubernetesPorts inMemoryPorts(Consumer<ClusterKey> onChange) {
    return new OperatorProcess(engine, kubernetes, aerospike, leadership(), onChange);
  }

  /**
   * Returns whether the operator considers itself the leader. With an injected bug that ignores the
   * lease, it always does.
   */
  LeaderStatus leadership() {
    return () -> lease.isLeader() || !injectedBug.respectsLease();
  }

  /** Pauses the process, as a long garbage collection would. */
  public void pause(Duration length) {
    instance.ifPresent(one -> one.pauseFor(length));
  }

  /** Returns whether a process runs, is not paused, and holds the lease. */
  public boolean canWork() {
    return lease.isLeader() && instance.filter(one -> !one.isPaused()).isPresent();
  }

  /** Returns how often {@link #slowDownBy} has delayed a request or a response. */
  public long injectedDelays() {
    return injectedDelays;
  }

  /**
   * Pauses the process for so long that a new leader takes over. When the old process resumes, it
   * sends its pending writes and exits.
   *
   * @param lease the time until the new leader starts
   * @param pause the time until the old process resumes
   */
  public void replaceLeaderAfter(Duration lease, Duration pause) {
    instance.ifPresent(
        old -> {
          old.pauseFor(pause);
          engine.after(lease, () -> replace(old));
          pausedLeaders++;
          engine.after(pause, () -> wake(old));
        });
  }

  private void wake(OperatorInstance old) {
    old.sendDelayedWrites();
    pausedLeaders--;
  }

  /** Whether a paused former leader may still send a delayed write. */
  public boolean hasDelayedWrites() {
    return pausedLeaders > 0;
  }

  /** Returns the requests that the process is about to send. */
  public List<IoRequest> pendingRequests() {
    return instance.map(OperatorInstance::pendingRequests).orElse(List.of());
  }

  private void replace(OperatorInstance old) {
    if (instance.equals(Optional.of(old))) {
      engine.addTrace("operator", "replaced", "");
      old.markReplaced();
      instance = Optional.empty();
      listeners.forEach(OperatorListener::onCrash);
      start();
    }
  }

  Duration slowness() {
    Duration delay = slowness.get();
    if (delay.isPositive()) {
      injectedDelays++;
    }
    return delay;
  }

  SimulationEngine engine() {
    return engine;
  }

  SimulatedKubernetes kubernetes() {
    return kubernetes;
  }

  SimulatedAerospike aerospike() {
    return aerospike;
  }

  List<OperatorListener> listeners() {
    return listeners;
  }

  InjectedBug injectedBug() {
    return injectedBug;
  }

  CrashPlan.CrashPoint crashAtNextWrite() {
    return crashes.at(++writesBegun);
  }
}
