package io.acko.adapters.simulation.pod;

import io.acko.adapters.contracts.PodNetworkContract;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.application.pod.PodPorts;
import io.acko.application.port.pod.PodNetwork;
import io.acko.domain.aerospike.info.HostAndPort;
import java.time.Duration;

class SimulatedNetworkTest extends PodNetworkContract {
  private final AgentInPod world = new AgentInPod();
  private final PodPorts ports = world.startAgent();

  @Override
  protected PodNetwork network() {
    return ports.network();
  }

  @Override
  protected HostAndPort server() {
    return ports.pod().serverOn(ports.peers().getFirst());
  }

  @Override
  protected String unknownHost() {
    return server().host().replace(AgentInPod.PEER, "demo-0-9");
  }

  @Override
  protected void killServer() {
    world.cluster.crashPod(AgentInPod.PEER);
  }

  @Override
  protected void startServerAgain() {
    world.cluster.advance(Duration.ofMinutes(5));
  }

  @Override
  protected void pauseServer() {
    world.aerospike().mesh().cutOff(peer(), Long.MAX_VALUE);
  }

  @Override
  protected void resumeServer() {
    world.cluster.advance(Duration.ofSeconds(30));
    world.aerospike().mesh().reconnect(peer());
  }

  private Server peer() {
    return world.aerospike().server(world.pod(AgentInPod.PEER).key()).orElseThrow();
  }
}
