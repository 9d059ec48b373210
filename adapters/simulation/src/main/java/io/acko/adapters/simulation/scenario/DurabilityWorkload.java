package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.World;
import io.acko.adapters.simulation.engine.decision.FaultScheduler;
import io.acko.adapters.simulation.kubernetes.PodBehavior;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.scenario.EnvironmentFaults.Family;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Random spec changes and single-node failures under continuous writes, with at least two
 * replicas. No acknowledged write may be lost.
 */
final class DurabilityWorkload {
  private static final Duration CREATION = Duration.ofMinutes(20);
  private static final Duration LENGTH = Duration.ofMinutes(20);
  private static final int MAX_CHANGES = 6;
  private static final int MAX_POD_FAULTS = 4;
  private static final int MOST_PODS = 4;

  /**
   * Excludes node failures, which {@link PodFaults} injects one at a time, and split brain, in
   * which Community Edition loses conflicting writes regardless of the operator.
   */
  private static final Set<Family> HARMLESS =
      EnumSet.complementOf(
          EnumSet.of(
              Family.HOST_LOST,
              Family.HOST_DRAINED,
              Family.POD_DELETED_BY_FORCE,
              Family.NAMES_UNRESOLVED,
              Family.SERVER_CUT_OFF,
              Family.SERVER_CLOCK_SKEWED));

  private final SimulationEnvironment stage;
  private final World world;
  private final FaultScheduler decider;
  private final RandomStream chance;
  private boolean unquiet;

  private DurabilityWorkload(SimulationEnvironment stage) {
    this.stage = stage;
    this.world = stage.world();
    this.decider = stage.decider();
    this.chance = world.seed().stream("promise");
  }

  static void play(SimulationEnvironment stage, ClientLoad load) {
    new DurabilityWorkload(stage).play(load);
  }

  private void play(ClientLoad load) {
    sheet();
    RandomSpecChanges wishes = new RandomSpecChanges(stage);
    PodFaults mishaps = new PodFaults(stage);
    SwarmFaults faults = new SwarmFaults(world.seed(), decider);
    faults.stop();
    stage.kubernetes().front().add(faults);
    stage.kubernetes().decideFatesBy(new ByImage());
    stage.operator().start();
    stage.user().applySheet();
    world.runUntil(this::isCompleted, CREATION);
    load.begin();
    goWrong(faults);
    EnvironmentFaults surroundings = new EnvironmentFaults(stage, 1);
    surroundings.begin(HARMLESS);
    wishes.plan(1 + chance.below(MAX_CHANGES), LENGTH.minusMinutes(1));
    mishaps.plan(chance.below(MAX_POD_FAULTS + 1), LENGTH);
    world.run(decider.time("workload", "length", LENGTH, LENGTH));
    unquiet = false;
    mishaps.end();
    wishes.end();
    faults.stop();
    surroundings.end();
    stage.kubernetes().watches().delayUpTo(Duration.ofMillis(80));
    stage.operator().start();
    world.runUntil(() -> mishaps.haveShown() && surroundings.haveShown(), LENGTH);
  }

  private void sheet() {
    stage
        .user()
        .sheet()
        .size(decider.number("cluster", "size", 2 + chance.below(MOST_PODS - 1), 2))
        .racks(decider.number("cluster", "racks", chance.happens(0.5) ? 0 : 1 + chance.below(3), 0))
        .claims(decider.flag("cluster", "pvcs", chance.happens(0.4)))
        .live(decider.flag("cluster", "dynamic config", chance.happens(0.5)))
        .podManagement(
            decider.flag("cluster", "ordered", chance.happens(0.3)) ? "OrderedReady" : "Parallel");
  }

  private void goWrong(SwarmFaults faults) {
    unquiet = true;
    boolean faulty = chance.happens(0.3);
    if (faulty || decider.follows()) {
      faults.resume();
    }
    WatchLag.byChance(stage, chance, Duration.ofSeconds(3));
    double rate = chance.happens(0.3) ? chance.logarithmic(0.01, 0.2) : 0;
    stage.operator().crashBy(OperatorCrashes.byChance(stage, rate, () -> unquiet));
  }

  private boolean isCompleted() {
    return stage
        .user()
        .cluster()
        .flatMap(cluster -> cluster.clusterStatus().phase())
        .equals(Optional.of(ClusterPhase.COMPLETED));
  }

  private record ByImage() implements PodBehavior {
    @Override
    public boolean crashes(StoredObject pod) {
      return pod.spec().list("containers").maps().stream()
          .anyMatch(one -> one.text("image").equals(Optional.of(RandomSpecChanges.BAD_IMAGE)));
    }

    @Override
    public boolean answersProbes(StoredObject pod) {
      return true;
    }
  }
}
