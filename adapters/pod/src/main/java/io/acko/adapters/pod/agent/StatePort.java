package io.acko.adapters.pod.agent;

import io.acko.adapters.pod.StateListener;
import io.acko.application.pod.PodPorts;
import io.acko.application.pod.state.AgentNotes;
import java.io.IOException;
import java.net.InetSocketAddress;

/** Reports the agent's state for as long as this process runs. No other job depends on it. */
final class StatePort {
  private StatePort() {}

  /**
   * Starts to listen, if the pod has a port for it.
   *
   * @param address an IP address
   * @param hasServer whether this process runs beside a server
   */
  static void open(PodPorts ports, String address, boolean hasServer) {
    ports
        .pod()
        .agentPort()
        .ifPresent(
            port ->
                new Jobs(ports.log())
                    .runOnce(
                        "state",
                        () -> serve(ports, new InetSocketAddress(address, port), hasServer)));
  }

  private static void serve(PodPorts ports, InetSocketAddress address, boolean hasServer) {
    AgentNotes notes = new AgentNotes(ports);
    try (StateListener listener = StateListener.open(address, () -> notes.state(hasServer))) {
      // At its end, a JVM waits 300 ms for a thread that still listens.
      Runtime.getRuntime().addShutdownHook(new Thread(listener::close));
      listener.serve();
    } catch (IllegalStateException _) {
      // The JVM has begun to end.
    } catch (IOException failure) {
      ports
          .log()
          .say(Agent.LOG_PREFIX + "reports no state on port " + address.getPort() + ": " + failure);
    }
  }
}
