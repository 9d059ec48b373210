package io.acko.adapters.simulation.scenario.script;

import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Injects the API server faults of a scenario. */
final class ScriptedApiFaults implements FaultInjectingApi.FaultSource {
  private final SimulationEngine engine;

  private final List<ActiveFault> activeFaults = new ArrayList<>();

  private record ActiveFault(ScriptAction.ApiErrors errors, Instant until) {
    boolean affects(ObjectKey key) {
      return errors.kinds().isEmpty() || errors.kinds().contains(key.kind());
    }
  }

  ScriptedApiFaults(SimulationEngine engine) {
    this.engine = engine;
  }

  void begin(ScriptAction.ApiErrors action) {
    activeFaults.add(new ActiveFault(action, engine.now().plus(action.duration())));
  }

  void end() {
    activeFaults.clear();
  }

  boolean isInactive() {
    return activeFaults.stream().noneMatch(active -> engine.now().isBefore(active.until()));
  }

  @Override
  public Optional<ApiFault> fault(FaultInjectingApi.Verb verb, ObjectKey key) {
    for (ActiveFault active : activeFaults) {
      if (engine.now().isBefore(active.until()) && active.affects(key)) {
        return Optional.of(active.errors().fault());
      }
    }
    return Optional.empty();
  }
}
