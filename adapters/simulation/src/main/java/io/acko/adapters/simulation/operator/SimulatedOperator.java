package io.acko.adapters.simulation.operator;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.engine.World;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.application.reconcile.PortRequest;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.reconcile.Reconciler;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** An operator that lives, dies and is started again with nothing in its memory. */
public final class SimulatedOperator {
  private final World world;
  private final SimulatedKubernetes kubernetes;
  private final SimulatedAerospike fabric;
  private final SimulatedLease lease = new SimulatedLease();
  private final OperatorClock clock;
  private final List<OperatorListener> watches = new ArrayList<>();
  private Optional<OperatorInstance> life = Optional.empty();
  private int sleepers;
  private CrashPlan crashes = CrashPlan.NEVER;
  private InjectedBug sabotage = InjectedBug.NONE;
  private final Duration downtime = Duration.ofSeconds(3);
  private KubernetesPorts.Connector connector = this::atThePorts;
  private OperatorWiring wiring = OperatorWiring.DIRECT;
  private AerospikeInfoReader probe;
  private Supplier<Duration> slowness = () -> Duration.ZERO;
  private long writesBegun;
  private String version = "simulated";

  public SimulatedOperator(World world, SimulatedKubernetes kubernetes, SimulatedAerospike fabric) {
    this.world = world;
    this.kubernetes = kubernetes;
    this.fabric = fabric;
    this.probe = fabric.nodes();
    this.clock = new OperatorClock(world);
  }

  public SimulatedLease lease() {
    return lease;
  }

  /** The clock that it goes by. */
  public OperatorClock clock() {
    return clock;
  }

  /** How much longer each call takes than it would by itself. */
  public void slowDownBy(Supplier<Duration> latency) {
    slowness = latency;
  }

  public void watch(OperatorListener watch) {
    watches.add(watch);
  }

  public void crashBy(CrashPlan plan) {
    crashes = plan;
  }

  /** Plants a fault. */
  public void sabotage(InjectedBug planted) {
    sabotage = planted;
  }

  public boolean isAlive() {
    return life.isPresent();
  }

  /** Starts a fresh process. */
  public void start() {
    if (life.isEmpty()) {
      world.note("operator", "started", "");
      Reconciler reconciliation = new Reconciler(version, CircuitBreakerConfig.DEFAULT);
      life = Optional.of(new OperatorInstance(this, reconciliation, wiring));
    }
  }

  /** Ends the process where it is, and starts another later. */
  public void crash() {
    if (life.isPresent()) {
      world.note("operator", "died", "");
      life.get().end();
      life = Optional.empty();
      watches.forEach(OperatorListener::died);
      world.after(downtime, this::start);
    }
  }

  /** Ends the process; the next is of another build, for which every input is new. */
  public void upgrade() {
    watches.forEach(watch -> watch.upgradedFrom(version));
    version += "+";
    crash();
  }

  /** From now on processes reach Kubernetes by this way instead of directly. */
  public void connectBy(KubernetesPorts.Connector way) {
    connector = way;
  }

  /** From now on processes ask this of the servers, instead of the simulated ones themselves. */
  public void probeBy(AerospikeInfoReader own) {
    probe = own;
  }

  /** Sets how the processes that start from now on are wired. */
  public void wireBy(OperatorWiring replacement) {
    wiring = replacement;
  }

  AerospikeInfoReader probe() {
    return probe;
  }

  KubernetesPorts connect(Consumer<ClusterKey> onChange) {
    return connector.connect(onChange);
  }

  private KubernetesPorts atThePorts(Consumer<ClusterKey> onChange) {
    return new OperatorProcess(world, kubernetes, fabric, leadership(), onChange);
  }

  /** The lease, unless the operator is one that does not mind it. */
  LeaderStatus leadership() {
    return () -> lease.holds() || !sabotage.mindsTheLease();
  }

  /** The process stands still for a while, and goes on as if no time had passed. */
  public void pause(Duration length) {
    life.ifPresent(one -> one.pauseFor(length));
  }

  /**
   * The process stands still for so long that another takes over. What it had decided to write when
   * it stopped, it writes when it wakes, since it had asked for its lease just before; then it
   * ends.
   */
  public void overtakeAfter(Duration lease, Duration pause) {
    life.ifPresent(
        old -> {
          old.pauseFor(pause);
          world.after(lease, () -> overtake(old));
          sleepers++;
          world.after(pause, () -> wake(old));
        });
  }

  private void wake(OperatorInstance old) {
    old.writeLate();
    sleepers--;
  }

  /** Whether a process stands still that may yet do what it decided before it was overtaken. */
  public boolean mayWriteLate() {
    return sleepers > 0;
  }

  /** The calls that the process is about to make. */
  public List<PortRequest> decided() {
    return life.map(OperatorInstance::decided).orElse(List.of());
  }

  private void overtake(OperatorInstance old) {
    if (life.equals(Optional.of(old))) {
      world.note("operator", "overtaken", "");
      old.leave();
      life = Optional.empty();
      watches.forEach(OperatorListener::died);
      start();
    }
  }

  Duration slowness() {
    return slowness.get();
  }

  World world() {
    return world;
  }

  SimulatedKubernetes kubernetes() {
    return kubernetes;
  }

  SimulatedAerospike fabric() {
    return fabric;
  }

  List<OperatorListener> watches() {
    return watches;
  }

  InjectedBug sabotage() {
    return sabotage;
  }

  CrashPlan.Moment crashAtNextWrite() {
    return crashes.at(++writesBegun);
  }
}
