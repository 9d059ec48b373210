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
  private final SimulationEngine engine;
  private final RandomStream random;
  private final List<ActiveFault> activeFaults = new ArrayList<>();

  private record ActiveFault(ApiFault fault, double share, Instant until) {}

  ScriptedApiFaults(SimulationEngine engine) {
    this.engine = engine;
    this.random = engine.seed().stream("script-api");
  }

  void begin(ScriptAction.ApiErrors action) {
    activeFaults.add(
        new ActiveFault(action.fault(), action.rate(), engine.now().plus(action.duration())));
  }

  boolean isInactive() {
    return activeFaults.stream().noneMatch(active -> engine.now().isBefore(active.until()));
  }

  @Override
  public Optional<ApiFault> fault(FaultInjectingApi.Verb verb, ObjectKey key) {
    for (ActiveFault active : activeFaults) {
      if (engine.now().isBefore(active.until()) && random.happens(active.share())) {
        return Optional.of(active.fault());
      }
    }
    return Optional.empty();
  }
}
