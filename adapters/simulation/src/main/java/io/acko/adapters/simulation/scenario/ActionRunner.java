package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.World;
import io.acko.adapters.simulation.engine.decision.FaultScheduler;
import io.acko.adapters.simulation.engine.decision.FaultScheduler.Planned;
import io.acko.adapters.simulation.engine.decision.ScheduledAction;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.operator.SimulatedOperator;
import io.acko.domain.spec.ObjectKind;
import java.time.Duration;
import java.util.List;

/**
 * Schedules and executes random {@link ScenarioAction}s.
 */
final class ActionRunner {
  private static final int MOST_PODS = 5;

  /**
   * The replication factor is 2.
   */
  private static final int FEWEST_PODS = 2;

  private static final List<ScenarioAction> ACTIONS = List.of(ScenarioAction.values());

  private final World world;
  private final FaultScheduler decider;
  private final SimulatedUser user;
  private final SimulatedOperator operator;
  private final ScriptedWriteRejections refusals;
  private final RandomStream chance;
  private int turns;

  ActionRunner(SimulationEnvironment stage) {
    this.world = stage.world();
    this.decider = stage.decider();
    this.user = stage.user();
    this.operator = stage.operator();
    this.refusals = stage.refusals();
    this.chance = world.seed().stream("drama");
  }

  /**
   * Schedules the given number of actions at random times.
   */
  void plan(int count, Duration within) {
    decider.plan("actions", count, () -> drawn(within), this::play);
  }

  private Planned drawn(Duration within) {
    ScenarioAction action = ACTIONS.get(chance.below(ACTIONS.size()));
    return new Planned(action.name(), chance.between(Duration.ZERO, within));
  }

  private void play(ScheduledAction turn) {
    turn.begins();
    ScenarioAction action = ScenarioAction.valueOf(turn.what());
    world.note("actions", "act", action.name());
    turns++;
    switch (action) {
      case GROW,
          SHRINK,
          CHANGE_LABELS,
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
          refusals.refuse(Kinds.STATEFUL_SET, ApiFault.serverError(), writes(turn, 14));
      case FAIL_STATUS_WRITES -> refusals.refuse(Kinds.CLUSTER, ApiFault.unavailable(), writes(turn, 6));
      case KILL_POD -> killPod(turn);
      case KILL_OPERATOR -> operator.crash();
      case LOSE_LEASE -> loseLease(turn);
      case CORRUPT_CONFIGMAP -> user.meddle(ObjectKind.CONFIG_MAP.kind(), "demo-0-config");
      case DELETE_OWNED_OBJECT -> deletePart(turn);
      case RESTART_STALE_POD -> user.restartOneStalePod();
    }
  }

  private int writes(ScheduledAction turn, int most) {
    return turn.number("writes", () -> 1 + chance.below(most));
  }

  private void rewrite(ScenarioAction action) {
    SpecBuilder sheet = user.sheet();
    switch (action) {
      case GROW -> sheet.size(Math.min(MOST_PODS, sheet.size() + 1));
      case SHRINK -> sheet.size(sheet.size() > FEWEST_PODS ? sheet.size() - 1 : sheet.size());
      case CHANGE_LABELS -> sheet.label("team", "t" + turns);
      case CHANGE_CONFIG -> sheet.files(15_000 + turns);
      case CHANGE_IMAGE -> sheet.image("aerospike:ce-8.1.2." + turns);
      case BREAK_SPEC -> sheet.enterprise(true);
      case FIX_SPEC -> sheet.enterprise(false);
      case PAUSE -> sheet.paused(true);
      case RESUME -> sheet.paused(false);
      default -> throw new IllegalArgumentException(action.name());
    }
    if (!user.cluster().map(StoredObject::terminating).orElse(false)) {
      user.applySheet();
    }
  }

  private void recreate() {
    user.deleteCluster();
    applyWhenGone();
  }

  private void applyWhenGone() {
    if (user.isGone()) {
      user.applySheet();
    } else if (user.cluster().orElseThrow().terminating()) {
      world.after(Duration.ofMillis(500), this::applyWhenGone);
    }
  }

  private void killPod(ScheduledAction turn) {
    List<StoredObject> pods = user.pods();
    if (!pods.isEmpty()) {
      user.delete(Kinds.POD, TargetPod.pod(turn, pods, chance).key().name());
    }
  }

  private void loseLease(ScheduledAction turn) {
    operator.lease().hold(false);
    Duration absence =
        turn.time("for", () -> chance.between(Duration.ofSeconds(5), Duration.ofSeconds(40)));
    world.after(absence, () -> operator.lease().hold(true));
  }

  private void deletePart(ScheduledAction turn) {
    switch (turn.number("part", () -> chance.below(5))) {
      case 0 -> user.delete(Kinds.SERVICE, "demo");
      case 1 -> user.delete(ObjectKind.CONFIG_MAP.kind(), "demo-0-config");
      case 2 -> user.delete(ObjectKind.POD_DISRUPTION_BUDGET.kind(), "demo-pdb");
      case 3 -> user.delete(Kinds.STATEFUL_SET, "demo-0");
      default -> user.delete(Kinds.CLAIM, "data-vol-demo-0-0");
    }
  }
}
