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

  private final SimulationEnvironment stage;
  private final World world;
  private final RandomStream chance;
  private boolean unquiet = true;

  private SpecFuzzWorkload(SimulationEnvironment stage) {
    this.stage = stage;
    this.world = stage.world();
    this.chance = world.seed().stream("driver-course");
  }

  static void play(SimulationEnvironment stage) {
    new SpecFuzzWorkload(stage).play();
  }

  private void play() {
    SpecFuzzer fuzzer = new SpecFuzzer(stage);
    SwarmFaults faults = new SwarmFaults(world.seed(), stage.decider());
    faults.stop();
    stage.kubernetes().front().add(faults);
    stage.kubernetes().decideFatesBy(fuzzer);
    stage.operator().start();
    fuzzer.begin();
    if (chance.happens(0.7)) {
      world.run(BEGINNING);
    }
    goWrong(faults);
    fuzzer.plan(1 + chance.below(MOST_TURNS), LENGTH.minusMinutes(1));
    world.run(LENGTH);
    unquiet = false;
    faults.stop();
    stage.kubernetes().watches().delayUpTo(Duration.ofMillis(80));
    stage.operator().start();
    fuzzer.end();
  }

  private void goWrong(SwarmFaults faults) {
    if (chance.happens(0.3)) {
      faults.resume();
    }
    if (chance.happens(0.4)) {
      stage
          .kubernetes()
          .watches()
          .delayUpTo(chance.between(Duration.ofMillis(50), Duration.ofMillis(3_000)));
    }
    if (chance.happens(0.3)) {
      stage.operator().crashBy(crashes(chance.logarithmic(0.01, 0.2)));
    }
  }

  private CrashPlan crashes(double rate) {
    RandomStream crashes = world.seed().stream("crashes");
    return _ -> {
      boolean hits = crashes.happens(rate);
      Moment moment = crashes.happens(0.5) ? Moment.BEFORE : Moment.AFTER;
      return unquiet && hits ? moment : Moment.NOT_NOW;
    };
  }
}
