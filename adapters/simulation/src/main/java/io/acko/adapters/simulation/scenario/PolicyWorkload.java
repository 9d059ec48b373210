package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.engine.decision.FaultScheduler;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.Restriction;
import io.acko.adapters.simulation.oracle.OutsideCauseOracle;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.List;

/**
 * An administrator imposes a {@link Restriction} and later lifts it. The user makes a valid change
 * that the restriction may block. Nothing else fails, and the user never forces a retry.
 */
final class PolicyWorkload {

  private static final String ACTOR = "policy";
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(8);
  private static final Duration TIMEOUT = Duration.ofMinutes(20);
  private static final Duration LONGEST_HEAD_START = Duration.ofSeconds(20);

  /** Long enough for a breaker with the default settings to open and to make two trials. */
  private static final Duration LONGEST_RESTRICTION = Duration.ofMinutes(20);

  private enum Change {
    CREATION,
    IMAGE,
    CONFIG,
    SCALE_UP,
    POD_LABEL,
    RESTART,
    LARGER_PVCS
  }

  private final SimulationEnvironment env;
  private final SimulationEngine engine;

  /**
   * Records the random values that pass through it, so that a failing run can be replayed and
   * simplified. It normally returns the drawn value, and in a replay the value from the script. If
   * the script has none, the {@code fallback} applies, or false for a flag.
   */
  private final FaultScheduler scheduler;

  private final ObjectStore store;
  private final RandomStream random;
  private final SpecBuilder spec;

  private PolicyWorkload(SimulationEnvironment env) {
    this.env = env;
    this.engine = env.engine();
    this.scheduler = env.faultScheduler();
    this.store = env.kubernetes().store();
    this.random = engine.seed().stream("policies");
    this.spec = env.user().spec();
  }

  static void run(SimulationEnvironment env, HistoryLoad load, OutsideCauseOracle oracle) {
    new PolicyWorkload(env).run(load, oracle);
  }

  private void run(HistoryLoad load, OutsideCauseOracle oracle) {
    Restriction.Type type = oneOf("restriction", List.of(Restriction.Type.values()));
    String kind = oneOf("kind", type.kinds());
    Change change = oneOf("change", changesThatMeet(type, kind));
    chooseCluster(type, kind.equals(Kinds.PVC) || change == Change.LARGER_PVCS);
    env.operator().setPollInterval(POLL_INTERVAL);
    env.operator().start();
    if (change != Change.CREATION) {
      env.user().applySpec();
      engine.runUntil(() -> env.user().isInPhase(ClusterPhase.COMPLETED), TIMEOUT);
      load.begin();
    }

    make(change);
    if (flag("begins during the change", 0.25)) {
      pause("begins after", LONGEST_HEAD_START);
    }
    // If the restriction is a quota, it allows exactly the objects that already exist.
    Restriction restriction = new Restriction(type, kind, store.list(kind).size());
    engine.addTrace("administrator", "imposes", restriction.toString());
    store.impose(restriction);
    pause("lasts", LONGEST_RESTRICTION);
    engine.addTrace("administrator", "lifts", restriction.toString());
    store.lift(restriction);
    oracle.requireProgress(env.user().cluster().orElseThrow());
  }

  /**
   * Returns the changes to draw from. Most of them write an object that the restriction could
   * refuse. An image change is drawn more often, because the operator itself creates a pod for that
   * change.
   */
  private static List<Change> changesThatMeet(Restriction.Type type, String kind) {
    if (type == Restriction.Type.STORAGE_CLASS_FIXED) {
      return List.of(Change.LARGER_PVCS);
    }
    if (type == Restriction.Type.POD_UPDATES_MUTATED) {
      return List.of(Change.POD_LABEL, Change.CONFIG, Change.IMAGE);
    }
    return kind.equals(Kinds.POD)
        ? List.of(Change.IMAGE, Change.IMAGE, Change.CREATION, Change.SCALE_UP, Change.RESTART)
        : List.of(Change.CREATION, Change.CONFIG, Change.SCALE_UP);
  }

  private void chooseCluster(Restriction.Type type, boolean needsPvcs) {
    spec.size(oneOf("size", List.of(2, 3)))
        .pvcs(needsPvcs || flag("pvcs", 0.5))
        .dynamicConfig(flag("dynamic config", 0.5))
        .preflight(!flag("no preflight", 0.2))
        .gracePeriodSeconds(5);
    if (flag("low threshold", 0.5)) {
      spec.breaker(JsonObject.build().put("failureThreshold", 2).build());
    }
    if (type == Restriction.Type.LIMIT_RANGE_DEFAULT) {
      spec.cpuRequest("500m");
    } else if (type == Restriction.Type.POD_SECURITY) {
      spec.sidecar("log-shipper:1");
    }
  }

  private void make(Change change) {
    var _ =
        switch (change) {
          case CREATION -> spec;
          case IMAGE -> spec.image("aerospike:ce-8.1.2.0");
          case CONFIG -> spec.protoFdMax(16_000);
          case SCALE_UP -> spec.size(spec.size() + 1);
          case POD_LABEL -> spec.label("cost-center", "shop");
          case RESTART -> spec.operation("PodRestart", "all");
          case LARGER_PVCS -> spec.storageFactor(2);
        };
    env.user().applySpec();
  }

  private <T> T oneOf(String name, List<T> options) {
    List<String> names = options.stream().map(String::valueOf).toList();
    String drawn = names.get(random.nextInt(names.size()));
    String chosen = scheduler.text(ACTOR, name, drawn, /* fallback= */ names.getFirst());
    // When the script of a failed run is shrunk, some choices are removed. A remaining choice can
    // then name an option that is not in the list. Use the first option in that case.
    return options.get(Math.max(0, names.indexOf(chosen)));
  }

  private void pause(String name, Duration longest) {
    engine.run(
        scheduler.time(
            ACTOR, name, random.between(Duration.ZERO, longest), /* fallback= */ longest));
  }

  private boolean flag(String name, double probability) {
    return scheduler.flag(ACTOR, name, random.happens(probability));
  }
}
