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
 * Runs one scenario in four phases: workload with faults, convergence, idle period and deletion.
 */
public final class Simulation implements OperatorListener {
  private static final int TRACE_KEPT = 300;

  /**
   * The maximum backoff of a failed status write.
   */
  private static final Duration SETTLING = Duration.ofMinutes(6);

  private static final Duration IDLE_TIME = Duration.ofMinutes(10);
  private static final Duration SHORT_IDLE_TIME = Duration.ofMinutes(3);

  /**
   * Time for a running reconcile to finish and store its backoff.
   */
  private static final Duration RECONCILE_TIME = Duration.ofSeconds(30);

  private static final Duration DELETION_TIME = Duration.ofMinutes(4);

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

  /**
   * Runs the swarm scenario of a seed.
   */
  public static SimulationResult run(long seed) {
    return run(Scenario.of(seed));
  }

  public static SimulationResult run(Scenario scenario) {
    return run(scenario, TRACE_KEPT);
  }

  /**
   * Runs a scenario and retains the given number of trace entries.
   */
  public static SimulationResult run(Scenario scenario, int traceKept) {
    return new Simulation(scenario, traceKept).play();
  }

  @Override
  public void passBegan(ClusterKey key) {
    passes++;
  }

  private SimulationResult play() {
    Optional<DurabilityOracle> writes = runWorkload();
    stopFaults();
    stage.world().run(RECONCILE_TIME);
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
    stage.world().run(DELETION_TIME);
    jury.ownership().requireNothingLeft();
    return outcome();
  }

  /**
   * Runs the profile's workload. Returns the durability oracle if one applies.
   */
  private Optional<DurabilityOracle> runWorkload() {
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

  /**
   * Waits for the next reconcile, so that the status is up to date.
   */
  private void settle() {
    long before = passes;
    stage.world().runUntil(() -> passes > before, SETTLING);
    stage.world().run(RECONCILE_TIME);
  }

  /**
   * Requires that the idle cluster causes no writes.
   */
  private void requireQuiet() {
    jury.idempotence().quiet(true);
    stage.world().run(scenario.profile() == Profile.SHORT ? SHORT_IDLE_TIME : IDLE_TIME);
    jury.idempotence().quiet(false);
    jury.stability().requireStill();
  }

  /**
   * Stops all faults and applies a valid spec.
   */
  private void stopFaults() {
    stage.refusals().stop();
    stage.operator().lease().hold(true);
    SimulatedUser user = stage.user();
    user.sheet().enterprise(false).paused(false).asleep(false);
    stage.world().runUntil(() -> !isDeleting(), ConvergenceDeadline.of(stage));
    user.applySheet();
  }

  private boolean isDeleting() {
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
