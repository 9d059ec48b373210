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

/** A whole simulated world with one user, one cluster to come and one operator. */
public final class SimulationEnvironment {
  /** The cluster that scenarios play with. */
  public static final ClusterKey CLUSTER = new ClusterKey("default", "demo");

  private final World world;
  private final FaultScheduler decider;
  private final SimulatedKubernetes kubernetes;
  private final SimulatedAerospike fabric;
  private final SimulatedOperator operator;
  private final SimulatedUser user;
  private final ScriptedWriteRejections refusals = new ScriptedWriteRejections();
  private final List<ClientLoad> loads = new ArrayList<>();

  public SimulationEnvironment(Seed seed, int traceKept) {
    this(seed, traceKept, MeshSettings.fast());
  }

  /** With servers of this kind. */
  public SimulationEnvironment(Seed seed, int traceKept, MeshSettings servers) {
    this(seed, traceKept, CLUSTER, servers);
  }

  /** A stage for another cluster, with servers of some speed. */
  public SimulationEnvironment(Seed seed, int traceKept, ClusterKey cluster, MeshSettings servers) {
    world = new World(seed, traceKept);
    decider = new FaultScheduler(world);
    kubernetes = new SimulatedKubernetes(world);
    fabric = new SimulatedAerospike(world, kubernetes.store(), servers);
    kubernetes.askBeforeStart(fabric::refusal);
    operator = new SimulatedOperator(world, kubernetes, fabric);
    user = new SimulatedUser(world, kubernetes.store(), cluster, new SpecBuilder());
    kubernetes.front().add(refusals);
  }

  public World world() {
    return world;
  }

  /** What decides whatever is left to chance. */
  public FaultScheduler decider() {
    return decider;
  }

  public SimulatedKubernetes kubernetes() {
    return kubernetes;
  }

  public SimulatedAerospike fabric() {
    return fabric;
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

  /** The clients that write to the cluster, as many as there are by now. */
  public List<ClientLoad> loads() {
    return List.copyOf(loads);
  }
}
