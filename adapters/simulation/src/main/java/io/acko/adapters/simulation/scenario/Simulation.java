package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.server.StorageUsage;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.operator.OperatorListener;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.adapters.simulation.oracle.NoFalseAlarmOracle;
import io.acko.adapters.simulation.scenario.Scenario.Profile;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.reconcile.report.NamespaceStatusCalculator;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.KnownDeletes;
import io.acko.domain.status.NamespaceStatus;
import io.acko.domain.status.Reason;
import io.acko.domain.status.Store;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Runs one scenario while the oracles check their invariants. A run has four phases:
 *
 * <ol>
 *   <li>The workload changes the cluster, and may inject faults.
 *   <li>The faults stop, and the cluster must reach its desired state before a deadline.
 *   <li>The cluster is idle, and the operator must write nothing.
 *   <li>The user deletes the cluster, and its objects must be cleaned up.
 * </ol>
 *
 * <p>{@link Profile#BACKUPS} runs only its workload.
 */
public final class Simulation implements OperatorListener {
  private static final int TRACE_KEPT = 300;

  /**
   * How long the run waits for an up-to-date status. Covers the maximum backoff of a failed status
   * write.
   */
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
  private long reconciles;

  /** Whether the status write was throttled or had a long backoff when the last reconcile ended. */
  private boolean backingOff;

  private boolean statusWriteFailed;
  private List<String> endState = List.of();

  private Simulation(Scenario scenario, int traceKept) {
    this.scenario = scenario;
    env = new SimulationEnvironment(new Seed(scenario.seed()), traceKept, scenario.servers());
    scenario.choices().ifPresent(env.faultScheduler()::replay);
    if (scenario.hasSilentServers()) {
      env.aerospike().waitSilently();
    }
    oracles = new OracleSet(env, scenario.profile() != Profile.BACKUPS);
    env.operator().addListener(this);
    env.operator().addListener(coverage);
    env.kubernetes().store().listen(coverage);
    env.kubernetes().api().observe(coverage);
    env.aerospike().mesh().listen(coverage);
    env.operator().injectedBug(scenario.injectedBug());
    scenario.crashes().ifPresent(env.operator()::setCrashPlan);
    if (scenario.lostResponse() > 0) {
      env.kubernetes().api().add(this::loseResponse);
    }
    scenario.setupHook().apply(env);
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
    return new Simulation(scenario, traceKept).runScenario();
  }

  @Override
  public void onReconcileStart(ClusterKey key) {
    reconciles++;
  }

  @Override
  public void onReconcileEnd(ClusterKey key, ReconcileRunResult end) {
    backingOff = end.memory().retries().awaitsStatus();
    statusWriteFailed = end.memory().retries().status().attempts() > 0;
  }

  private SimulationResult runScenario() {
    env.user().acceptReturnOfDeletes();
    if (scenario.profile() == Profile.BACKUPS) {
      // Restores bring old records back, and a schedule is never idle, so the phases do not apply.
      new BackupWorkload(env, scenario.injectedBug(), oracles.violations()).run();
      return outcome();
    }
    HistoryLoad load = new HistoryLoad(env, oracles);
    DurabilityOracle writes = new DurabilityOracle(load.client(), oracles.violations());

    StatusFollower user = new StatusFollower(env);
    // The routine workload chooses its client, and when to follow advice.
    if (scenario.profile() != Profile.ROUTINE) {
      load.beginWhenReady();
    }
    boolean onlyEdits =
        scenario.profile() == Profile.MISTAKES || scenario.profile() == Profile.POLICIES;
    boolean runsCommands = scenario.profile() != Profile.ROUTINE && !onlyEdits;
    if (runsCommands) {
      user.runInfoCommands();
    }
    checkAlarms();
    runWorkload(load);
    if (!onlyEdits) {
      user.deleteStalePvcs();
      user.restoreRacks();
      user.decideScaleDowns(load::hasLostWrites);
    }
    stopFaults();
    load.stopTruncating();
    env.engine().run(RECONCILE_TIME);
    // The deadline includes the breaker's delay, so that delay must be in the status first.
    env.engine()
        .runUntil(() -> !statusWriteFailed || oracles.convergence().isConverged(), SETTLING);
    oracles.convergence().requireWithin(ConvergenceDeadline.of(env));
    settle();
    // Faults can delay the advice until now, and the cluster is not idle while the user follows it.
    if (runsCommands && user.hasAdviceToFollow()) {
      env.engine().runUntil(() -> !user.hasAdviceToFollow(), SETTLING);
      oracles.convergence().requireWithin(ConvergenceDeadline.of(env));
      settle();
    }
    requireQuiet();
    writes.requireAll();
    if (onlyEdits || scenario.profile() == Profile.BUSY) {
      load.requireNoLoss();
    }
    oracles.requireRuntimeConfig(env);
    oracles.ended();
    endState = EndState.of(env.kubernetes().store());
    if (!isBrief()) {
      new ChangeAndRevert(env, oracles)
          .runOccasionally(
              () -> {
                settle();
                writes.requireAll();
                // Some oracles report only at the end, and the two changes can have lost data too.
                oracles.ended();
              });
    }
    env.user().deleteCluster();
    env.engine().run(DELETION_TIME);
    oracles.ownership().requireNothingLeft();
    return outcome();
  }

  /**
   * In a run without faults, adds the oracle that reports needless warnings. Two such profiles
   * apply an invalid spec on purpose, so a permanent error is expected there.
   */
  private void checkAlarms() {
    if (!scenario.isFaultFree()) {
      return;
    }
    NoFalseAlarmOracle alarms = oracles.checkAlarms(env);
    if (scenario.profile() == Profile.BASIC
        || scenario.profile() == Profile.INVALID_SPEC_REVERTED) {
      alarms.expect(Reason.PERMANENT_ERROR.text());
    }
  }

  private void runWorkload(HistoryLoad load) {
    switch (scenario.profile()) {
      case BACKUPS -> throw new IllegalStateException("backups have their own client");
      case BASIC -> BasicWorkload.run(env);
      case SWARM, CHAOS -> SwarmWorkload.run(env, scenario, load);
      case SHORT -> SwarmWorkload.runShort(env, scenario, load);
      case ROUTINE -> RoutineWorkload.run(env, load, oracles);
      case SPEC_FUZZ -> SpecFuzzWorkload.run(env);
      case REVERTS -> RevertWorkload.run(env, load);
      case MISTAKES -> MistakeWorkload.run(env, load, oracles);
      case POLICIES -> PolicyWorkload.run(env, load, oracles.checkOutsideCauses(env));
      case DELETES -> {
        oracles.checkMetadata(env);
        DeletesWorkload.run(env, load);
      }
      case BUSY -> BusyWorkload.run(env, load);
      case DURABILITY -> {
        oracles.checkMetadata(env);
        DurabilityWorkload.run(env, load);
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
        oracles.checkMetadata(env);
        SingleChangeWorkload.run(env, load, scenario.profile());
      }
    }
  }

  /** Returns whether the run has a shorter idle period and skips {@link ChangeAndRevert}. */
  private boolean isBrief() {
    return scenario.profile() == Profile.SHORT
        || scenario.profile() == Profile.REVERTS
        || scenario.profile() == Profile.MISTAKES
        || scenario.profile() == Profile.POLICIES
        || scenario.profile() == Profile.DELETES
        || scenario.profile() == Profile.BUSY
        || scenario.profile() == Profile.ROUTINE;
  }

  /** Waits for the next reconcile outside a backoff, so that the status is up to date. */
  private void settle() {
    long before = reconciles;
    env.engine().runUntil(() -> reconciles > before && !backingOff, SETTLING);
    env.engine().run(RECONCILE_TIME);
  }

  /**
   * Returns whether the status has yet to report something. The client's first records, the end of
   * a record eviction, the usage after a migration and the end of a doubt are reported with a
   * delay.
   */
  private boolean hasReportDue() {
    ClusterStatus status =
        env.user().cluster().map(one -> one.clusterStatus()).orElse(ClusterStatus.NONE);
    long records = status.namespaces().values().stream().mapToLong(NamespaceStatus::records).sum();
    return records < NamespaceStatusCalculator.EXACT_RECORDS
        || awaitsFirstDelete(status.operatorState().disruption())
        || status.namespaces().values().stream()
            .flatMap(one -> one.deletesAfterCrash().stream())
            .anyMatch(outlook -> outlook.contains("not yet"))
        || status.problem(Reason.RECORDS_EVICTED).isPresent()
        || status.problems().stream()
            .anyMatch(problem -> problem.message().contains("still freeing space and counting"));
  }

  /** The first delete after a pod has started empty is recorded, because it changes that pod. */
  private static boolean awaitsFirstDelete(DisruptionState state) {
    return state.namespaces().entrySet().stream()
        .anyMatch(
            one ->
                one.getValue().stores().values().stream().anyMatch(Store::hasFileOnPvc)
                    && !state
                        .deletes()
                        .namespaces()
                        .getOrDefault(one.getKey(), KnownDeletes.NONE)
                        .stores()
                        .keySet()
                        .containsAll(one.getValue().stores().keySet()));
  }

  /** Requires that the idle cluster causes no writes. */
  private void requireQuiet() {
    env.engine().runUntil(() -> !hasReportDue(), IDLE_TIME);
    oracles.idempotence().setIdle(true);
    env.engine().run(isBrief() ? SHORT_IDLE_TIME : IDLE_TIME);
    oracles.idempotence().setIdle(false);
    oracles.convergence().requireStillStable();
  }

  /** Stops all faults and applies a valid spec. */
  private void stopFaults() {
    // Reset the record size, which a workload may have raised to fill the cluster. A full namespace
    // would block changes, and its usage would change the status of an idle cluster.
    if (scenario.profile() != Profile.ROUTINE) {
      env.aerospike().mesh().setRecordBytes(StorageUsage.RECORD_BYTES);
    }

    env.writeRejections().stop();
    env.operator().lease().setHeld(true);
    SimulatedUser user = env.user();
    user.spec().enterprise(false).paused(false).hibernated(false);
    env.engine().runUntil(() -> !isDeleting(), ConvergenceDeadline.of(env));
    user.applySpec();
  }

  private boolean isDeleting() {
    return env.user().cluster().filter(cluster -> cluster.terminating()).isPresent();
  }

  /** Lets the write with the number {@link Scenario#lostResponse} take effect, but time out. */
  private Optional<ApiFault> loseResponse(FaultInjectingApi.Verb verb, ObjectKey key) {
    return env.kubernetes().api().calls() == scenario.lostResponse()
        ? Optional.of(ApiFault.timeout().butApplied())
        : Optional.empty();
  }

  private SimulationResult outcome() {
    SimulationEngine engine = env.engine();
    return new SimulationResult(
        scenario.seed(),
        scenario.profile(),
        oracles.violations().all(),
        env.faultScheduler().fired(),
        engine.trace().hash(),
        engine.clock().elapsed(),
        env.kubernetes().api().calls(),
        endState,
        coverage.counts(env),
        oracles.writeBudget().counts(),
        oracles.exemptions().counts(),
        engine.trace().latest());
  }
}
