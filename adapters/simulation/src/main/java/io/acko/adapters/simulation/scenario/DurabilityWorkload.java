package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.engine.decision.FaultScheduler;
import io.acko.adapters.simulation.kubernetes.MutatingAdmission;
import io.acko.adapters.simulation.kubernetes.PodBehavior;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.scenario.EnvironmentFaults.FaultType;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;

/**
 * Makes random spec changes and lets one Aerospike node fail at a time. The oracles may excuse a
 * data loss after overlapping failures, which could hide a bug. The events are therefore spread
 * over a long time.
 */
final class DurabilityWorkload {

  private static final Duration LENGTH = Duration.ofMinutes(20);
  private static final Duration DRAIN_TIME = Duration.ofMinutes(5);
  private static final int MAX_CHANGES = 6;
  private static final int MAX_POD_FAULTS = 4;
  private static final int LOW_LIMIT_PERCENT = 2;

  /**
   * The fault types that do not lose records by themselves. Node failures are left out, because
   * {@link PodFaults} injects them one at a time. Split brain and wrong server clocks are left out,
   * because Community Edition then loses conflicting writes regardless of the operator.
   */
  static final Set<FaultType> HARMLESS =
      EnumSet.complementOf(
          EnumSet.of(
              FaultType.HOST_LOST,
              FaultType.HOST_DRAINED,
              FaultType.POD_DELETED_BY_FORCE,
              FaultType.NAMES_UNRESOLVED,
              FaultType.SERVER_CUT_OFF,
              FaultType.SERVER_CLOCK_SKEWED));

  private final SimulationEnvironment env;
  private final SimulationEngine engine;

  /**
   * Records the random values that pass through it, so that a failing run can be replayed and
   * simplified. It normally returns the drawn value, and in a replay the value from the script. If
   * the script has none, the {@code fallback} applies, or false for a flag.
   */
  private final FaultScheduler scheduler;

  private final RandomStream random;
  private boolean faultsEnabled;

  private DurabilityWorkload(SimulationEnvironment env) {
    this.env = env;
    this.engine = env.engine();
    this.scheduler = env.faultScheduler();
    this.random = engine.seed().stream("durability");
  }

  static void run(SimulationEnvironment env, HistoryLoad load) {
    new DurabilityWorkload(env).run(load);
  }

  private void run(HistoryLoad load) {
    RandomCluster cluster = new RandomCluster(env).choose();
    NodeFaults.chooseReplacement(env);
    EnvironmentFaults.installMutatingAdmission(env);
    RandomSpecChanges specChanges = new RandomSpecChanges(env);
    PodFaults podFaults = new PodFaults(env);
    SwarmFaults faults = new SwarmFaults(engine.seed(), scheduler);
    faults.stop();
    env.kubernetes().api().add(faults);
    env.kubernetes().setPodBehavior(new BadImageCrashes());
    cluster.create(load);
    fillNamespaces();
    enableFaults(faults);
    EnvironmentFaults environmentFaults = new EnvironmentFaults(env, 1);
    environmentFaults.begin(HARMLESS);
    specChanges.plan(1 + random.nextInt(MAX_CHANGES), LENGTH.minusMinutes(1));
    podFaults.plan(random.nextInt(MAX_POD_FAULTS + 1), LENGTH);
    RuntimeErrors errors = new RuntimeErrors(env);
    errors.plan(LENGTH);
    TopologyChanges topology =
        new TopologyChanges(env).plan(LENGTH, TopologyChanges.Change.values());
    engine.run(scheduler.time("workload", "length", LENGTH, /* fallback= */ LENGTH));
    faultsEnabled = false;
    podFaults.end();
    specChanges.end();
    errors.end();
    faults.stop();
    environmentFaults.end();
    env.kubernetes().watches().delayUpTo(Duration.ofMillis(80));
    env.operator().start();
    engine.runUntil(
        () -> podFaults.haveTakenEffect() && environmentFaults.haveTakenEffect(), LENGTH);
    topology.finish();
    drainNodes();
  }

  /**
   * Drains Kubernetes nodes in some runs. Call it after the faults have ended: until the operator
   * has seen a failure, the PDB may still allow an unsafe pod eviction.
   */
  private void drainNodes() {
    RandomStream drains = engine.seed().stream("drains");
    NodeDrains.Mode[] modes = NodeDrains.Mode.values();
    int mode = scheduler.number("drains", "mode", drains.nextInt(modes.length), /* fallback= */ 0);
    int pods =
        scheduler.number(
            "drains", "pods", drains.happens(0.5) ? 2 + drains.nextInt(2) : 0, /* fallback= */ 0);
    if (pods > 0) {
      new NodeDrains(env).run(modes[mode], pods, DRAIN_TIME);
    }
  }

  private void enableFaults(SwarmFaults faults) {
    faultsEnabled = true;
    boolean faulty = random.happens(0.3);
    if (faulty || scheduler.isReplaying()) {
      faults.resume();
    }
    WatchLag.applyRandom(env, random, Duration.ofSeconds(3));
    double rate = random.happens(0.3) ? random.logUniform(0.01, 0.2) : 0;
    env.operator().setCrashPlan(OperatorCrashes.random(env, rate, () -> faultsEnabled));
  }

  record BadImageCrashes() implements PodBehavior {
    @Override
    public boolean crashes(StoredObject pod) {
      return pod.spec().list("containers").maps().stream()
          .anyMatch(
              one -> MutatingAdmission.requestedImage(one).equals(RandomSpecChanges.BAD_IMAGE));
    }

    @Override
    public boolean passesProbes(StoredObject pod) {
      return true;
    }
  }

  private boolean runsWithLowLimit() {
    return env.user().isInPhase(ClusterPhase.COMPLETED)
        && env.aerospike().mesh().running().stream()
            .allMatch(
                server ->
                    server.setting("test", "storage-engine.stop-writes-used-pct")
                        == LOW_LIMIT_PERCENT);
  }

  /** Sometimes lets the records grow past a low stop-writes limit, and raises that later. */
  private void fillNamespaces() {
    RandomStream capacity = engine.seed().stream("capacity");
    if (!scheduler.flag("cluster", "fills up", capacity.happens(0.15))
        || env.user().spec().hasStorageOverrides()) {
      return;
    }

    env.user()
        .spec()
        .storageEngine(JsonObject.build().put("stop-writes-used-pct", LOW_LIMIT_PERCENT).build());
    env.user().applySpec();
    // Wait for the low limit first. The operator does not apply a limit that is already exceeded.
    engine.runUntil(this::runsWithLowLimit, LENGTH);
    env.aerospike().mesh().setRecordBytes(1L << 20);
    engine.after(
        scheduler.time(
            "workload",
            "full for",
            capacity.between(Duration.ofMinutes(4), LENGTH),
            /* fallback= */ LENGTH),
        () -> {
          env.user().spec().storageEngine(JsonObject.EMPTY);
          env.user().applySpec();
        });
  }
}
