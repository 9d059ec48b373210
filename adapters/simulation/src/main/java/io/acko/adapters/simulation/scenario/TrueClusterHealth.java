package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import java.util.List;
import java.util.Optional;

/** The actual health of the cluster, read directly from the simulated servers. */
public final class TrueClusterHealth {
  private final SimulationEnvironment env;

  public TrueClusterHealth(SimulationEnvironment env) {
    this.env = env;
  }

  /** Whether all pods are ready and form one Aerospike cluster without migrations. */
  public boolean isHealthy() {
    List<StoredObject> pods = env.user().pods();
    return !pods.isEmpty()
        && pods.size() == desiredPods()
        && pods.stream().allMatch(this::serves)
        && servers(pods).stream().allMatch(server -> server.isStableMemberOf(pods.size()))
        && servers(pods).stream().map(server -> server.clusterView().key()).distinct().count() == 1;
  }

  private int desiredPods() {
    return env.kubernetes().store().list(Kinds.STATEFUL_SET).stream()
        .mapToInt(StoredObject::replicas)
        .sum();
  }

  private boolean serves(StoredObject pod) {
    return pod.pod().ready()
        && !pod.terminating()
        && env.aerospike().server(pod.key()).filter(Server::isOpen).isPresent();
  }

  private List<Server> servers(List<StoredObject> pods) {
    return pods.stream()
        .map(pod -> env.aerospike().server(pod.key()))
        .flatMap(Optional::stream)
        .toList();
  }
}
