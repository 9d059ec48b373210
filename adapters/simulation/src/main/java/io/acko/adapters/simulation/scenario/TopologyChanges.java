package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.engine.decision.FaultScheduler.PlannedAction;
import io.acko.adapters.simulation.engine.decision.ScheduledAction;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Adds random drains, lost machines and spec edits to a simulation run. An edit changes the racks,
 * the size or the replication factor, and may be reverted later.
 */
final class TopologyChanges {
  private static final Duration EVICTION_RETRY = Duration.ofSeconds(1);
  private static final Duration MAX_DURATION = Duration.ofMinutes(4);
  private static final Duration MAX_RECOVERY_TIME = Duration.ofMinutes(10);

  private final SimulationEnvironment env;
  private final SimulationEngine engine;
  private final RandomStream random;
  private final NodeFaults machines;
  private final SpecBuilder spec;
  private int unfinished;
  private boolean over;

  /** What can happen. */
  enum Change {
    DRAIN,
    LOSE_MACHINE,
    CHANGE_RACKS,
    CHANGE_SIZE,
    CHANGE_REPLICAS
  }

  TopologyChanges(SimulationEnvironment env) {
    this.env = env;
    this.engine = env.engine();
    this.random = engine.seed().stream("topology");
    this.machines = new NodeFaults(env);
    this.spec = env.user().spec();
  }

  /** Schedules one or two of these changes in half of the runs. */
  TopologyChanges plan(Duration within, Change... changes) {
    int count = random.happens(0.5) ? 0 : random.happens(0.7) ? 1 : 2;
    env.faultScheduler()
        .plan(
            "topology",
            count,
            () ->
                new PlannedAction(
                    changes[random.nextInt(changes.length)].name(),
                    random.between(Duration.ZERO, within)),
            this::execute);
    return this;
  }

  /**
   * Starts no further changes. Waits, for a limited time, until the drains and reverts have
   * finished and the machine failures have taken effect.
   */
  void finish() {
    over = true;
    engine.runUntil(() -> unfinished == 0 && machines.haveTakenEffect(), MAX_RECOVERY_TIME);
  }

  private void execute(ScheduledAction scheduled) {
    List<StoredObject> pods = env.user().pods();
    if (over || pods.isEmpty()) {
      return;
    }
    scheduled.markStarted();
    engine.addTrace("topology", "change", scheduled.name());
    switch (Change.valueOf(scheduled.name())) {
      case DRAIN -> drain(pods.stream().limit(3).toList(), engine.now().plus(duration(scheduled)));
      case LOSE_MACHINE -> machines.failNode(TargetPod.pod(scheduled, pods, random));
      case CHANGE_RACKS -> edit(scheduled, spec::racks, spec.racks(), () -> random.nextInt(4));
      case CHANGE_SIZE ->
          edit(scheduled, spec::size, spec.size(), () -> RandomCluster.size(random));
      case CHANGE_REPLICAS ->
          edit(
              scheduled,
              spec::replicationFactor,
              spec.replicationFactor(),
              () -> 1 + random.nextInt(3));
    }
  }

  /** Asks for the eviction of all these pods at once, as the upgrade of a node pool does. */
  private void drain(List<StoredObject> pods, Instant deadline) {
    List<StoredObject> left = pods.stream().filter(pod -> !machines.drain(pod)).toList();
    if (!left.isEmpty() && engine.now().isBefore(deadline)) {
      later(EVICTION_RETRY, () -> drain(left, deadline));
    }
  }

  private void edit(
      ScheduledAction scheduled, Consumer<Integer> field, int before, Supplier<Integer> next) {
    apply(field, scheduled.number("to", next::get));
    if (scheduled.number("reverts", () -> random.nextInt(2)) > 0) {
      later(duration(scheduled), () -> apply(field, before));
    }
  }

  private void apply(Consumer<Integer> field, int value) {
    field.accept(value);
    if (env.user().cluster().filter(cluster -> !cluster.terminating()).isPresent()) {
      env.user().applySpec();
    }
  }

  private Duration duration(ScheduledAction scheduled) {
    return scheduled.time("for", () -> random.between(Duration.ZERO, MAX_DURATION));
  }

  private void later(Duration delay, Runnable action) {
    unfinished++;
    engine.after(
        delay,
        () -> {
          unfinished--;
          action.run();
        });
  }
}
