package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.engine.decision.FaultPoint;
import io.acko.adapters.simulation.engine.decision.FaultScheduler;
import io.acko.adapters.simulation.kubernetes.PodBehavior;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import java.time.Duration;
import java.util.List;

/** Random user actions with a random subset of all fault types (swarm testing). */
final class SwarmWorkload {
  private static final Duration LENGTH = Duration.ofMinutes(5);
  private static final int MAX_ACTIONS = 7;
  private static final Duration BRIEF_LENGTH = Duration.ofMinutes(1);
  private static final int MAX_SHORT_ACTIONS = 2;

  private final SimulationEnvironment env;
  private final SimulationEngine engine;

  /**
   * Records the random values that pass through it, so that a failing run can be replayed and
   * simplified. It normally returns the drawn value, and in a replay the value from the script. If
   * the script has none, the {@code fallback} applies, or false for a flag.
   */
  private final FaultScheduler scheduler;

  private final Duration length;
  private final int maxActions;
  private boolean faultsEnabled = true;

  private SwarmWorkload(SimulationEnvironment env, Duration length, int maxActions) {
    this.length = length;
    this.maxActions = maxActions;
    this.env = env;
    this.engine = env.engine();
    this.scheduler = env.faultScheduler();
  }

  static void run(SimulationEnvironment env, Scenario scenario, HistoryLoad load) {
    new SwarmWorkload(env, LENGTH, MAX_ACTIONS).run(scenario, load);
  }

  /** Runs a shorter version with proportionally more frequent faults. */
  static void runShort(SimulationEnvironment env, Scenario scenario, HistoryLoad load) {
    new SwarmWorkload(env, BRIEF_LENGTH, MAX_SHORT_ACTIONS).run(scenario, load);
  }

  private void run(Scenario scenario, HistoryLoad load) {
    RandomStream random = engine.seed().stream("swarm");
    RandomCluster cluster = new RandomCluster(env).choose();
    chooseBreaker(random);
    NodeFaults.chooseReplacement(env);
    EnvironmentFaults.installMutatingAdmission(env);
    MultiPodOutages outages = new MultiPodOutages(env);
    if (scheduler.flag("cluster", "created under faults", random.happens(0.3))) {
      env.user().spec().enterprise(scheduler.flag("cluster", "enterprise", random.happens(0.3)));
      engine.after(within(random, "operator", "starts after"), env.operator()::start);
      engine.after(within(random, "user", "begins after"), env.user()::applySpec);
    } else if (cluster.chooseHalfFull(0.1)) {
      cluster.createHalfFull(load);
      new HoldFaults(env).begin();
    } else {
      cluster.create(load);
      outages.plan(length);
    }
    SwarmFaults faults = new SwarmFaults(engine.seed(), scheduler);
    env.kubernetes().api().add(faults);
    EnvironmentFaults environmentFaults = new EnvironmentFaults(env, LENGTH.dividedBy(length));
    // In half of the runs, the environment has only harmless faults. The checks accept some data
    // losses that a server failure causes. If servers failed in every run, the checks could
    // therefore accept almost any loss.
    environmentFaults.begin(
        random.happens(0.5) || scheduler.isReplaying()
            ? List.of(EnvironmentFaults.FaultType.values())
            : DurabilityWorkload.HARMLESS);
    injectDelaysAndTimeouts(random);
    if (scenario.crashes().isEmpty()) {
      double rate = random.happens(0.5) ? random.logUniform(0.01, 0.2) : 0;
      env.operator().setCrashPlan(OperatorCrashes.random(env, rate, () -> faultsEnabled));
    }
    TopologyChanges topology =
        new TopologyChanges(env).plan(length, TopologyChanges.Change.values());
    new ActionRunner(env).plan(random.nextInt(maxActions + 1), length.multipliedBy(4).dividedBy(5));
    RuntimeErrors errors = new RuntimeErrors(env);
    errors.plan(length);
    engine.run(scheduler.time("workload", "length", length, /* fallback= */ length));
    faultsEnabled = false;
    faults.stop();
    errors.end();
    environmentFaults.end();
    env.kubernetes().watches().delayUpTo(Duration.ofMillis(80));
    env.operator().start();
    outages.finish();
    topology.finish();
    cluster.makeRoom();
    engine.runUntil(environmentFaults::haveTakenEffect, LENGTH);
  }

  private Duration within(RandomStream random, String actor, String what) {
    return scheduler.time(
        actor,
        what,
        random.between(Duration.ZERO, Duration.ofSeconds(5)),
        /* fallback= */ Duration.ZERO);
  }

  private void chooseBreaker(RandomStream random) {
    boolean own = random.happens(0.5);
    int threshold =
        scheduler.number(
            "breaker", "threshold", own ? 1 + random.nextInt(5) : 0, /* fallback= */ 0);
    int open =
        scheduler.number(
            "breaker", "open for minutes", own ? 1 + random.nextInt(4) : 0, /* fallback= */ 0);
    if (threshold > 0) {
      env.user().spec().breaker(breaker(threshold, open));
    }
  }

  private static JsonObject breaker(int threshold, int openMinutes) {
    JsonObjectBuilder breaker = JsonObject.build().put("failureThreshold", threshold);
    return openMinutes > 0
        ? breaker.put("openDuration", openMinutes + "m").build()
        : breaker.build();
  }

  private void injectDelaysAndTimeouts(RandomStream random) {
    WatchLag.applyRandom(env, random, Duration.ofMillis(1500));
    double timeoutRate = random.happens(0.3) ? random.nextDouble() : 0;
    RandomStream mutes = engine.seed().stream("info-timeouts");
    FaultPoint queries = scheduler.faultPoint("info query");
    env.aerospike().mute(_ -> queries.fires(faultsEnabled, () -> mutes.happens(timeoutRate)));
    double failureRate = random.happens(0.3) ? random.nextDouble() : 0;
    env.kubernetes().setPodBehavior(new FlakyPods(failureRate));
  }

  /** Makes pods crash at startup or fail their probes at random. */
  private final class FlakyPods implements PodBehavior {
    private final RandomStream random = engine.seed().stream("pod-crashes");
    private final FaultPoint starts = scheduler.faultPoint("pod start");
    private final FaultPoint probes = scheduler.faultPoint("readiness probe");
    private final double failureRate;

    FlakyPods(double failureRate) {
      this.failureRate = failureRate;
    }

    @Override
    public boolean crashes(StoredObject pod) {
      return starts.fires(faultsEnabled, () -> random.happens(failureRate));
    }

    @Override
    public boolean passesProbes(StoredObject pod) {
      return !probes.fires(faultsEnabled, () -> random.happens(failureRate));
    }
  }
}
