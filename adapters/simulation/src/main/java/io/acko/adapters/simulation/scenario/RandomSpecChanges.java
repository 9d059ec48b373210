package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.engine.decision.FaultScheduler.PlannedAction;
import io.acko.adapters.simulation.engine.decision.ScheduledAction;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.spec.ClusterSpec;
import java.time.Duration;
import java.util.List;

/** Random spec changes to a cluster that holds data. */
final class RandomSpecChanges {
  /** An image that crashes at startup. */
  static final String BAD_IMAGE = "aerospike:ce-8.1.2.bad";

  private static final int MIN_PODS = 2;
  private static final int MAX_RACKS = 3;
  private static final List<String> ONE = List.of("test");
  private static final List<String> TWO = List.of("test", "more");
  private static final List<List<String>> LOG_LEVELS =
      List.of(
          List.of(),
          List.of("any warning", "hb debug"),
          List.of("hb debug", "any warning"),
          List.of("any info", "migrate detail"),
          List.of("hb info"));
  private static final Duration MAX_REVERT_DELAY = Duration.ofMinutes(8);

  private final SimulationEnvironment env;
  private final SimulationEngine engine;
  private final RandomStream random;
  private String image = "aerospike:ce-8.1.2.0";

  /** Counts the changes, so that each change can use a new value. */
  private int turns;

  private enum Change {
    GROW,
    SHRINK,
    SCALE_TO_MINIMUM,
    MORE_RACKS,
    FEWER_RACKS,
    TOGGLE_RACKS,
    CHANGE_POD_SPEC,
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
    ROLL_IN_BATCHES,
    EXPAND_STORAGE
  }

  RandomSpecChanges(SimulationEnvironment env) {
    this.env = env;
    this.engine = env.engine();
    this.random = engine.seed().stream("spec-changes");
    env.user().spec().image(image);
  }

  void plan(int count, Duration within) {
    env.faultScheduler().plan("spec changes", count, () -> drawn(within), this::execute);
  }

  private PlannedAction drawn(Duration within) {
    Change change = Change.values()[random.nextInt(Change.values().length)];
    return new PlannedAction(change.name(), random.between(Duration.ZERO, within));
  }

  /** Restores a valid image and unpauses the cluster. */
  void end() {
    env.user().spec().image(image).paused(false);
  }

  private void execute(ScheduledAction scheduled) {
    scheduled.markStarted();
    Change change = Change.valueOf(scheduled.name());
    engine.addTrace("spec changes", "change", change.name());
    turns++;
    SpecBuilder specBuilder = env.user().spec();
    switch (change) {
      case GROW ->
          specBuilder.size(Math.min(ClusterSpec.MAX_SIZE, specBuilder.size() + more(scheduled)));
      case SHRINK -> specBuilder.size(Math.max(MIN_PODS, specBuilder.size() - 1));
      case SCALE_TO_MINIMUM -> specBuilder.size(MIN_PODS);
      case MORE_RACKS -> specBuilder.racks(Math.min(MAX_RACKS, specBuilder.racks() + 1));
      case FEWER_RACKS -> specBuilder.racks(Math.max(0, specBuilder.racks() - 1));
      case TOGGLE_RACKS -> specBuilder.racks(specBuilder.racks() == 0 ? 2 : 0);
      case CHANGE_POD_SPEC -> specBuilder.pullSecret("t" + turns).label("team", "t" + turns);
      case CHANGE_CONFIG ->
          specBuilder
              .protoFdMax(15_000 + turns)
              .logLevels(LOG_LEVELS.get(turns % LOG_LEVELS.size()));
      // Never 1, which has no durability guarantee.
      case CHANGE_REPLICATION_FACTOR ->
          specBuilder.replicationFactor(specBuilder.replicationFactor() == 2 ? 3 : 2);
      case CHANGE_IMAGE -> {
        image = "aerospike:ce-8.1.2." + turns;
        specBuilder.image(image);
      }
      case TEMPORARY_BAD_IMAGE -> {
        specBuilder.image(BAD_IMAGE);
        engine.after(revertDelay(scheduled), this::restoreImage);
      }
      case TEMPORARY_PAUSE -> {
        specBuilder.paused(true);
        engine.after(revertDelay(scheduled), this::resume);
      }
      case KILL_OPERATOR -> env.operator().crash();
      case LOSE_LEASE -> loseLease(scheduled);
      case RESTART_ALL -> specBuilder.operation("PodRestart", "all-" + turns);
      case RESTART_ONE -> specBuilder.operation("WarmRestart", "one-" + turns, anyPod(scheduled));
      case EXPAND_STORAGE -> expandStorage(revertDelay(scheduled));
      case CANCEL_RESTART -> specBuilder.withoutOperation();
      case TOGGLE_SECOND_NAMESPACE ->
          specBuilder.namespaces(specBuilder.namespaces().equals(TWO) ? ONE : TWO);
      case ROLL_IN_BATCHES ->
          specBuilder.replicationFactor(3).batches(true).pullSecret("t" + turns);
    }
    env.user().applySpec();
  }

  /**
   * Sets the PVCs and the data files to three times their default size, and delays the resize of
   * the volumes. The larger file does not fit on the old volume, so the operator must wait for the
   * resize.
   */
  private void expandStorage(Duration resizeTime) {
    env.kubernetes().delayVolumesBy(resizeTime);
    engine.after(resizeTime, () -> env.kubernetes().delayVolumesBy(Duration.ZERO));
    env.user().spec().storageFactor(3);
  }

  private int more(ScheduledAction scheduled) {
    return scheduled.number("more", () -> 1 + random.nextInt(2));
  }

  private Duration revertDelay(ScheduledAction scheduled) {
    return scheduled.time("for", () -> random.between(Duration.ZERO, MAX_REVERT_DELAY));
  }

  private String anyPod(ScheduledAction scheduled) {
    List<StoredObject> pods = env.user().pods();
    return pods.isEmpty() ? "missing" : TargetPod.pod(scheduled, pods, random).key().name();
  }

  private void restoreImage() {
    env.user().spec().image(image);
    applyUnlessDeleted();
  }

  private void resume() {
    env.user().spec().paused(false);
    applyUnlessDeleted();
  }

  /**
   * Applies the spec unless the cluster is deleted or terminating. A short run can delete the
   * cluster before a scheduled revert is due, and that revert must not create the cluster again.
   */
  private void applyUnlessDeleted() {
    if (env.user().cluster().filter(cluster -> !cluster.terminating()).isPresent()) {
      env.user().applySpec();
    }
  }

  private void loseLease(ScheduledAction scheduled) {
    env.operator().lease().setHeld(false);
    Duration absence =
        scheduled.time("for", () -> random.between(Duration.ofSeconds(5), Duration.ofSeconds(40)));
    engine.after(absence, () -> env.operator().lease().setHeld(true));
  }
}
