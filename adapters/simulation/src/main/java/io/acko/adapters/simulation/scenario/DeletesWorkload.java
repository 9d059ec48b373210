package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.engine.decision.FaultScheduler;
import io.acko.adapters.simulation.engine.decision.FaultScheduler.PlannedAction;
import io.acko.adapters.simulation.engine.decision.ScheduledAction;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.scenario.EnvironmentFaults.FaultType;
import io.acko.domain.spec.ClusterSpec;
import java.time.Duration;
import java.util.List;

/**
 * Restarts the pods of a cluster on PVCs with a refill: a pod starts with emptied storage, and gets
 * its records from the other Aerospike nodes. Meanwhile, clients write, delete and truncate. The
 * faults begin when the operator has recorded the first refill.
 *
 * <p>In 40 % of the runs, one node fails at a time and no write may be lost. In the other runs, any
 * fault can occur at any time, even while a pod waits for its storage to be erased.
 */
final class DeletesWorkload {

  /** About how long the refill of one pod takes. */
  private static final Duration REFILL_TIME = Duration.ofSeconds(45);

  private static final Duration MAX_RECOVERY_TIME = Duration.ofMinutes(6);

  private final SimulationEnvironment env;
  private final SimulationEngine engine;

  /**
   * Records the random values that pass through it, so that a failing run can be replayed and
   * simplified. It normally returns the drawn value, and in a replay the value from the script. If
   * the script has none, the {@code fallback} applies, or false for a flag.
   */
  private final FaultScheduler scheduler;

  private final RandomStream random;
  private final boolean concurrent;
  private final boolean onePod;
  private final Duration length;
  private boolean faultsEnabled = true;
  private int turns;

  private enum Change {
    CHANGE_POD_SPEC,
    REFILL_OPERATION,
    REFILL_ONE_POD,
    GROW,
    SHRINK,
    HIBERNATE
  }

  private DeletesWorkload(SimulationEnvironment env) {
    this.env = env;
    this.engine = env.engine();
    this.scheduler = env.faultScheduler();

    this.random = engine.seed().stream("refills");
    this.concurrent = scheduler.flag("pod faults", "concurrent", random.happens(0.6));
    this.onePod = scheduler.flag("restarts", "one pod", random.happens(0.7));
    this.length = REFILL_TIME.multipliedBy(onePod ? 1 : 2);
  }

  static void run(SimulationEnvironment env, HistoryLoad load) {
    new DeletesWorkload(env).run(load);
  }

  private void run(HistoryLoad load) {
    RandomSpecChanges specChanges = new RandomSpecChanges(env);
    RandomCluster cluster = new RandomCluster(env).choose();
    apply(create(cluster, load));
    engine.runUntil(env.user()::seesDisruption, MAX_RECOVERY_TIME);
    scheduler.plan("restarts", random.happens(0.15) ? 1 : 0, this::drawn, this::execute);
    specChanges.plan(!concurrent && random.happens(0.3) ? 1 : 0, length);
    TopologyChanges topology =
        new TopologyChanges(env).plan(length, TopologyChanges.Change.values());
    runWithFaults(specChanges);
    topology.finish();
    cluster.makeRoom();
  }

  /** Creates the cluster, and returns a change that refills its pods. */
  private Change create(RandomCluster cluster, HistoryLoad load) {

    boolean keep = scheduler.flag("cluster", "keep", random.happens(0.25));
    env.user()
        .spec()
        .pvcs(true)
        .refill(!keep)
        .preflight(scheduler.flag("cluster", "preflight", random.happens(0.2)));
    env.kubernetes().setPodBehavior(new DurabilityWorkload.BadImageCrashes());

    if (cluster.chooseHalfFull(0.2)) {
      cluster.createHalfFull(load);
    } else {
      cluster.create(load);
    }
    if (onePod) {
      return Change.REFILL_ONE_POD;
    }
    return keep ? Change.REFILL_OPERATION : Change.CHANGE_POD_SPEC;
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
    // Only some runs have environment faults. Many of these faults make the operator abandon a
    // refill, and the oracle then allows deleted records to return.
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
    engine.run(scheduler.time("workload", "length", length, /* fallback= */ length));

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
            "restarts",
            "pod of change " + turns,
            random.nextInt(Math.max(1, pods.size())),
            /* fallback= */ 0);
    return pods.stream().skip(index).limit(1).map(pod -> pod.key().name()).toArray(String[]::new);
  }

  private void apply(Change change) {
    engine.addTrace("restarts", "change", change.name());
    SpecBuilder spec = env.user().spec();
    turns++;
    switch (change) {
      case CHANGE_POD_SPEC -> spec.pullSecret("r" + turns);
      case REFILL_OPERATION -> spec.refillOperation("refill-" + turns);
      case REFILL_ONE_POD -> spec.refillOperation("refill-" + turns, anyPod());
      case GROW -> spec.size(Math.min(ClusterSpec.MAX_SIZE, spec.size() + 1));
      case SHRINK -> spec.size(Math.max(2, spec.size() - 1));
      case HIBERNATE -> spec.hibernated(true);
    }
    env.user().applySpec();
  }
}
