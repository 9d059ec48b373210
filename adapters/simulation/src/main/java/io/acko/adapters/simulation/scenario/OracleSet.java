package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.client.SimulatedClient;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.oracle.ApiBudgetOracle;
import io.acko.adapters.simulation.oracle.AppliedSettingsOracle;
import io.acko.adapters.simulation.oracle.AvailabilityOracle;
import io.acko.adapters.simulation.oracle.BreakerExitOracle;
import io.acko.adapters.simulation.oracle.ConfirmationOracle;
import io.acko.adapters.simulation.oracle.ConsentOracle;
import io.acko.adapters.simulation.oracle.ConvergenceOracle;
import io.acko.adapters.simulation.oracle.DataAtRiskOracle;
import io.acko.adapters.simulation.oracle.DelayedWriteDetector;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.adapters.simulation.oracle.EventDedupOracle;
import io.acko.adapters.simulation.oracle.EvictionOracle;
import io.acko.adapters.simulation.oracle.ExemptionOracle;
import io.acko.adapters.simulation.oracle.FaultToleranceOracle;
import io.acko.adapters.simulation.oracle.FencingOracle;
import io.acko.adapters.simulation.oracle.FittingChangeOracle;
import io.acko.adapters.simulation.oracle.ForcedRetryOracle;
import io.acko.adapters.simulation.oracle.HistoryOracle;
import io.acko.adapters.simulation.oracle.HolderTracker;
import io.acko.adapters.simulation.oracle.IdempotenceOracle;
import io.acko.adapters.simulation.oracle.LastReplicaOracle;
import io.acko.adapters.simulation.oracle.MetadataOracle;
import io.acko.adapters.simulation.oracle.MinimumOracle;
import io.acko.adapters.simulation.oracle.NeedlessOutageOracle;
import io.acko.adapters.simulation.oracle.NoDisruptionOnUnknownOracle;
import io.acko.adapters.simulation.oracle.NoExceptionOracle;
import io.acko.adapters.simulation.oracle.NoFalseAlarmOracle;
import io.acko.adapters.simulation.oracle.OneDisruptionOracle;
import io.acko.adapters.simulation.oracle.OnlyCopy;
import io.acko.adapters.simulation.oracle.Oracle;
import io.acko.adapters.simulation.oracle.OracleViolations;
import io.acko.adapters.simulation.oracle.OutsideCauseOracle;
import io.acko.adapters.simulation.oracle.OwnershipOracle;
import io.acko.adapters.simulation.oracle.PartialUpdateOracle;
import io.acko.adapters.simulation.oracle.PdbOracle;
import io.acko.adapters.simulation.oracle.PermanentFailureOracle;
import io.acko.adapters.simulation.oracle.RecentWritesOracle;
import io.acko.adapters.simulation.oracle.ReconcileObservations;
import io.acko.adapters.simulation.oracle.RepairOracle;
import io.acko.adapters.simulation.oracle.RepeatedAdviceOracle;
import io.acko.adapters.simulation.oracle.ResumeOracle;
import io.acko.adapters.simulation.oracle.ResurrectionOracle;
import io.acko.adapters.simulation.oracle.ReturnReportOracle;
import io.acko.adapters.simulation.oracle.RevertOracle;
import io.acko.adapters.simulation.oracle.RuntimeConfigOracle;
import io.acko.adapters.simulation.oracle.SchedulableChangeOracle;
import io.acko.adapters.simulation.oracle.ServiceRemainsOracle;
import io.acko.adapters.simulation.oracle.SingleWriterOracle;
import io.acko.adapters.simulation.oracle.StatusAccuracyOracle;
import io.acko.adapters.simulation.oracle.StuckRepairOracle;
import io.acko.adapters.simulation.oracle.SuccessorOracle;
import io.acko.adapters.simulation.oracle.SurplusStarts;
import io.acko.adapters.simulation.oracle.TemporarySettingsOracle;
import io.acko.adapters.simulation.oracle.TransientFailureOracle;
import io.acko.adapters.simulation.oracle.VolumeSizeOracle;
import io.acko.adapters.simulation.oracle.WipeOracle;
import io.acko.adapters.simulation.oracle.WriteBudgetOracle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Creates the oracles of a run and registers them as listeners. An oracle checks one invariant. The
 * {@code check...} methods add the oracles that only some runs need.
 */
public final class OracleSet {
  private final OracleViolations violations;
  private final ConvergenceOracle convergence;
  private final IdempotenceOracle idempotence;
  private final OwnershipOracle ownership;
  private final RevertOracle revert;
  private final NoFalseAlarmOracle alarms;
  private final WriteBudgetOracle writeBudget;
  private final ExemptionOracle exemptions;
  private final TemporarySettingsOracle temporarySettings;
  private final HolderTracker holders;
  private final OnlyCopy onlyCopy;
  private final List<Oracle> all = new ArrayList<>();

  OracleSet(SimulationEnvironment env) {
    this(env, /* ofCluster= */ true);
  }

  /**
   * Creates the oracles.
   *
   * @param ofCluster false for a run with backups. The oracles of a cluster are then left out,
   *     because they assume that every write comes from a reconcile of the cluster
   */
  public OracleSet(SimulationEnvironment env, boolean ofCluster) {
    SimulationEngine engine = env.engine();
    ObjectStore store = env.kubernetes().store();
    violations = new OracleViolations(engine);
    onlyCopy = add(env, new OnlyCopy(store, env.aerospike()));
    convergence = new ConvergenceOracle(engine, store, violations);
    convergence.allowRefusedDrainsWhile(_ -> onlyCopy.isAtRisk());
    idempotence = new IdempotenceOracle(violations);
    ownership = new OwnershipOracle(store, violations);
    revert = new RevertOracle(violations);
    alarms = new NoFalseAlarmOracle(violations);
    writeBudget = new WriteBudgetOracle(store, violations);
    temporarySettings =
        add(
            env,
            new TemporarySettingsOracle(
                env.aerospike().mesh(), env.aerospike()::maxHold, violations));
    exemptions = add(env, new ExemptionOracle(engine, violations));
    holders =
        add(env, new HolderTracker(engine, env.kubernetes(), env.aerospike(), env.operator()));
    List<Oracle> oracles =
        ofCluster ? createOracles(env) : List.of(new NoExceptionOracle(violations));
    oracles.forEach(oracle -> add(env, oracle));
  }

  private <T extends Oracle> T add(SimulationEnvironment env, T oracle) {
    all.add(oracle);
    env.kubernetes().store().listen(oracle);
    env.kubernetes().api().observe(oracle);
    env.operator().addListener(oracle);
    if (oracle instanceof MeshListener listener) {
      env.aerospike().mesh().listen(listener);
    }
    return oracle;
  }

  /** Registers the shared listeners first, so that they are up to date for the oracles. */
  private List<Oracle> createOracles(SimulationEnvironment env) {
    SimulationEngine engine = env.engine();
    ObjectStore store = env.kubernetes().store();
    DelayedWriteDetector delayedWrite = new DelayedWriteDetector();
    ReconcileObservations views = new ReconcileObservations();
    env.operator().addListener(delayedWrite);
    env.operator().addListener(views);
    return List.of(
        convergence,
        idempotence,
        ownership,
        new PermanentFailureOracle(env.operator().clock(), views, violations),
        new TransientFailureOracle(env.operator().clock(), delayedWrite, views, violations),
        new BreakerExitOracle(engine, store, views, violations),
        new ForcedRetryOracle(violations),
        new EventDedupOracle(engine, violations),
        new NoExceptionOracle(violations),
        new OneDisruptionOracle(store, env.aerospike(), violations),
        new AvailabilityOracle(store, env.aerospike(), delayedWrite, exemptions, violations),
        new NeedlessOutageOracle(engine, env.aerospike().mesh(), holders, violations),
        new AppliedSettingsOracle(engine, store, env.aerospike(), holders, violations),
        writeBudget,
        new ApiBudgetOracle(
            engine, env.operator().clock(), env.kubernetes(), delayedWrite, views, violations),
        new ConfirmationOracle(engine, store, env.operator().clock(), delayedWrite, violations),
        new NoDisruptionOnUnknownOracle(store, env.aerospike(), violations),
        new StatusAccuracyOracle(store, views, violations),
        new RepeatedAdviceOracle(violations),
        new PdbOracle(store, violations),
        new SchedulableChangeOracle(store, violations),
        new SuccessorOracle(env.kubernetes(), env.aerospike(), delayedWrite, violations),
        new MinimumOracle(engine, store, env.aerospike().mesh(), holders, violations),
        new ResumeOracle(store, violations),
        new StuckRepairOracle(engine, store, env.aerospike().mesh(), violations),
        new ConsentOracle(engine, store, env.aerospike(), violations),
        new VolumeSizeOracle(store, env.aerospike(), violations),
        new SingleWriterOracle(env.kubernetes(), violations),
        new FencingOracle(env.operator().lease(), violations));
  }

  void requireRuntimeConfig(SimulationEnvironment env) {
    new RuntimeConfigOracle(env.kubernetes().store(), env.aerospike(), violations)
        .requireDesiredConfig();
  }

  /** Adds the oracles for a scripted scenario in which no write may be lost, whatever the cause. */
  public DurabilityOracle checkDurability(SimulationEnvironment env, SimulatedClient client) {
    checkDisruptions(
        env, client, history(env, new SimulatedClient(client.namespace(), Optional::empty)));
    return new DurabilityOracle(client, violations);
  }

  /**
   * Adds the oracles for a run in which the injected faults can lose writes even if the operator is
   * correct.
   */
  HistoryOracle checkHistory(SimulationEnvironment env, SimulatedClient client) {
    HistoryOracle history = history(env, client);
    checkDisruptions(env, client, history);
    checkWipes(env, client, history);
    add(
        env,
        new FaultToleranceOracle(
            env.engine(),
            env.kubernetes().store(),
            env.aerospike(),
            client,
            exemptions,
            violations));
    return history;
  }

  private HistoryOracle history(SimulationEnvironment env, SimulatedClient client) {
    return add(
        env,
        new HistoryOracle(
            env.engine(),
            env.kubernetes().store(),
            env.aerospike(),
            client,
            onlyCopy,
            exemptions,
            violations));
  }

  /** Adds the oracle for a run without faults. */
  NoFalseAlarmOracle checkAlarms(SimulationEnvironment env) {
    return add(env, alarms);
  }

  /** Adds the oracle for a run in which every spec is valid. */
  OutsideCauseOracle checkOutsideCauses(SimulationEnvironment env) {
    return add(env, new OutsideCauseOracle(env.engine(), convergence, violations));
  }

  /** Adds the oracle for a StatefulSet that the user removes while an edit cannot be applied. */
  RepairOracle checkRepairs(SimulationEnvironment env) {
    return add(env, new RepairOracle(env.engine(), env.kubernetes().store(), violations));
  }

  /** Adds the oracle that forbids stop-writes and record evictions during planned changes. */
  void checkService(SimulationEnvironment env) {
    add(env, new ServiceRemainsOracle(env.aerospike().mesh(), temporarySettings, violations));
  }

  /** Adds the oracles for planned changes of a cluster with bulk records. */
  FittingChangeOracle checkCapacity(SimulationEnvironment env) {
    checkService(env);
    FittingChangeOracle fitting =
        new FittingChangeOracle(
            env.aerospike().mesh(), env.user().spec()::allowsHolds, alarms, violations);
    convergence.allowRefusedDrainsWhile(fitting::lacksRoomForDrain);
    return add(env, fitting);
  }

  /** Adds the oracle for a client that updates single bins. */
  PartialUpdateOracle checkPartialUpdates(SimulationEnvironment env, String namespace) {
    return add(
        env,
        new PartialUpdateOracle(
            env.engine(), env.aerospike().mesh(), namespace, holders, exemptions, violations));
  }

  /** Adds the oracle for a client that deletes records. */
  ResurrectionOracle checkDeletes(SimulationEnvironment env) {
    ReturnReportOracle reports =
        add(
            env,
            new ReturnReportOracle(env.kubernetes().store(), env.aerospike().mesh(), violations));
    SurplusStarts surplus =
        add(env, new SurplusStarts(env.kubernetes().store(), env.aerospike().mesh()));
    return add(
        env,
        new ResurrectionOracle(
            env.engine(),
            env.kubernetes().store(),
            env.aerospike(),
            env.operator().clock(),
            exemptions,
            reports,
            surplus,
            violations));
  }

  /** Adds the oracles for what a restart or a hibernation does to the storage. */
  void checkStorage(SimulationEnvironment env, SimulatedClient client) {
    checkWipes(env, client, history(env, new SimulatedClient(client.namespace(), Optional::empty)));
    checkMetadata(env);
  }

  /** Adds the oracle for index definitions and UDFs, for runs in which no volume is deleted. */
  void checkMetadata(SimulationEnvironment env) {
    add(env, new MetadataOracle(env.kubernetes().store(), env.aerospike(), violations));
  }

  private void checkWipes(
      SimulationEnvironment env, SimulatedClient client, HistoryOracle history) {
    add(
        env,
        new WipeOracle(
            env.kubernetes().store(),
            env.aerospike().mesh(),
            client,
            history,
            exemptions,
            violations));
  }

  private void checkDisruptions(
      SimulationEnvironment env, SimulatedClient client, HistoryOracle history) {
    ObjectStore store = env.kubernetes().store();
    LastReplicaOracle replicas =
        new LastReplicaOracle(store, env.aerospike(), client, violations, history, exemptions);
    store.listen(replicas);
    env.aerospike().mesh().listen(replicas);
    DataAtRiskOracle dataAtRisk = new DataAtRiskOracle(store, env.aerospike(), client, violations);
    store.listen(dataAtRisk);
    env.aerospike().mesh().listen(dataAtRisk);
    env.operator().addListener(dataAtRisk);
    all.add(dataAtRisk);
    store.listen(new EvictionOracle(replicas, violations));
    add(
        env,
        new RecentWritesOracle(
            env.engine(), store, env.aerospike().mesh(), client, holders, violations));
  }

  ExemptionOracle exemptions() {
    return exemptions;
  }

  public OracleViolations violations() {
    return violations;
  }

  ConvergenceOracle convergence() {
    return convergence;
  }

  IdempotenceOracle idempotence() {
    return idempotence;
  }

  RevertOracle revert() {
    return revert;
  }

  OwnershipOracle ownership() {
    return ownership;
  }

  WriteBudgetOracle writeBudget() {
    return writeBudget;
  }

  /** Like {@link #ended}, for a test that may leave the breaker open. */
  public void endedInAnyState() {
    all.stream().filter(oracle -> !(oracle instanceof BreakerExitOracle)).forEach(Oracle::ended);
  }

  /** Lets every oracle make its final checks at the end of the run. */
  void ended() {
    all.forEach(Oracle::ended);
  }
}
