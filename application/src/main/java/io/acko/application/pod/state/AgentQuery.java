package io.acko.application.pod.state;

import io.acko.application.pod.PodPorts;
import io.acko.application.port.pod.PodNetwork;
import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.observation.AgentState;
import io.acko.domain.pod.start.MemberEntries;
import java.time.Duration;
import java.util.Optional;

/** Asks the agent of another pod for its state. */
public final class AgentQuery {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private AgentQuery() {}

  /**
   * Returns empty if the agent does not respond. That says nothing, because an older pod has no
   * agent, and a policy may block the port.
   *
   * @param host a DNS name of the form {@code POD.SERVICE...}
   */
  public static Optional<AgentState> ask(PodPorts ports, String host) {
    return ports
        .pod()
        .agentPort()
        .flatMap(port -> response(ports.network(), new HostAndPort(host, port)))
        .flatMap(text -> AgentState.parse(MemberEntries.podOf(host), text));
  }

  private static Optional<String> response(PodNetwork network, HostAndPort agent) {
    try (PodNetwork.Connection connection = network.connect(agent, TIMEOUT)) {
      return connection.ask(AgentState.COMMAND, TIMEOUT).text();
    }
  }
}
