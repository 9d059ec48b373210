package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.engine.decision.FaultScheduler;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;

/**
 * Simulates a user whose spec edits are safe only in some states of the cluster.
 *
 * <ol>
 *   <li>The user changes the storage.
 *   <li>The user may request hibernation, possibly before that change has finished.
 *   <li>The user makes a second edit, often the revert of the first. If the cluster is hibernated,
 *       this edit must wait until the user resumes the cluster.
 * </ol>
 *
 * <p>The operator must either refuse the second edit or keep every record. The user reverts that
 * edit if it is refused, and never accepts a data loss.
 */
final class StorageEditWorkload {
  private static final long SIZE_STEP_BYTES = 512L << 20;
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(3);
  private static final Duration HIBERNATION_TIME = Duration.ofMinutes(30);
  private static final Duration REACTION_TIME = Duration.ofMinutes(4);

  private final SimulationEnvironment env;
  private final SimulationEngine engine;

  /**
   * Records the random values that pass through it, so that a failing run can be replayed and
   * simplified. It normally returns the drawn value, and in a replay the value from the script. If
   * the script has none, the {@code fallback} applies, or false for a flag.
   */
  private final FaultScheduler scheduler;

  private final RandomStream random;
  private final SpecBuilder spec;

  /** A change of the spec, and the change that takes it back. */
  private record Edit(Runnable make, Runnable revert) {
    Edit reversed() {
      return new Edit(revert, make);
    }

    Edit and(Edit other) {
      return new Edit(
          () -> List.of(make, other.make).forEach(Runnable::run),
          () -> List.of(revert, other.revert).forEach(Runnable::run));
    }
  }

  private StorageEditWorkload(SimulationEnvironment env) {
    this.env = env;
    this.engine = env.engine();
    this.scheduler = env.faultScheduler();
    this.random = engine.seed().stream("storage-edits");
    this.spec = env.user().spec();
  }

  static void run(SimulationEnvironment env, HistoryLoad load) {
    new StorageEditWorkload(env).run(load);
  }

  private void run(HistoryLoad load) {
    RandomCluster cluster = new RandomCluster(env).choose();
    env.user().acceptLossOfOnlyReplica(false);
    spec.size(Math.clamp(spec.size(), 2, ClusterSpec.MAX_SIZE - 2))
        .racks(Math.clamp(spec.racks(), 1, 2))
        .replicationFactor(Math.max(2, spec.replicationFactor()))
        .pvcs(flag("pvcs", 0.75))
        .podManagement("Parallel");
    cluster.create(load, /* evictionProbability= */ 0.6);

    Edit first =
        spec.hasPvcs()
            ? oneOf("first", largerFiles(), newRack())
            : oneOf(
                "first",
                smallerMemory(),
                smallerMemory().and(moreReplicas()),
                smallerMemory().and(newRack()));
    apply(first.make());
    double seconds = random.logUniform(5, (double) LONGEST_PAUSE.toSeconds());
    Duration pause = Duration.ofSeconds((long) seconds);
    engine.run(scheduler.time("storage edits", "pause", pause, /* fallback= */ LONGEST_PAUSE));
    boolean isHibernated = spec.hasPvcs() && flag("hibernates", 0.8) && hibernate();
    Edit second =
        isHibernated
            ? oneOf("second", first.reversed(), first.reversed(), singleNode(), moreReplicas())
            : first.reversed();
    apply(second.make());
    engine.run(Duration.ofSeconds(10));
    apply(() -> spec.hibernated(false));
    if (isHibernated) {
      engine.runUntil(this::hasResumed, HIBERNATION_TIME);
    }
    engine.run(REACTION_TIME);
    if (isRefused()) {
      apply(second.revert());
    }
  }

  private boolean hibernate() {
    apply(() -> spec.hibernated(true));
    return engine.runUntil(() -> env.user().isInPhase(ClusterPhase.HIBERNATED), HIBERNATION_TIME);
  }

  private boolean hasResumed() {
    return env.user()
        .cluster()
        .orElseThrow()
        .clusterStatus()
        .operatorState()
        .hibernation()
        .isEmpty();
  }

  private boolean isRefused() {
    ClusterStatus status = env.user().cluster().orElseThrow().clusterStatus();
    return status.problem(Reason.SPEC_WOULD_LOSE_DATA).isPresent() || !status.breaker().isClean();
  }

  private Edit largerFiles() {
    return new Edit(() -> spec.extraBytes(SIZE_STEP_BYTES), () -> spec.extraBytes(0));
  }

  private Edit smallerMemory() {
    return new Edit(() -> spec.extraBytes(-SIZE_STEP_BYTES), () -> spec.extraBytes(0));
  }

  private Edit newRack() {
    int size = spec.size();
    int racks = spec.racks();
    return new Edit(
        () -> spec.size(size + 2).racks(racks + 1).rackWithOwnFiles(racks + 1),
        () -> spec.size(size).racks(racks));
  }

  private Edit singleNode() {
    int size = spec.size();
    return new Edit(() -> spec.size(1), () -> spec.size(size));
  }

  private Edit moreReplicas() {
    int factor = spec.replicationFactor();
    return new Edit(() -> spec.replicationFactor(3), () -> spec.replicationFactor(factor));
  }

  private Edit oneOf(String name, Edit... edits) {
    return edits[
        scheduler.number("storage edits", name, random.nextInt(edits.length), /* fallback= */ 0)];
  }

  private boolean flag(String name, double probability) {
    return scheduler.flag("storage edits", name, random.happens(probability));
  }

  private void apply(Runnable change) {
    change.run();
    env.user().applySpec();
  }
}
