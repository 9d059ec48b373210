package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.engine.decision.FaultScheduler;
import io.acko.adapters.simulation.engine.decision.FaultScheduler.PlannedAction;
import io.acko.adapters.simulation.engine.decision.ScheduledAction;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.adapters.simulation.scenario.EnvironmentFaults.FaultType;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Refill restarts of a cluster on PVCs, under faults and with clients that write, delete and
 * truncate.
 *
 * <p>In 40 % of the runs, one node fails at a time and no write may be lost. In the others, any
 * fault can occur at any time, also while a pod waits for its wipe. The faults begin when the
 * operator has recorded the first refill.
 */
final class DeletesWorkload {
  private static final Duration CREATION = Duration.ofMinutes(20);

  /** About how long the refill of one pod takes. */
  private static final Duration REFILL_TIME = Duration.ofSeconds(45);

  private static final Duration SLOW_POLL_INTERVAL = Duration.ofSeconds(8);
  private static final Duration MAX_RECOVERY_TIME = Duration.ofMinutes(6);

  private final SimulationEnvironment env;
  private final SimulationEngine engine;
  private final FaultScheduler scheduler;
  private final OracleSet oracles;
  private final RandomStream random;
  private final boolean concurrent;
  private final boolean onePod;
  private final Duration length;
  private boolean faultsEnabled = true;
  private int turns;

  private enum Change {
    CHANGE_LABELS,
    REFILL_OPERATION,
    REFILL_ONE_POD,
    GROW,
    SHRINK,
    HIBERNATE
  }

  private DeletesWorkload(SimulationEnvironment env, OracleSet oracles) {
    this.env = env;
    this.engine = env.engine();
    this.scheduler = env.faultScheduler();
    this.oracles = oracles;
    this.random = engine.seed().stream("refills");
    this.concurrent = scheduler.flag("pod faults", "concurrent", random.happens(0.6));
    this.onePod = scheduler.flag("restarts", "one pod", random.happens(0.7));
    this.length = REFILL_TIME.multipliedBy(onePod ? 1 : 2);
  }

  /** Returns the durability oracle if it applies to this run. */
  static Optional<DurabilityOracle> run(SimulationEnvironment env, OracleSet oracles) {
    return new DeletesWorkload(env, oracles).run();
  }

  private Optional<DurabilityOracle> run() {
    ClientLoad load = new ClientLoad(env);
    Optional<DurabilityOracle> writes = Optional.empty();
    if (concurrent) {
      oracles.checkLastReplicaOnly(env, load.client());
    } else {
      writes = Optional.of(oracles.checkDurability(env, load.client()));
    }
    oracles.checkStorage(env, load.client());
    DeleteLoad deletes = new DeleteLoad(env, oracles.checkDeletes(env));
    RandomSpecChanges specChanges = new RandomSpecChanges(env);
    Change restart = create();

    load.begin();
    deletes.begin();

    apply(restart);
    engine.runUntil(this::isRestarting, CREATION);
    scheduler.plan("restarts", random.happens(0.15) ? 1 : 0, this::drawn, this::execute);
    specChanges.plan(!concurrent && random.happens(0.3) ? 1 : 0, length);
    runWithFaults(specChanges);
    return writes;
  }

  /** Creates the cluster, and returns a change that refills its pods. */
  private Change create() {
    boolean keep = scheduler.flag("cluster", "keep", random.happens(0.25));
    env.user()
        .spec()
        .pvcs(true)
        .refill(!keep)
        .preflight(scheduler.flag("cluster", "preflight", random.happens(0.2)))
        .size(scheduler.number("cluster", "size", random.happens(0.35) ? 3 : 2, 2))
        .racks(scheduler.number("cluster", "racks", random.happens(0.2) ? 2 : 0, 0))
        .podManagement(
            scheduler.flag("cluster", "ordered", random.happens(0.3))
                ? "OrderedReady"
                : "Parallel");
    env.kubernetes().setPodBehavior(new DurabilityWorkload.BadImageCrashes());
    // Most reconciles during a restart are polls, so a longer interval makes a run much cheaper.
    if (scheduler.flag("operator", "slow polls", random.happens(0.9))) {
      env.operator().setPollInterval(SLOW_POLL_INTERVAL);
    }
    env.operator().start();
    env.user().applySpec();
    engine.runUntil(() -> env.user().isInPhase(ClusterPhase.COMPLETED), CREATION);
    if (onePod) {
      return Change.REFILL_ONE_POD;
    }
    return keep ? Change.REFILL_OPERATION : Change.CHANGE_LABELS;
  }

  private boolean isRestarting() {
    return env.user()
        .cluster()
        .flatMap(cluster -> cluster.clusterStatus().operatorState().disruption().current())
        .isPresent();
  }

  private void runWithFaults(RandomSpecChanges specChanges) {
    SwarmFaults apiFaults = new SwarmFaults(engine.seed(), scheduler);
    env.kubernetes().api().add(apiFaults);
    if (!random.happens(0.3) && !scheduler.isReplaying()) {
      apiFaults.stop();
    }
    WatchLag.applyRandom(env, random, Duration.ofSeconds(3));
    double rate = random.happens(0.4) ? random.logUniform(0.02, 0.2) : 0;
    env.operator().setCrashPlan(OperatorCrashes.random(env, rate, () -> faultsEnabled));
    EnvironmentFaults environmentFaults = new EnvironmentFaults(env, 1);
    boolean allTypes = random.happens(0.5) || scheduler.isReplaying();
    // Many of these faults make the operator abandon a refill, which exempts its deleted records.
    if (random.happens(0.4) || scheduler.isReplaying()) {
      environmentFaults.begin(
          concurrent && allTypes ? List.of(FaultType.values()) : DurabilityWorkload.HARMLESS);
    }
    PodFaults podFaults = new PodFaults(env);
    if (concurrent) {
      podFaults.planConcurrent(1 + random.nextInt(2), length);
    } else {
      podFaults.plan(random.nextInt(2), length);
    }
    engine.run(scheduler.time("workload", "length", length, length));

    faultsEnabled = false;
    podFaults.end();
    specChanges.end();
    apiFaults.stop();
    environmentFaults.end();
    env.kubernetes().watches().delayUpTo(Duration.ofMillis(80));
    env.operator().start();
    engine.runUntil(
        () -> !podFaults.isAnyUndetected() && environmentFaults.haveTakenEffect(),
        MAX_RECOVERY_TIME);
  }

  private PlannedAction drawn() {
    Change change = Change.values()[random.nextInt(Change.values().length)];
    return new PlannedAction(change.name(), random.between(Duration.ZERO, length));
  }

  private void execute(ScheduledAction scheduled) {
    scheduled.markStarted();
    apply(Change.valueOf(scheduled.name()));
  }

  private String[] anyPod() {
    List<StoredObject> pods = env.user().pods();
    int index =
        scheduler.number(
            "restarts", "pod of change " + turns, random.nextInt(Math.max(1, pods.size())), 0);
    return pods.stream().skip(index).limit(1).map(pod -> pod.key().name()).toArray(String[]::new);
  }

  private void apply(Change change) {
    engine.addTrace("restarts", "change", change.name());
    SpecBuilder spec = env.user().spec();
    turns++;
    switch (change) {
      case CHANGE_LABELS -> spec.label("restart", "r" + turns);
      case REFILL_OPERATION -> spec.refillOperation("refill-" + turns);
      case REFILL_ONE_POD -> spec.refillOperation("refill-" + turns, anyPod());
      case GROW -> spec.size(spec.size() + 1);
      case SHRINK -> spec.size(Math.max(2, spec.size() - 1));
      case HIBERNATE -> spec.hibernated(true);
    }
    env.user().applySpec();
  }
}
