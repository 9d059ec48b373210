package io.acko.adapters.simulation.pod;

import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.pod.PodPorts;
import io.acko.application.pod.state.AgentNotes;
import io.acko.domain.observation.AgentState;
import java.util.Optional;
import java.util.function.Function;

/** What the state ports of the simulated agents respond. */
public final class AgentStates {
  private final PodServers servers;
  private final Function<StoredObject, PodPorts> portsOf;
  private boolean isBlocked;

  AgentStates(PodServers servers, Function<StoredObject, PodPorts> portsOf) {
    this.servers = servers;
    this.portsOf = portsOf;
  }

  /** Lets a policy drop every packet to these ports. */
  public void block() {
    isBlocked = true;
  }

  /** Returns whether a call gets neither a response nor a refusal. */
  public boolean isSilent(StoredObject pod) {
    return isBlocked
        || pod.pod().nodeUnreachable()
        || servers
            .of(pod)
            .filter(one -> one.server().isRunning() && one.server().isCutOff())
            .isPresent();
  }

  /** Returns empty if no agent listens on this port of the pod. */
  public Optional<String> response(StoredObject pod, int port) {
    PodPorts ports = portsOf.apply(pod);
    if (isSilent(pod) || pod.terminating() || !ports.pod().agentPort().equals(Optional.of(port))) {
      return Optional.empty();
    }
    Optional<Server> server = servers.of(pod).map(PodServers.Running::server);
    AgentState state = new AgentNotes(ports).state(server.isPresent());
    boolean hasAgent = server.map(Server::isRunning).orElse(pod.pod().running());
    return Optional.of(state.response()).filter(_ -> hasAgent);
  }
}
