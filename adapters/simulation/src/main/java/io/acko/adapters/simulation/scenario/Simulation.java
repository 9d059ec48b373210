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

  /** The maximum backoff of a failed status write. */
  private static final Duration SETTLING = Duration.ofMinutes(6);

  private static final Duration IDLE_TIME = Duration.ofMinutes(10);
  private static final Duration SHORT_IDLE_TIME = Duration.ofMinutes(3);

  /** Time for a running reconcile to finish and store its backoff. */
  private static final Duration RECONCILE_TIME = Duration.ofSeconds(30);

  private static final Duration DELETION_TIME = Duration.ofMinutes(4);

  private final Scenario scenario;
  private final SimulationEnvironment env;
  private final OracleSet oracles;
  private final RunCoverage coverage = new RunCoverage();
  private long passes;
  private List<String> endState = List.of();
  private List<String> lost = List.of();

  private Simulation(Scenario scenario, int traceKept) {
    this.scenario = scenario;
    env = new SimulationEnvironment(new Seed(scenario.seed()), traceKept, scenario.servers());
    scenario.decisions().ifPresent(env.decider()::follow);
    oracles = new OracleSet(env);
    env.operator().watch(this);
    env.operator().watch(coverage);
    env.kubernetes().store().listen(coverage);
    env.kubernetes().front().observe(coverage);
    env.operator().wireBy(scenario.wiring());
    env.operator().sabotage(scenario.sabotage());
    scenario.crashes().ifPresent(env.operator()::crashBy);
    if (scenario.unheard() > 0) {
      env.kubernetes().front().add(this::unheard);
    }
    scenario.disturbance().disturb(env);
  }

  /** Runs the swarm scenario of a seed. */
  public static SimulationResult run(long seed) {
    return run(Scenario.of(seed));
  }

  public static SimulationResult run(Scenario scenario) {
    return run(scenario, TRACE_KEPT);
  }

  /** Runs a scenario and retains the given number of trace entries. */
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
    env.world().run(RECONCILE_TIME);
    oracles.stability().requireWithin(ConvergenceDeadline.of(env));
    settle();
    requireQuiet();
    writes.ifPresent(DurabilityOracle::requireAll);
    lost = env.loads().stream().flatMap(load -> load.lost().stream()).toList();
    oracles.requireSettings(env);
    oracles.ended();
    endState = EndState.of(env.kubernetes().store());
    if (scenario.profile() != Profile.SHORT) {
      new ChangeAndRevert(env, oracles)
          .makeNowAndThen(() -> writes.ifPresent(DurabilityOracle::requireAll));
    }
    env.user().deleteCluster();
    env.world().run(DELETION_TIME);
    oracles.ownership().requireNothingLeft();
    return outcome();
  }

  /** Runs the profile's workload. Returns the durability oracle if one applies. */
  private Optional<DurabilityOracle> runWorkload() {
    Optional<DurabilityOracle> writes = Optional.empty();
    switch (scenario.profile()) {
      case BASIC -> BasicWorkload.play(env);
      case SWARM -> SwarmWorkload.play(env, scenario);
      case SHORT -> SwarmWorkload.playBriefly(env, scenario);
      case CHAOS -> {
        ClientLoad load = new ClientLoad(env);
        oracles.judgeInChaos(env, load.client());
        load.begin();
        SwarmWorkload.play(env, scenario);
      }
      case SPEC_FUZZ -> SpecFuzzWorkload.play(env);
      case DURABILITY -> {
        ClientLoad load = new ClientLoad(env);
        writes = Optional.of(oracles.judge(env, load.client()));
        DurabilityWorkload.play(env, load);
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
        ClientLoad load = new ClientLoad(env);
        writes = Optional.of(oracles.judge(env, load.client()));
        SingleChangeWorkload.play(env, load, scenario.profile());
      }
    }
    return writes;
  }

  /** Waits for the next reconcile, so that the status is up to date. */
  private void settle() {
    long before = passes;
    env.world().runUntil(() -> passes > before, SETTLING);
    env.world().run(RECONCILE_TIME);
  }

  /** Requires that the idle cluster causes no writes. */
  private void requireQuiet() {
    oracles.idempotence().quiet(true);
    env.world().run(scenario.profile() == Profile.SHORT ? SHORT_IDLE_TIME : IDLE_TIME);
    oracles.idempotence().quiet(false);
    oracles.stability().requireStill();
  }

  /** Stops all faults and applies a valid spec. */
  private void stopFaults() {
    env.refusals().stop();
    env.operator().lease().hold(true);
    SimulatedUser user = env.user();
    user.sheet().enterprise(false).paused(false).asleep(false);
    env.world().runUntil(() -> !isDeleting(), ConvergenceDeadline.of(env));
    user.applySheet();
  }

  private boolean isDeleting() {
    return env.user().cluster().filter(cluster -> cluster.terminating()).isPresent();
  }

  private Optional<ApiFault> unheard(FaultInjectingApi.Verb verb, ObjectKey key) {
    return env.kubernetes().front().calls() == scenario.unheard()
        ? Optional.of(ApiFault.timeout().althoughApplied())
        : Optional.empty();
  }

  private SimulationResult outcome() {
    World world = env.world();
    return new SimulationResult(
        scenario.seed(),
        scenario.profile(),
        oracles.findings().all(),
        env.decider().fired(),
        world.trace().hash(),
        world.clock().elapsed(),
        env.kubernetes().front().calls(),
        passes,
        endState,
        coverage.counts(env),
        oracles.economy().counts(),
        lost,
        world.trace().latest());
  }
}
