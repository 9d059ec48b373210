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
 * Random spec changes and single-node failures under continuous writes, with at least two replicas.
 * No acknowledged write may be lost.
 */
final class DurabilityWorkload {
  private static final Duration CREATION = Duration.ofMinutes(20);
  private static final Duration LENGTH = Duration.ofMinutes(20);
  private static final int MAX_CHANGES = 6;
  private static final int MAX_POD_FAULTS = 4;
  private static final int MAX_PODS = 4;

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

  private final SimulationEnvironment env;
  private final World world;
  private final FaultScheduler scheduler;
  private final RandomStream random;
  private boolean faultsEnabled;

  private DurabilityWorkload(SimulationEnvironment env) {
    this.env = env;
    this.world = env.world();
    this.scheduler = env.decider();
    this.random = world.seed().stream("promise");
  }

  static void play(SimulationEnvironment env, ClientLoad load) {
    new DurabilityWorkload(env).play(load);
  }

  private void play(ClientLoad load) {
    sheet();
    RandomSpecChanges specChanges = new RandomSpecChanges(env);
    PodFaults podFaults = new PodFaults(env);
    SwarmFaults faults = new SwarmFaults(world.seed(), scheduler);
    faults.stop();
    env.kubernetes().front().add(faults);
    env.kubernetes().decideFatesBy(new ByImage());
    env.operator().start();
    env.user().applySheet();
    world.runUntil(this::isCompleted, CREATION);
    load.begin();
    goWrong(faults);
    EnvironmentFaults environmentFaults = new EnvironmentFaults(env, 1);
    environmentFaults.begin(HARMLESS);
    specChanges.plan(1 + random.below(MAX_CHANGES), LENGTH.minusMinutes(1));
    podFaults.plan(random.below(MAX_POD_FAULTS + 1), LENGTH);
    world.run(scheduler.time("workload", "length", LENGTH, LENGTH));
    faultsEnabled = false;
    podFaults.end();
    specChanges.end();
    faults.stop();
    environmentFaults.end();
    env.kubernetes().watches().delayUpTo(Duration.ofMillis(80));
    env.operator().start();
    world.runUntil(() -> podFaults.haveShown() && environmentFaults.haveShown(), LENGTH);
  }

  private void sheet() {
    env.user()
        .sheet()
        .size(scheduler.number("cluster", "size", 2 + random.below(MAX_PODS - 1), 2))
        .racks(
            scheduler.number("cluster", "racks", random.happens(0.5) ? 0 : 1 + random.below(3), 0))
        .claims(scheduler.flag("cluster", "pvcs", random.happens(0.4)))
        .live(scheduler.flag("cluster", "dynamic config", random.happens(0.5)))
        .podManagement(
            scheduler.flag("cluster", "ordered", random.happens(0.3))
                ? "OrderedReady"
                : "Parallel");
  }

  private void goWrong(SwarmFaults faults) {
    faultsEnabled = true;
    boolean faulty = random.happens(0.3);
    if (faulty || scheduler.follows()) {
      faults.resume();
    }
    WatchLag.byChance(env, random, Duration.ofSeconds(3));
    double rate = random.happens(0.3) ? random.logarithmic(0.01, 0.2) : 0;
    env.operator().crashBy(OperatorCrashes.byChance(env, rate, () -> faultsEnabled));
  }

  private boolean isCompleted() {
    return env.user()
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
