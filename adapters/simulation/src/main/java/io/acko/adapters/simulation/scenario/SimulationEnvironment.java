package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.engine.decision.FaultScheduler;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.operator.SimulatedOperator;
import io.acko.domain.spec.ClusterKey;
import java.util.ArrayList;
import java.util.List;

/** Simulated Kubernetes and Aerospike with one operator and one user. */
public final class SimulationEnvironment {
  /** The default cluster of scenarios. */
  public static final ClusterKey CLUSTER = new ClusterKey("default", "demo");

  private final SimulationEngine engine;
  private final FaultScheduler scheduler;
  private final SimulatedKubernetes kubernetes;
  private final SimulatedAerospike aerospike;
  private final SimulatedOperator operator;
  private final SimulatedUser user;
  private final ScriptedWriteRejections writeRejections = new ScriptedWriteRejections();
  private final List<ClientLoad> loads = new ArrayList<>();

  public SimulationEnvironment(Seed seed, int traceKept) {
    this(seed, traceKept, MeshSettings.fast());
  }

  public SimulationEnvironment(Seed seed, int traceKept, MeshSettings servers) {
    this(seed, traceKept, CLUSTER, servers);
  }

  /**
   * Creates the environment.
   *
   * @param traceKept how many entries of the trace are retained
   * @param servers the timing of the simulated Aerospike nodes
   */
  public SimulationEnvironment(Seed seed, int traceKept, ClusterKey cluster, MeshSettings servers) {
    engine = new SimulationEngine(seed, traceKept);
    scheduler = new FaultScheduler(engine);
    kubernetes = new SimulatedKubernetes(engine);
    aerospike = new SimulatedAerospike(engine, kubernetes.store(), servers);
    kubernetes.setStartupCheck(aerospike::startupFailure);
    aerospike.runIn(kubernetes);
    kubernetes.setJoinCheck(aerospike::passesReadinessProbe);
    kubernetes.delayEndWhile(aerospike::isHookWaiting);
    operator = new SimulatedOperator(engine, kubernetes, aerospike);
    user = new SimulatedUser(engine, kubernetes.store(), cluster, new SpecBuilder());
    kubernetes.api().add(writeRejections);
  }

  public SimulationEngine engine() {
    return engine;
  }

  public FaultScheduler faultScheduler() {
    return scheduler;
  }

  public SimulatedKubernetes kubernetes() {
    return kubernetes;
  }

  public SimulatedAerospike aerospike() {
    return aerospike;
  }

  public SimulatedOperator operator() {
    return operator;
  }

  public SimulatedUser user() {
    return user;
  }

  public ScriptedWriteRejections writeRejections() {
    return writeRejections;
  }

  void register(ClientLoad load) {
    loads.add(load);
  }

  public List<ClientLoad> loads() {
    return List.copyOf(loads);
  }
}
