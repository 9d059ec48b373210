package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.decision.FaultScheduler.PlannedAction;
import io.acko.adapters.simulation.engine.decision.ScheduledAction;
import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.aerospike.info.MigrationRequest;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Injects faults while migrations are held (paused). First, one pod of a half-full cluster is
 * evicted or restarted. The other Aerospike nodes have no room for its records, so they hold
 * migrations while it is away.
 *
 * <p>The {@code FaultScheduler} records the random values that pass through it, so that a failing
 * run can be replayed and simplified.
 */
final class HoldFaults {
  private static final Duration DEPARTURE_TIME = Duration.ofMinutes(2);
  private static final Duration ABSENCE = Duration.ofSeconds(20);

  /**
   * How long a pod stays unschedulable. This is longer than any time limit that the oracles set for
   * a repair.
   */
  private static final Duration LONG_ABSENCE = Duration.ofMinutes(11);

  private final SimulationEnvironment env;
  private final RandomStream random;

  private enum Kind {
    SERVER_CRASHED,
    OPERATOR_STOPPED,
    POD_STAYS_AWAY,
    THREADS_EDITED,
    LIMIT_EDITED,
    HOLDS_FORBIDDEN
  }

  HoldFaults(SimulationEnvironment env) {
    this.env = env;
    this.random = env.engine().seed().stream("hold-faults");
  }

  /**
   * Starts a drain or a restart. Returns as soon as a pod is about to leave, so that the workload's
   * faults can occur during the hold.
   */
  void begin() {
    if (env.faultScheduler().flag("hold", "drain", random.happens(0.4))) {
      env.user().pods().stream()
          .limit(1)
          .forEach(
              pod ->
                  new EvictionApi(env.kubernetes().store())
                      .evict(StoreWriter.DRAIN, pod.key(), WriteCondition.ANY));
    } else {
      edit(spec -> spec.pullSecret("hold"));
      env.engine().runUntil(env.user()::seesDisruption, DEPARTURE_TIME);
    }
    env.faultScheduler().plan("hold faults", random.nextInt(3), this::drawn, this::inject);
  }

  private PlannedAction drawn() {
    Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
    return new PlannedAction(
        kind.name(),
        kind == Kind.POD_STAYS_AWAY ? Duration.ZERO : random.between(Duration.ZERO, ABSENCE));
  }

  private void inject(ScheduledAction scheduled) {
    if (env.user().pods().isEmpty()
        || env.user().cluster().map(StoredObject::terminating).orElse(true)) {
      return;
    }
    scheduled.markStarted();
    env.engine().addTrace("hold fault", scheduled.name(), "");
    switch (Kind.valueOf(scheduled.name())) {
      case SERVER_CRASHED ->
          env.kubernetes().crash(TargetPod.pod(scheduled, env.user().pods(), random).key());
      case OPERATOR_STOPPED -> env.operator().stop();
      case POD_STAYS_AWAY -> new NodeFaults(env).limitCapacity(NodeCapacity.FULL, LONG_ABSENCE);
      case THREADS_EDITED ->
          edit(spec -> spec.dynamicConfig(true).serviceParameter(MigrationRequest.THREADS, 2));
      case LIMIT_EDITED ->
          edit(spec -> spec.dynamicConfig(true).serviceParameter(MigrationRequest.INCOMING, 8));
      case HOLDS_FORBIDDEN -> edit(spec -> spec.maxMigrationHold(Duration.ZERO));
    }
  }

  private void edit(Consumer<SpecBuilder> change) {
    change.accept(env.user().spec());
    env.user().applySpec();
  }
}
