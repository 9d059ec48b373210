package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.World;
import io.acko.adapters.simulation.engine.decision.FaultScheduler.Planned;
import io.acko.adapters.simulation.engine.decision.ScheduledAction;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import java.time.Duration;
import java.util.List;

/**
 * Random spec changes to a cluster that holds data.
 */
final class RandomSpecChanges {
  /**
   * An image that crashes at startup.
   */
  static final String BAD_IMAGE = "aerospike:ce-8.1.2.bad";

  private static final int MOST_PODS = 6;
  private static final int FEWEST_PODS = 2;
  private static final int MOST_RACKS = 3;
  private static final List<String> ONE = List.of("test");
  private static final List<String> TWO = List.of("test", "more");
  private static final Duration MAX_REVERT_DELAY = Duration.ofMinutes(8);

  private final SimulationEnvironment stage;
  private final World world;
  private final RandomStream chance;
  private String image = "aerospike:ce-8.1.2.0";
  private int turns;

  private enum Change {
    GROW,
    SHRINK,
    SCALE_TO_MINIMUM,
    MORE_RACKS,
    FEWER_RACKS,
    TOGGLE_RACKS,
    CHANGE_LABELS,
    CHANGE_CONFIG,
    CHANGE_REPLICATION_FACTOR,
    CHANGE_IMAGE,
    TEMPORARY_BAD_IMAGE,
    TEMPORARY_PAUSE,
    KILL_OPERATOR,
    LOSE_LEASE,
    RESTART_ALL,
    RESTART_ONE,
    CANCEL_RESTART,
    TOGGLE_SECOND_NAMESPACE,
    ROLL_IN_BATCHES
  }

  RandomSpecChanges(SimulationEnvironment stage) {
    this.stage = stage;
    this.world = stage.world();
    this.chance = world.seed().stream("wishes");
    stage.user().sheet().image(image);
  }

  void plan(int count, Duration within) {
    stage.decider().plan("spec changes", count, () -> drawn(within), this::execute);
  }

  private Planned drawn(Duration within) {
    Change change = Change.values()[chance.below(Change.values().length)];
    return new Planned(change.name(), chance.between(Duration.ZERO, within));
  }

  /**
   * Restores a valid image and unpauses the cluster.
   */
  void end() {
    stage.user().sheet().image(image).paused(false);
  }

  private void execute(ScheduledAction turn) {
    turn.begins();
    Change change = Change.valueOf(turn.what());
    world.note("spec changes", "change", change.name());
    turns++;
    SpecBuilder sheet = stage.user().sheet();
    switch (change) {
      case GROW -> sheet.size(Math.min(MOST_PODS, sheet.size() + more(turn)));
      case SHRINK -> sheet.size(Math.max(FEWEST_PODS, sheet.size() - 1));
      case SCALE_TO_MINIMUM -> sheet.size(FEWEST_PODS);
      case MORE_RACKS -> sheet.racks(Math.min(MOST_RACKS, sheet.racks() + 1));
      case FEWER_RACKS -> sheet.racks(Math.max(0, sheet.racks() - 1));
      case TOGGLE_RACKS -> sheet.racks(sheet.racks() == 0 ? 2 : 0);
      case CHANGE_LABELS -> sheet.label("team", "t" + turns);
      case CHANGE_CONFIG -> sheet.files(15_000 + turns);
      // Never 1, which has no durability guarantee.
      case CHANGE_REPLICATION_FACTOR -> sheet.copies(sheet.copies() == 2 ? 3 : 2);
      case CHANGE_IMAGE -> {
        image = "aerospike:ce-8.1.2." + turns;
        sheet.image(image);
      }
      case TEMPORARY_BAD_IMAGE -> {
        sheet.image(BAD_IMAGE);
        world.after(revertDelay(turn), this::restoreImage);
      }
      case TEMPORARY_PAUSE -> {
        sheet.paused(true);
        world.after(revertDelay(turn), this::resume);
      }
      case KILL_OPERATOR -> stage.operator().crash();
      case LOSE_LEASE -> loseLease(turn);
      case RESTART_ALL -> sheet.operation("PodRestart", "all-" + turns);
      case RESTART_ONE -> sheet.operation("WarmRestart", "one-" + turns, anyPod(turn));
      case CANCEL_RESTART -> sheet.withoutOperation();
      case TOGGLE_SECOND_NAMESPACE -> sheet.namespaces(sheet.namespaces().equals(TWO) ? ONE : TWO);
      case ROLL_IN_BATCHES -> sheet.copies(3).batches(true).label("team", "t" + turns);
    }
    stage.user().applySheet();
  }

  private int more(ScheduledAction turn) {
    return turn.number("more", () -> 1 + chance.below(2));
  }

  private Duration revertDelay(ScheduledAction turn) {
    return turn.time("for", () -> chance.between(Duration.ZERO, MAX_REVERT_DELAY));
  }

  private String anyPod(ScheduledAction turn) {
    List<StoredObject> pods = stage.user().pods();
    return pods.isEmpty() ? "nobody" : TargetPod.pod(turn, pods, chance).key().name();
  }

  private void restoreImage() {
    stage.user().sheet().image(image);
    stage.user().applySheet();
  }

  private void resume() {
    stage.user().sheet().paused(false);
    stage.user().applySheet();
  }

  private void loseLease(ScheduledAction turn) {
    stage.operator().lease().hold(false);
    Duration absence =
        turn.time("for", () -> chance.between(Duration.ofSeconds(5), Duration.ofSeconds(40)));
    world.after(absence, () -> stage.operator().lease().hold(true));
  }
}
