package io.acko.adapters.simulation.scenario.script;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.World;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Injects the API server faults of a scenario file. */
final class ScriptedApiFaults implements FaultInjectingApi.FaultSource {
  private final World world;
  private final RandomStream random;
  private final List<Trouble> troubles = new ArrayList<>();

  private record Trouble(ApiFault fault, double share, Instant until) {}

  ScriptedApiFaults(World world) {
    this.world = world;
    this.random = world.seed().stream("script-api");
  }

  void begin(ScriptAction.ApiTrouble action) {
    troubles.add(new Trouble(action.fault(), action.share(), world.now().plus(action.length())));
  }

  boolean isFair() {
    return troubles.stream().noneMatch(trouble -> world.now().isBefore(trouble.until()));
  }

  @Override
  public Optional<ApiFault> fault(FaultInjectingApi.Verb verb, ObjectKey key) {
    for (Trouble trouble : troubles) {
      if (world.now().isBefore(trouble.until()) && random.happens(trouble.share())) {
        return Optional.of(trouble.fault());
      }
    }
    return Optional.empty();
  }
}
