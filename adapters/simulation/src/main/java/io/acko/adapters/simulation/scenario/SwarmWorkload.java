package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.World;
import io.acko.adapters.simulation.engine.decision.FaultPoint;
import io.acko.adapters.simulation.engine.decision.FaultScheduler;
import io.acko.adapters.simulation.kubernetes.PodBehavior;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import java.time.Duration;
import java.util.List;

/**
 * Random user actions with a random subset of all fault types (swarm testing).
 */
final class SwarmWorkload {
  private static final Duration LENGTH = Duration.ofMinutes(5);
  private static final int MOST_ACTS = 7;
  private static final Duration BRIEF_LENGTH = Duration.ofMinutes(1);
  private static final int MOST_BRIEF_ACTS = 2;

  private final SimulationEnvironment stage;
  private final World world;
  private final FaultScheduler decider;
  private final Duration length;
  private final int mostActs;
  private boolean unquiet = true;

  private SwarmWorkload(SimulationEnvironment stage, Duration length, int mostActs) {
    this.length = length;
    this.mostActs = mostActs;
    this.stage = stage;
    this.world = stage.world();
    this.decider = stage.decider();
  }

  static void play(SimulationEnvironment stage, Scenario scenario) {
    new SwarmWorkload(stage, LENGTH, MOST_ACTS).play(scenario);
  }

  /**
   * Runs a shorter version with proportionally more frequent faults.
   */
  static void playBriefly(SimulationEnvironment stage, Scenario scenario) {
    new SwarmWorkload(stage, BRIEF_LENGTH, MOST_BRIEF_ACTS).play(scenario);
  }

  private void play(Scenario scenario) {
    RandomStream chance = world.seed().stream("course");
    sheet(chance);
    SwarmFaults faults = new SwarmFaults(world.seed(), decider);
    stage.kubernetes().front().add(faults);
    EnvironmentFaults surroundings = new EnvironmentFaults(stage, LENGTH.dividedBy(length));
    surroundings.begin(List.of(EnvironmentFaults.Family.values()));
    injectDelaysAndTimeouts(chance);
    if (scenario.crashes().isEmpty()) {
      double rate = chance.happens(0.5) ? chance.logarithmic(0.01, 0.2) : 0;
      stage.operator().crashBy(OperatorCrashes.byChance(stage, rate, () -> unquiet));
    }
    world.after(within(chance, "operator", "starts after"), stage.operator()::start);
    world.after(within(chance, "user", "begins after"), stage.user()::applySheet);
    new ActionRunner(stage).plan(chance.below(mostActs + 1), length.multipliedBy(4).dividedBy(5));
    world.run(decider.time("workload", "length", length, length));
    unquiet = false;
    faults.stop();
    surroundings.end();
    stage.kubernetes().watches().delayUpTo(Duration.ofMillis(80));
    stage.operator().start();
    world.runUntil(surroundings::haveShown, LENGTH);
  }

  private Duration within(RandomStream chance, String actor, String what) {
    return decider.time(
        actor, what, chance.between(Duration.ZERO, Duration.ofSeconds(5)), Duration.ZERO);
  }

  private void sheet(RandomStream chance) {
    stage
        .user()
        .sheet()
        .size(decider.number("cluster", "size", 1 + chance.below(3), 1))
        .claims(decider.flag("cluster", "pvcs", chance.happens(0.5)))
        .enterprise(decider.flag("cluster", "enterprise", chance.happens(0.1)))
        .podManagement(
            decider.flag("cluster", "ordered", chance.happens(0.3)) ? "OrderedReady" : "Parallel");
    boolean own = chance.happens(0.5);
    int threshold = decider.number("breaker", "threshold", own ? 1 + chance.below(5) : 0, 0);
    int open = decider.number("breaker", "open for minutes", own ? 1 + chance.below(4) : 0, 0);
    if (threshold > 0) {
      stage.user().sheet().breaker(breaker(threshold, open));
    }
  }

  private static JsonObject breaker(int threshold, int openMinutes) {
    JsonObjectBuilder breaker = JsonObject.build().put("failureThreshold", threshold);
    return openMinutes > 0
        ? breaker.put("openDuration", openMinutes + "m").build()
        : breaker.build();
  }

  private void injectDelaysAndTimeouts(RandomStream chance) {
    WatchLag.byChance(stage, chance, Duration.ofMillis(1500));
    double timeoutRate = chance.happens(0.3) ? chance.share() : 0;
    RandomStream mutes = world.seed().stream("mutes");
    FaultPoint queries = decider.exposure("info query");
    stage.fabric().mute(_ -> queries.strikes(unquiet, () -> mutes.happens(timeoutRate)));
    double failureRate = chance.happens(0.3) ? chance.share() : 0;
    stage.kubernetes().decideFatesBy(new FlakyPods(failureRate));
  }

  /**
   * Makes pods crash at startup or fail their probes at random.
   */
  private final class FlakyPods implements PodBehavior {
    private final RandomStream chance = world.seed().stream("pod-crashes");
    private final FaultPoint starts = decider.exposure("pod start");
    private final FaultPoint probes = decider.exposure("readiness probe");
    private final double failureRate;

    FlakyPods(double failureRate) {
      this.failureRate = failureRate;
    }

    @Override
    public boolean crashes(StoredObject pod) {
      return starts.strikes(unquiet, () -> chance.happens(failureRate));
    }

    @Override
    public boolean answersProbes(StoredObject pod) {
      return !probes.strikes(unquiet, () -> chance.happens(failureRate));
    }
  }
}
