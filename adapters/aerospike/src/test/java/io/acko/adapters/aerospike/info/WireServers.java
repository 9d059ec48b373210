package io.acko.adapters.aerospike.info;

import io.acko.adapters.simulation.aerospike.conf.ServerConf;
import io.acko.adapters.testkit.aerospike.AerospikeNodeHandle;
import io.acko.adapters.testkit.aerospike.ClusterTiming;
import io.acko.adapters.testkit.aerospike.ConnectionCounters;
import io.acko.adapters.testkit.aerospike.InfoResponder;
import io.acko.adapters.testkit.aerospike.ModelInfoResponder;
import io.acko.adapters.testkit.aerospike.ServerBehaviour;
import io.acko.adapters.testkit.aerospike.ServerLaunchSettings;
import io.acko.adapters.testkit.aerospike.SharedClusterModel;
import io.acko.adapters.testkit.aerospike.SimulatedServer;
import io.acko.domain.observation.AerospikeEndpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Simulated Aerospike nodes that listen on TCP, by node ID. */
final class WireServers implements ThreeNodeCluster {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private static final ServerConf CONF =
      ServerConf.unchecked(
          "service {\n cluster-name lab\n}\nlogging {\n console {\n }\n}\nnamespace test {\n}\n");

  private final SharedClusterModel model =
      new SharedClusterModel(ClusterTiming.immediate(), InstantSource.system(), 1);
  private final Map<String, SimulatedServer> servers = new LinkedHashMap<>();
  private final Map<String, InfoResponder> answers = new LinkedHashMap<>();
  private final Map<String, AerospikeNodeHandle> handles = new LinkedHashMap<>();
  private final List<AerospikeEndpoint> addresses = new ArrayList<>();

  static WireServers three() {
    WireServers servers = new WireServers();
    try {
      for (String id : NODES) {
        servers.start(id);
      }
    } catch (IOException broken) {
      servers.close();
      throw new UncheckedIOException(broken);
    }
    return servers;
  }

  void start(String nodeId) throws IOException {
    InetSocketAddress address = Loopback.next();
    ServerLaunchSettings profile =
        new ServerLaunchSettings(
            nodeId, ServerLaunchSettings.MEASURED_BUILD, address, "mesh", CONF);
    ConnectionCounters traffic = new ConnectionCounters();
    handles.put(nodeId, model.join(profile));
    answers.put(nodeId, new ModelInfoResponder(handles.get(nodeId), traffic));
    servers.put(nodeId, SimulatedServer.start(address, answers.get(nodeId), traffic));
    addresses.add(
        new AerospikeEndpoint(
            "pod-" + nodeId, address.getAddress().getHostAddress(), address.getPort()));
  }

  AerospikeEndpoint startOther(String name, InfoResponder given) throws IOException {
    InetSocketAddress address = Loopback.next();
    servers.put(name, SimulatedServer.start(address, given));
    return new AerospikeEndpoint(name, address.getAddress().getHostAddress(), address.getPort());
  }

  /** Removes a node from the cluster. */
  void kill(String nodeId) {
    handles.get(nodeId).kill();
  }

  InfoResponder answers(String nodeId) {
    return answers.get(nodeId);
  }

  void behave(String nodeId, ServerBehaviour behaviour) throws IOException {
    servers.get(nodeId).behave(behaviour);
  }

  @Override
  public List<AerospikeEndpoint> addresses() {
    return List.copyOf(addresses);
  }

  @Override
  public void mute(AerospikeEndpoint server) {
    try {
      behave(server.pod().substring("pod-".length()), new ServerBehaviour.Mute());
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  @Override
  public Duration timeout() {
    return Duration.ofMillis(700);
  }

  long openedConnections() {
    return servers.values().stream().mapToLong(server -> server.traffic().opened()).sum();
  }

  long requests() {
    return servers.values().stream().mapToLong(server -> server.traffic().requests()).sum();
  }

  /** Waits briefly for all connections to close, and returns whether they did. */
  boolean connectionsGone() {
    long debounce = System.nanoTime() + TIMEOUT.toNanos();
    while (openConnections() > 0 && System.nanoTime() < debounce) {
      Thread.onSpinWait();
    }
    return openConnections() == 0;
  }

  long openConnections() {
    return servers.values().stream().mapToLong(server -> server.traffic().open()).sum();
  }

  @Override
  public void close() {
    for (SimulatedServer server : servers.values()) {
      try {
        server.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
