package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.decision.FaultPoint;
import io.acko.adapters.simulation.operator.CrashPlan;
import io.acko.adapters.simulation.operator.CrashPlan.Moment;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Random operator crashes at writes. */
final class OperatorCrashes {
  private OperatorCrashes() {}

  /** Crashes at the given fraction of writes while {@code enabled} is true. */
  static CrashPlan byChance(SimulationEnvironment env, double rate, BooleanSupplier enabled) {
    RandomStream crashes = env.world().seed().stream("crashes");
    FaultPoint writes = env.decider().exposure("operator crash");
    return _ ->
        writes
            .next(enabled.getAsBoolean(), () -> drawn(crashes, rate))
            .map(Moment::valueOf)
            .orElse(Moment.NOT_NOW);
  }

  private static Optional<String> drawn(RandomStream crashes, double rate) {
    boolean hits = crashes.happens(rate);
    Moment moment = crashes.happens(0.5) ? Moment.BEFORE : Moment.AFTER;
    return hits ? Optional.of(moment.name()) : Optional.empty();
  }
}
