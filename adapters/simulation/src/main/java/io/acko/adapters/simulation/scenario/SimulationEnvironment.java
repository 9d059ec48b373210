package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.World;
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

  private final World world;
  private final FaultScheduler scheduler;
  private final SimulatedKubernetes kubernetes;
  private final SimulatedAerospike aerospike;
  private final SimulatedOperator operator;
  private final SimulatedUser user;
  private final ScriptedWriteRejections refusals = new ScriptedWriteRejections();
  private final List<ClientLoad> loads = new ArrayList<>();

  public SimulationEnvironment(Seed seed, int traceKept) {
    this(seed, traceKept, MeshSettings.fast());
  }

  public SimulationEnvironment(Seed seed, int traceKept, MeshSettings servers) {
    this(seed, traceKept, CLUSTER, servers);
  }

  public SimulationEnvironment(Seed seed, int traceKept, ClusterKey cluster, MeshSettings servers) {
    world = new World(seed, traceKept);
    scheduler = new FaultScheduler(world);
    kubernetes = new SimulatedKubernetes(world);
    aerospike = new SimulatedAerospike(world, kubernetes.store(), servers);
    kubernetes.askBeforeStart(aerospike::refusal);
    operator = new SimulatedOperator(world, kubernetes, aerospike);
    user = new SimulatedUser(world, kubernetes.store(), cluster, new SpecBuilder());
    kubernetes.front().add(refusals);
  }

  public World world() {
    return world;
  }

  public FaultScheduler decider() {
    return scheduler;
  }

  public SimulatedKubernetes kubernetes() {
    return kubernetes;
  }

  public SimulatedAerospike fabric() {
    return aerospike;
  }

  public SimulatedOperator operator() {
    return operator;
  }

  public SimulatedUser user() {
    return user;
  }

  public ScriptedWriteRejections refusals() {
    return refusals;
  }

  void joined(ClientLoad load) {
    loads.add(load);
  }

  public List<ClientLoad> loads() {
    return List.copyOf(loads);
  }
}
