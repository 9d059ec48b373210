package io.acko.adapters.testkit.aerospike;

import io.acko.adapters.contracts.AerospikeCommanderContract;
import io.acko.adapters.simulation.aerospike.InProcessAerospikeNodes;
import io.acko.adapters.simulation.aerospike.conf.ServerConf;
import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;

/** Runs the port contract against in-memory simulated nodes. */
class InMemoryNodesCommanderTest extends AerospikeCommanderContract {
  private static final ServerConf CONF =
      ServerConf.unchecked(
          "service {\n cluster-name lab\n}\nlogging {\n console {\n }\n}\nnamespace test {\n}\n");

  private final SharedClusterModel model =
      new SharedClusterModel(ClusterTiming.immediate(), InstantSource.system(), 1);
  private final Map<AerospikeEndpoint, InfoResponder> servers =
      new TreeMap<>(java.util.Comparator.comparing(AerospikeEndpoint::pod));
  private final List<AerospikeEndpoint> muted = new ArrayList<>();

  @BeforeEach
  void start() {
    for (String id : List.of("A1", "A2", "A3")) {
      InetSocketAddress address = new InetSocketAddress("127.0.0." + id.charAt(1), 3000);
      ServerLaunchSettings profile =
          new ServerLaunchSettings(id, ServerLaunchSettings.MEASURED_BUILD, address, "mesh", CONF);
      servers.put(
          new AerospikeEndpoint("pod-" + id, address.getHostString(), address.getPort()),
          new ModelInfoResponder(model.join(profile), new ConnectionCounters()));
    }
  }

  private Reading<UnaryOperator<String>> reach(AerospikeEndpoint node, Duration within) {
    InfoResponder server = servers.get(node);
    return server == null || muted.contains(node)
        ? new Reading.Unknown<>("no answer within " + within)
        : new Reading.Known<>(server::answer);
  }

  @Override
  protected AerospikeCommander control() {
    return new InProcessAerospikeNodes(this::reach);
  }

  @Override
  protected List<AerospikeEndpoint> threeServers() {
    return List.copyOf(servers.keySet());
  }

  @Override
  protected void mute(AerospikeEndpoint server) {
    muted.add(server);
  }

  @Override
  protected AerospikeEndpoint closedPort() {
    return new AerospikeEndpoint("missing", "127.0.0.9", 3000);
  }
}
