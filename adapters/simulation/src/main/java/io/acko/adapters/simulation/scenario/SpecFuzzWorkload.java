package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.operator.CrashPlan;
import io.acko.adapters.simulation.operator.CrashPlan.CrashPoint;
import io.acko.adapters.simulation.scenario.driver.InvalidEdit;
import java.time.Duration;

/**
 * Applies random valid and invalid spec edits, as if the webhook were down, then restores the
 * initial spec.
 */
final class SpecFuzzWorkload {
  private static final Duration BEGINNING = Duration.ofMinutes(3);
  private static final Duration LENGTH = Duration.ofMinutes(10);
  private static final int MAX_TURNS = 6;

  private final SimulationEnvironment env;
  private final SimulationEngine engine;
  private final RandomStream random;
  private boolean faultsEnabled = true;

  private SpecFuzzWorkload(SimulationEnvironment env) {
    this.env = env;
    this.engine = env.engine();
    this.random = engine.seed().stream("spec-fuzz");
  }

  static void run(SimulationEnvironment env) {
    new SpecFuzzWorkload(env).run();
  }

  private void run() {
    SpecFuzzer fuzzer = new SpecFuzzer(env);
    SwarmFaults faults = new SwarmFaults(engine.seed(), env.faultScheduler());
    faults.stop();
    env.kubernetes().api().add(faults);
    env.kubernetes().setPodBehavior(InvalidEdit.POD_BEHAVIOR);
    env.operator().start();
    fuzzer.begin();
    if (random.happens(0.7)) {
      engine.run(BEGINNING);
    }
    enableFaults(faults);
    fuzzer.plan(1 + random.nextInt(MAX_TURNS), LENGTH.minusMinutes(1));
    TopologyChanges topology =
        new TopologyChanges(env)
            .plan(LENGTH, TopologyChanges.Change.DRAIN, TopologyChanges.Change.LOSE_MACHINE);
    engine.run(LENGTH);
    faultsEnabled = false;
    faults.stop();
    env.kubernetes().watches().delayUpTo(Duration.ofMillis(80));
    env.operator().start();
    fuzzer.end();
    topology.finish();
  }

  private void enableFaults(SwarmFaults faults) {
    if (random.happens(0.3)) {
      faults.resume();
    }
    if (random.happens(0.4)) {
      env.kubernetes()
          .watches()
          .delayUpTo(random.between(Duration.ofMillis(50), Duration.ofMillis(3_000)));
    }
    if (random.happens(0.3)) {
      env.operator().setCrashPlan(crashes(random.logUniform(0.01, 0.2)));
    }
  }

  private CrashPlan crashes(double rate) {
    RandomStream crashes = engine.seed().stream("crashes");
    return _ -> {
      boolean hits = crashes.happens(rate);
      CrashPoint moment = crashes.happens(0.5) ? CrashPoint.BEFORE : CrashPoint.AFTER;
      return faultsEnabled && hits ? moment : CrashPoint.NOT_NOW;
    };
  }
}
