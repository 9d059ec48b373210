package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.World;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.operator.OperatorListener;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.adapters.simulation.scenario.Scenario.Profile;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Plays one scenario: first everything goes wrong, then nothing any more, then nothing changes,
 * then the cluster goes.
 */
public final class Simulation implements OperatorListener {
  private static final int TRACE_KEPT = 300;

  /** A status that could not be written waits for so long at most. */
  private static final Duration SETTLING = Duration.ofMinutes(6);

  private static final Duration QUIET = Duration.ofMinutes(10);
  private static final Duration BRIEFLY_QUIET = Duration.ofMinutes(3);

  /** Until a pass that has begun has written what it found, and so how long its breaker waits. */
  private static final Duration UNDER_WAY = Duration.ofSeconds(30);

  private static final Duration GOING = Duration.ofMinutes(4);

  private final Scenario scenario;
  private final SimulationEnvironment stage;
  private final OracleSet jury;
  private final RunCoverage tally = new RunCoverage();
  private long passes;
  private List<String> picture = List.of();
  private List<String> lost = List.of();

  private Simulation(Scenario scenario, int traceKept) {
    this.scenario = scenario;
    stage = new SimulationEnvironment(new Seed(scenario.seed()), traceKept, scenario.servers());
    scenario.decisions().ifPresent(stage.decider()::follow);
    jury = new OracleSet(stage);
    stage.operator().watch(this);
    stage.operator().watch(tally);
    stage.kubernetes().store().listen(tally);
    stage.kubernetes().front().observe(tally);
    stage.operator().wireBy(scenario.wiring());
    stage.operator().sabotage(scenario.sabotage());
    scenario.crashes().ifPresent(stage.operator()::crashBy);
    if (scenario.unheard() > 0) {
      stage.kubernetes().front().add(this::unheard);
    }
    scenario.disturbance().disturb(stage);
  }

  /** Plays everything that follows from a seed. */
  public static SimulationResult run(long seed) {
    return run(Scenario.of(seed));
  }

  public static SimulationResult run(Scenario scenario) {
    return run(scenario, TRACE_KEPT);
  }

  /** Plays a scenario and keeps so much of its trace in words. */
  public static SimulationResult run(Scenario scenario, int traceKept) {
    return new Simulation(scenario, traceKept).play();
  }

  @Override
  public void passBegan(ClusterKey key) {
    passes++;
  }

  private SimulationResult play() {
    Optional<DurabilityOracle> writes = unquiet();
    calmDown();
    stage.world().run(UNDER_WAY);
    jury.stability().requireWithin(ConvergenceDeadline.of(stage));
    settle();
    requireQuiet();
    writes.ifPresent(DurabilityOracle::requireAll);
    lost = stage.loads().stream().flatMap(load -> load.lost().stream()).toList();
    jury.requireSettings(stage);
    jury.ended();
    picture = EndState.of(stage.kubernetes().store());
    if (scenario.profile() != Profile.SHORT) {
      new ChangeAndRevert(stage, jury)
          .makeNowAndThen(() -> writes.ifPresent(DurabilityOracle::requireAll));
    }
    stage.user().deleteCluster();
    stage.world().run(GOING);
    jury.ownership().requireNothingLeft();
    return outcome();
  }

  /** Plays what the profile has in store, and says who judges its writes, if there are any. */
  private Optional<DurabilityOracle> unquiet() {
    Optional<DurabilityOracle> writes = Optional.empty();
    switch (scenario.profile()) {
      case BASIC -> BasicWorkload.play(stage);
      case SWARM -> SwarmWorkload.play(stage, scenario);
      case SHORT -> SwarmWorkload.playBriefly(stage, scenario);
      case CHAOS -> {
        ClientLoad load = new ClientLoad(stage);
        jury.judgeInChaos(stage, load.client());
        load.begin();
        SwarmWorkload.play(stage, scenario);
      }
      case SPEC_FUZZ -> SpecFuzzWorkload.play(stage);
      case DURABILITY -> {
        ClientLoad load = new ClientLoad(stage);
        writes = Optional.of(jury.judge(stage, load.client()));
        DurabilityWorkload.play(stage, load);
      }
      case ROLL,
          ROLL_WITH_PVCS,
          GROW,
          SHRINK,
          RACK_ADDITION,
          RACK_REMOVAL,
          REPLICATION_FACTOR_CHANGE,
          DYNAMIC_CONFIG_CHANGE,
          RESTART_ON_DEMAND,
          INVALID_SPEC_REVERTED,
          PAUSED_CHANGE,
          HIBERNATION -> {
        ClientLoad load = new ClientLoad(stage);
        writes = Optional.of(jury.judge(stage, load.client()));
        SingleChangeWorkload.play(stage, load, scenario.profile());
      }
    }
    return writes;
  }

  /** Until the status has caught up: that is with the next pass, which may be long in coming. */
  private void settle() {
    long before = passes;
    stage.world().runUntil(() -> passes > before, SETTLING);
    stage.world().run(UNDER_WAY);
  }

  /** Nobody wants anything else, so nothing is written. */
  private void requireQuiet() {
    jury.idempotence().quiet(true);
    stage.world().run(scenario.profile() == Profile.SHORT ? BRIEFLY_QUIET : QUIET);
    jury.idempotence().quiet(false);
    jury.stability().requireStill();
  }

  /** From now on nothing goes wrong, and the user wants something that can be had. */
  private void calmDown() {
    stage.refusals().stop();
    stage.operator().lease().hold(true);
    SimulatedUser user = stage.user();
    user.sheet().enterprise(false).paused(false).asleep(false);
    stage.world().runUntil(() -> !isGoing(), ConvergenceDeadline.of(stage));
    user.applySheet();
  }

  private boolean isGoing() {
    return stage.user().cluster().filter(cluster -> cluster.terminating()).isPresent();
  }

  private Optional<ApiFault> unheard(FaultInjectingApi.Verb verb, ObjectKey key) {
    return stage.kubernetes().front().calls() == scenario.unheard()
        ? Optional.of(ApiFault.timeout().althoughApplied())
        : Optional.empty();
  }

  private SimulationResult outcome() {
    World world = stage.world();
    return new SimulationResult(
        scenario.seed(),
        scenario.profile(),
        jury.findings().all(),
        stage.decider().fired(),
        world.trace().hash(),
        world.clock().elapsed(),
        stage.kubernetes().front().calls(),
        passes,
        picture,
        tally.counts(stage),
        jury.economy().counts(),
        lost,
        world.trace().latest());
  }
}
