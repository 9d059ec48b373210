package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.client.SimulatedClient;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.oracle.ApiBudgetOracle;
import io.acko.adapters.simulation.oracle.AvailabilityOracle;
import io.acko.adapters.simulation.oracle.BreakerExitOracle;
import io.acko.adapters.simulation.oracle.ConfirmationOracle;
import io.acko.adapters.simulation.oracle.ConvergenceOracle;
import io.acko.adapters.simulation.oracle.DataAtRiskOracle;
import io.acko.adapters.simulation.oracle.DelayedWriteDetector;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.adapters.simulation.oracle.EventDedupOracle;
import io.acko.adapters.simulation.oracle.EvictionOracle;
import io.acko.adapters.simulation.oracle.FencingOracle;
import io.acko.adapters.simulation.oracle.IdempotenceOracle;
import io.acko.adapters.simulation.oracle.LastReplicaOracle;
import io.acko.adapters.simulation.oracle.MetadataOracle;
import io.acko.adapters.simulation.oracle.NoDisruptionOnUnknownOracle;
import io.acko.adapters.simulation.oracle.NoExceptionOracle;
import io.acko.adapters.simulation.oracle.OneDisruptionOracle;
import io.acko.adapters.simulation.oracle.Oracle;
import io.acko.adapters.simulation.oracle.OracleViolations;
import io.acko.adapters.simulation.oracle.OwnershipOracle;
import io.acko.adapters.simulation.oracle.PdbOracle;
import io.acko.adapters.simulation.oracle.PermanentFailureOracle;
import io.acko.adapters.simulation.oracle.ReconcileObservations;
import io.acko.adapters.simulation.oracle.ResurrectionOracle;
import io.acko.adapters.simulation.oracle.RevertOracle;
import io.acko.adapters.simulation.oracle.RuntimeConfigOracle;
import io.acko.adapters.simulation.oracle.SingleWriterOracle;
import io.acko.adapters.simulation.oracle.StatusAccuracyOracle;
import io.acko.adapters.simulation.oracle.TransientFailureOracle;
import io.acko.adapters.simulation.oracle.WipeOracle;
import io.acko.adapters.simulation.oracle.WriteBudgetOracle;
import java.util.ArrayList;
import java.util.List;

/** Creates the oracles of a run and registers them as listeners. */
final class OracleSet {
  private final OracleViolations violations;
  private final ConvergenceOracle convergence;
  private final IdempotenceOracle idempotence;
  private final OwnershipOracle ownership;
  private final RevertOracle revert;
  private final WriteBudgetOracle writeBudget;
  private final List<Oracle> all = new ArrayList<>();

  OracleSet(SimulationEnvironment env) {
    SimulationEngine engine = env.engine();
    ObjectStore store = env.kubernetes().store();
    violations = new OracleViolations(engine);
    convergence = new ConvergenceOracle(engine, store, violations);
    idempotence = new IdempotenceOracle(violations);
    ownership = new OwnershipOracle(store, violations);
    revert = new RevertOracle(violations);
    writeBudget = new WriteBudgetOracle(store, violations);
    createOracles(env).forEach(oracle -> add(env, oracle));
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
    DelayedWriteDetector late = new DelayedWriteDetector();
    ReconcileObservations views = new ReconcileObservations();
    env.operator().addListener(late);
    env.operator().addListener(views);
    return List.of(
        convergence,
        idempotence,
        ownership,
        new PermanentFailureOracle(env.operator().clock(), views, violations),
        new TransientFailureOracle(env.operator().clock(), late, views, violations),
        new BreakerExitOracle(engine, store, views, violations),
        new EventDedupOracle(engine, violations),
        new NoExceptionOracle(violations),
        new OneDisruptionOracle(store, violations),
        new AvailabilityOracle(store, env.aerospike(), late, violations),
        writeBudget,
        new ApiBudgetOracle(engine, env.operator().clock(), env.kubernetes(), late, violations),
        new ConfirmationOracle(engine, store, env.operator().clock(), late, violations),
        new NoDisruptionOnUnknownOracle(violations),
        new StatusAccuracyOracle(store, views, violations),
        new PdbOracle(store, violations),
        new SingleWriterOracle(env.kubernetes(), violations),
        new FencingOracle(env.operator().lease(), violations));
  }

  void requireRuntimeConfig(SimulationEnvironment env) {
    new RuntimeConfigOracle(env.kubernetes().store(), env.aerospike(), violations)
        .requireDesiredConfig();
  }

  /** Adds the oracles for a client workload. */
  DurabilityOracle checkDurability(SimulationEnvironment env, SimulatedClient client) {
    DurabilityOracle writes = new DurabilityOracle(client, violations);
    checkLastReplica(env, client, false);
    return writes;
  }

  /** Adds the oracle for a client workload in which faults alone may lose records. */
  void checkLastReplicaOnly(SimulationEnvironment env, SimulatedClient client) {
    checkLastReplica(env, client, true);
  }

  /** Adds the oracle for a client that deletes records. */
  ResurrectionOracle checkDeletes(SimulationEnvironment env) {
    return add(
        env,
        new ResurrectionOracle(
            env.engine(),
            env.kubernetes().store(),
            env.aerospike(),
            env.operator().clock(),
            violations));
  }

  /** Adds the oracles for what a restart or a hibernation does to the storage. */
  void checkStorage(SimulationEnvironment env, SimulatedClient client) {
    ObjectStore store = env.kubernetes().store();
    add(env, new WipeOracle(store, env.aerospike().mesh(), client, violations));
    add(env, new MetadataOracle(store, env.aerospike(), violations));
  }

  private void checkLastReplica(
      SimulationEnvironment env, SimulatedClient client, boolean concurrentFailures) {
    ObjectStore store = env.kubernetes().store();
    LastReplicaOracle replicas =
        new LastReplicaOracle(store, env.aerospike(), client, violations, concurrentFailures);
    store.listen(replicas);
    DataAtRiskOracle dataAtRisk = new DataAtRiskOracle(store, env.aerospike(), client, violations);
    store.listen(dataAtRisk);
    env.operator().addListener(dataAtRisk);
    all.add(dataAtRisk);
    store.listen(new EvictionOracle(replicas, violations));
  }

  OracleViolations violations() {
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

  void ended() {
    all.forEach(Oracle::ended);
  }
}
