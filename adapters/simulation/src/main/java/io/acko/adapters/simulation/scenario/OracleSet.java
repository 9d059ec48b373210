package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.client.SimulatedClient;
import io.acko.adapters.simulation.engine.World;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.oracle.ApiBudgetOracle;
import io.acko.adapters.simulation.oracle.AvailabilityOracle;
import io.acko.adapters.simulation.oracle.BreakerExitOracle;
import io.acko.adapters.simulation.oracle.ConfirmationOracle;
import io.acko.adapters.simulation.oracle.ConvergenceOracle;
import io.acko.adapters.simulation.oracle.DelayedWriteDetector;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.adapters.simulation.oracle.EventDedupOracle;
import io.acko.adapters.simulation.oracle.FencingOracle;
import io.acko.adapters.simulation.oracle.IdempotenceOracle;
import io.acko.adapters.simulation.oracle.LastReplicaOracle;
import io.acko.adapters.simulation.oracle.NoDisruptionOnUnknownOracle;
import io.acko.adapters.simulation.oracle.NoExceptionOracle;
import io.acko.adapters.simulation.oracle.OneDisruptionOracle;
import io.acko.adapters.simulation.oracle.Oracle;
import io.acko.adapters.simulation.oracle.OracleViolations;
import io.acko.adapters.simulation.oracle.OwnershipOracle;
import io.acko.adapters.simulation.oracle.PermanentFailureOracle;
import io.acko.adapters.simulation.oracle.ReconcileObservations;
import io.acko.adapters.simulation.oracle.RevertOracle;
import io.acko.adapters.simulation.oracle.RuntimeConfigOracle;
import io.acko.adapters.simulation.oracle.StatusAccuracyOracle;
import io.acko.adapters.simulation.oracle.TransientFailureOracle;
import io.acko.adapters.simulation.oracle.WriteBudgetOracle;
import java.util.List;

/**
 * Creates the oracles of a run and registers them as listeners.
 */
final class OracleSet {
  private final OracleViolations findings;
  private final ConvergenceOracle stability;
  private final IdempotenceOracle idempotence;
  private final OwnershipOracle ownership;
  private final RevertOracle thereAndBack;
  private final WriteBudgetOracle economy;
  private final List<Oracle> all;

  OracleSet(SimulationEnvironment stage) {
    World world = stage.world();
    ObjectStore store = stage.kubernetes().store();
    findings = new OracleViolations(world);
    stability = new ConvergenceOracle(world, store, findings);
    idempotence = new IdempotenceOracle(findings);
    ownership = new OwnershipOracle(store, findings);
    thereAndBack = new RevertOracle(findings);
    economy = new WriteBudgetOracle(store, findings);
    all = createOracles(stage);
    for (Oracle oracle : all) {
      store.listen(oracle);
      stage.kubernetes().front().observe(oracle);
      stage.operator().watch(oracle);
    }
  }

  /**
   * Registers the shared listeners first, so that they are up to date for the oracles.
   */
  private List<Oracle> createOracles(SimulationEnvironment stage) {
    World world = stage.world();
    ObjectStore store = stage.kubernetes().store();
    DelayedWriteDetector late = new DelayedWriteDetector();
    ReconcileObservations views = new ReconcileObservations();
    stage.operator().watch(late);
    stage.operator().watch(views);
    return List.of(
        stability,
        idempotence,
        ownership,
        new PermanentFailureOracle(stage.operator().clock(), views, findings),
        new TransientFailureOracle(stage.operator().clock(), late, views, findings),
        new BreakerExitOracle(world, store, views, findings),
        new EventDedupOracle(world, findings),
        new NoExceptionOracle(findings),
        new OneDisruptionOracle(findings),
        new AvailabilityOracle(store, stage.fabric(), late, findings),
        economy,
        new ApiBudgetOracle(world, stage.operator().clock(), stage.kubernetes(), late, findings),
        new ConfirmationOracle(world, store, stage.operator().clock(), late, findings),
        new NoDisruptionOnUnknownOracle(findings),
        new StatusAccuracyOracle(store, views, findings),
        new FencingOracle(stage.operator().lease(), findings));
  }

  void requireSettings(SimulationEnvironment stage) {
    new RuntimeConfigOracle(stage.kubernetes().store(), stage.fabric(), findings).requireWanted();
  }

  /**
   * Adds the oracles for a client workload.
   */
  DurabilityOracle judge(SimulationEnvironment stage, SimulatedClient client) {
    DurabilityOracle writes = new DurabilityOracle(client, findings);
    checkLastReplica(stage, client, false);
    return writes;
  }

  /**
   * Adds the oracle for a client workload in which faults alone may lose records.
   */
  void judgeInChaos(SimulationEnvironment stage, SimulatedClient client) {
    checkLastReplica(stage, client, true);
  }

  private void checkLastReplica(
      SimulationEnvironment stage, SimulatedClient client, boolean concurrentFailures) {
    ObjectStore store = stage.kubernetes().store();
    store.listen(new LastReplicaOracle(store, stage.fabric(), client, findings, concurrentFailures));
  }

  OracleViolations findings() {
    return findings;
  }

  ConvergenceOracle stability() {
    return stability;
  }

  IdempotenceOracle idempotence() {
    return idempotence;
  }

  RevertOracle thereAndBack() {
    return thereAndBack;
  }

  OwnershipOracle ownership() {
    return ownership;
  }

  WriteBudgetOracle economy() {
    return economy;
  }

  void ended() {
    all.forEach(Oracle::ended);
  }
}
