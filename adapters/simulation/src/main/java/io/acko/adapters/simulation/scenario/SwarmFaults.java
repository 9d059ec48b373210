package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.decision.FaultPoint;
import io.acko.adapters.simulation.engine.decision.FaultScheduler;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Injects random API server errors. The seed selects the error types and their rates. */
final class SwarmFaults implements FaultInjectingApi.FaultSource {
  private static final double RAREST = 0.005;
  private static final double MOST_FREQUENT = 0.3;

  /**
   * The name suffix of a fault in which the write takes effect although the client gets an error.
   */
  private static final String APPLIED = " but applied";

  private final List<FaultRate> families = new ArrayList<>();
  private final TreeMap<String, ApiFault> faults = new TreeMap<>();
  private final FaultPoint calls;
  private boolean on = true;

  SwarmFaults(Seed seed, FaultScheduler scheduler) {
    calls = scheduler.faultPoint("api call");
    add(seed, "500", ApiFault.serverError());
    add(seed, "503", ApiFault.unavailable());
    add(seed, "429", ApiFault.throttled(Duration.ofSeconds(2)));
    add(seed, "timeout", ApiFault.timeout());
    add(seed, "conflict", ApiFault.conflict());
  }

  private void add(Seed seed, String name, ApiFault fault) {
    faults.put(name, fault);
    faults.put(name + APPLIED, fault.butApplied());
    RandomStream random = seed.stream("fault-" + name);
    if (random.happens(0.5)) {
      families.add(new FaultRate(random, random.logUniform(RAREST, MOST_FREQUENT), name));
    }
  }

  void stop() {
    on = false;
  }

  void resume() {
    on = true;
  }

  @Override
  public Optional<ApiFault> fault(FaultInjectingApi.Verb verb, ObjectKey key) {
    return calls.next(on, this::byChance).map(faults::get);
  }

  private Optional<String> byChance() {
    Optional<String> found = Optional.empty();
    for (FaultRate family : families) {
      // Draw even if a fault is already chosen. The random numbers of one error type then do not
      // depend on the other types.
      boolean hits = family.random().happens(family.rate());
      boolean late = family.random().happens(0.5);
      if (hits && found.isEmpty()) {
        found = Optional.of(late ? family.name() + APPLIED : family.name());
      }
    }
    return found;
  }

  private record FaultRate(RandomStream random, double rate, String name) {}
}
