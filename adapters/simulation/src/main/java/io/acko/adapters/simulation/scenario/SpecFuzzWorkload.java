package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.World;
import io.acko.adapters.simulation.operator.CrashPlan;
import io.acko.adapters.simulation.operator.CrashPlan.Moment;
import java.time.Duration;

/**
 * Applies random valid and invalid spec edits, as if the webhook were down, then restores the
 * initial spec.
 */
final class SpecFuzzWorkload {
  private static final Duration BEGINNING = Duration.ofMinutes(3);
  private static final Duration LENGTH = Duration.ofMinutes(10);
  private static final int MOST_TURNS = 6;

  private final SimulationEnvironment env;
  private final World world;
  private final RandomStream random;
  private boolean faultsEnabled = true;

  private SpecFuzzWorkload(SimulationEnvironment env) {
    this.env = env;
    this.world = env.world();
    this.random = world.seed().stream("driver-course");
  }

  static void play(SimulationEnvironment env) {
    new SpecFuzzWorkload(env).play();
  }

  private void play() {
    SpecFuzzer fuzzer = new SpecFuzzer(env);
    SwarmFaults faults = new SwarmFaults(world.seed(), env.decider());
    faults.stop();
    env.kubernetes().front().add(faults);
    env.kubernetes().decideFatesBy(fuzzer);
    env.operator().start();
    fuzzer.begin();
    if (random.happens(0.7)) {
      world.run(BEGINNING);
    }
    goWrong(faults);
    fuzzer.plan(1 + random.below(MOST_TURNS), LENGTH.minusMinutes(1));
    world.run(LENGTH);
    faultsEnabled = false;
    faults.stop();
    env.kubernetes().watches().delayUpTo(Duration.ofMillis(80));
    env.operator().start();
    fuzzer.end();
  }

  private void goWrong(SwarmFaults faults) {
    if (random.happens(0.3)) {
      faults.resume();
    }
    if (random.happens(0.4)) {
      env.kubernetes()
          .watches()
          .delayUpTo(random.between(Duration.ofMillis(50), Duration.ofMillis(3_000)));
    }
    if (random.happens(0.3)) {
      env.operator().crashBy(crashes(random.logarithmic(0.01, 0.2)));
    }
  }

  private CrashPlan crashes(double rate) {
    RandomStream crashes = world.seed().stream("crashes");
    return _ -> {
      boolean hits = crashes.happens(rate);
      Moment moment = crashes.happens(0.5) ? Moment.BEFORE : Moment.AFTER;
      return faultsEnabled && hits ? moment : Moment.NOT_NOW;
    };
  }
}
