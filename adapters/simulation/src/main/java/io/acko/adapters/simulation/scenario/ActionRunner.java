package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.engine.decision.FaultScheduler;
import io.acko.adapters.simulation.engine.decision.FaultScheduler.PlannedAction;
import io.acko.adapters.simulation.engine.decision.ScheduledAction;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.operator.SimulatedOperator;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import java.time.Duration;
import java.util.List;

/** Schedules and executes random {@link ScenarioAction}s. */
final class ActionRunner {

  /** A scale-down stops at this size, so that the cluster can keep two copies of each record. */
  private static final int MIN_PODS = 2;

  private static final List<ScenarioAction> ACTIONS = List.of(ScenarioAction.values());

  private final SimulationEngine engine;
  private final FaultScheduler scheduler;
  private final SimulatedUser user;
  private final SimulatedOperator operator;
  private final ScriptedWriteRejections rejections;
  private final RandomStream random;

  /** Counts the actions, so that each spec change can use a new value. */
  private int turns;

  ActionRunner(SimulationEnvironment env) {
    this.engine = env.engine();
    this.scheduler = env.faultScheduler();
    this.user = env.user();
    this.operator = env.operator();
    this.rejections = env.writeRejections();
    this.random = engine.seed().stream("user-actions");
  }

  /** Schedules the given number of actions at random times. */
  void plan(int count, Duration within) {
    scheduler.plan("actions", count, () -> drawn(within), this::execute);
  }

  private PlannedAction drawn(Duration within) {
    ScenarioAction action = ACTIONS.get(random.nextInt(ACTIONS.size()));
    return new PlannedAction(action.name(), random.between(Duration.ZERO, within));
  }

  private void execute(ScheduledAction scheduled) {
    scheduled.markStarted();
    ScenarioAction action = ScenarioAction.valueOf(scheduled.name());
    engine.addTrace("actions", "runs", action.name());
    turns++;
    switch (action) {
      case GROW,
          SHRINK,
          CHANGE_POD_SPEC,
          CHANGE_CONFIG,
          CHANGE_IMAGE,
          BREAK_SPEC,
          FIX_SPEC,
          PAUSE,
          RESUME ->
          rewrite(action);
      case FORCE -> user.force();
      case RECREATE -> recreate();
      case FAIL_STATEFULSET_WRITES ->
          rejections.reject(Kinds.STATEFUL_SET, ApiFault.serverError(), writes(scheduled, 14));
      case FAIL_STATUS_WRITES ->
          rejections.reject(Kinds.CLUSTER, ApiFault.unavailable(), writes(scheduled, 6));
      case KILL_POD -> killPod(scheduled);
      case KILL_OPERATOR -> operator.crash();
      case LOSE_LEASE -> loseLease(scheduled);
      case CORRUPT_CONFIGMAP -> user.corrupt(ObjectKind.CONFIG_MAP.kind(), "demo-0-config");
      case DELETE_OWNED_OBJECT -> deletePart(scheduled);
      case RESTART_STALE_POD -> user.restartOneStalePod();
    }
  }

  private int writes(ScheduledAction scheduled, int most) {
    return scheduled.number("writes", () -> 1 + random.nextInt(most));
  }

  private void rewrite(ScenarioAction action) {
    SpecBuilder specBuilder = user.spec();
    switch (action) {
      case GROW -> specBuilder.size(Math.min(ClusterSpec.MAX_SIZE, specBuilder.size() + 1));
      case SHRINK ->
          specBuilder.size(
              specBuilder.size() > MIN_PODS ? specBuilder.size() - 1 : specBuilder.size());
      case CHANGE_POD_SPEC -> specBuilder.pullSecret("t" + turns);
      case CHANGE_CONFIG -> specBuilder.protoFdMax(15_000 + turns);
      case CHANGE_IMAGE -> specBuilder.image("aerospike:ce-8.1.2." + turns);
      case BREAK_SPEC -> specBuilder.enterprise(true);
      case FIX_SPEC -> specBuilder.enterprise(false);
      case PAUSE -> specBuilder.paused(true);
      case RESUME -> specBuilder.paused(false);
      default -> throw new IllegalArgumentException(action.name());
    }
    if (!user.cluster().map(StoredObject::terminating).orElse(false)) {
      user.applySpec();
    }
  }

  private void recreate() {
    user.deleteCluster();
    applyWhenGone();
  }

  private void applyWhenGone() {
    if (user.isGone()) {
      user.applySpec();
    } else if (user.cluster().orElseThrow().terminating()) {
      engine.after(Duration.ofMillis(500), this::applyWhenGone);
    }
  }

  private void killPod(ScheduledAction scheduled) {
    List<StoredObject> pods = user.pods();
    if (!pods.isEmpty()) {
      user.delete(Kinds.POD, TargetPod.pod(scheduled, pods, random).key().name());
    }
  }

  private void loseLease(ScheduledAction scheduled) {
    operator.lease().setHeld(false);
    Duration absence =
        scheduled.time("for", () -> random.between(Duration.ofSeconds(5), Duration.ofSeconds(40)));
    engine.after(absence, () -> operator.lease().setHeld(true));
  }

  private void deletePart(ScheduledAction scheduled) {
    switch (scheduled.number("part", () -> random.nextInt(5))) {
      case 0 -> user.delete(Kinds.SERVICE, "demo");
      case 1 -> user.delete(ObjectKind.CONFIG_MAP.kind(), "demo-0-config");
      case 2 -> user.delete(ObjectKind.POD_DISRUPTION_BUDGET.kind(), "demo-pdb");
      case 3 -> user.delete(Kinds.STATEFUL_SET, "demo-0");
      default -> user.delete(Kinds.PVC, "data-vol-demo-0-0");
    }
  }
}
