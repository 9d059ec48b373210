package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.decision.FaultPoint;
import io.acko.adapters.simulation.operator.CrashPlan;
import io.acko.adapters.simulation.operator.CrashPlan.CrashPoint;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Crashes the operator at random, just before or just after one of its writes. */
final class OperatorCrashes {
  private OperatorCrashes() {}

  /** Crashes at the given fraction of writes while {@code enabled} is true. */
  static CrashPlan random(SimulationEnvironment env, double rate, BooleanSupplier enabled) {
    RandomStream crashes = env.engine().seed().stream("crashes");
    FaultPoint writes = env.faultScheduler().faultPoint("operator crash");
    return _ ->
        writes
            .next(enabled.getAsBoolean(), () -> drawn(crashes, rate))
            .map(CrashPoint::valueOf)
            .orElse(CrashPoint.NOT_NOW);
  }

  private static Optional<String> drawn(RandomStream crashes, double rate) {
    boolean hits = crashes.happens(rate);
    CrashPoint moment = crashes.happens(0.5) ? CrashPoint.BEFORE : CrashPoint.AFTER;
    return hits ? Optional.of(moment.name()) : Optional.empty();
  }
}
