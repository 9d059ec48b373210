package io.acko.adapters.simulation.scenario.script;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Injects the API server faults of a scenario file. */
final class ScriptedApiFaults implements FaultInjectingApi.FaultSource {
  private final SimulationEngine world;
  private final RandomStream random;
  private final List<ActiveFault> troubles = new ArrayList<>();

  private record ActiveFault(ApiFault fault, double share, Instant until) {}

  ScriptedApiFaults(SimulationEngine world) {
    this.world = world;
    this.random = world.seed().stream("script-api");
  }

  void begin(ScriptAction.ApiErrors action) {
    troubles.add(
        new ActiveFault(action.fault(), action.rate(), world.now().plus(action.duration())));
  }

  boolean isInactive() {
    return troubles.stream().noneMatch(trouble -> world.now().isBefore(trouble.until()));
  }

  @Override
  public Optional<ApiFault> fault(FaultInjectingApi.Verb verb, ObjectKey key) {
    for (ActiveFault trouble : troubles) {
      if (world.now().isBefore(trouble.until()) && random.happens(trouble.share())) {
        return Optional.of(trouble.fault());
      }
    }
    return Optional.empty();
  }
}
