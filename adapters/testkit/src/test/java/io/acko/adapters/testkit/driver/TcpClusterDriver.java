package io.acko.adapters.testkit.driver;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.aerospike.data.DataPath.Read;
import io.acko.adapters.simulation.aerospike.data.DataPath.Write;
import io.acko.adapters.simulation.aerospike.server.TestMesh;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import io.acko.adapters.simulation.engine.VirtualClock;
import io.acko.adapters.testkit.aerospike.AerospikeNodeHandle;
import io.acko.adapters.testkit.aerospike.ClusterTiming;
import io.acko.adapters.testkit.aerospike.ConnectionCounters;
import io.acko.adapters.testkit.aerospike.InfoClient;
import io.acko.adapters.testkit.aerospike.ModelInfoResponder;
import io.acko.adapters.testkit.aerospike.ServerBehaviour;
import io.acko.adapters.testkit.aerospike.ServerLaunchSettings;
import io.acko.adapters.testkit.aerospike.SharedClusterModel;
import io.acko.adapters.testkit.aerospike.SimulatedServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Runs servers over TCP with a manual clock. */
final class TcpClusterDriver implements ClusterDriver {
  private record Process(AerospikeNodeHandle membership, SimulatedServer server) {}

  private final TreeMap<String, Process> processes = new TreeMap<>();
  private final SharedClusterModel model;
  private HostEnvironment host = HostEnvironment.GOOD;
  private Instant now = VirtualClock.START;

  TcpClusterDriver(long seed) {
    model = new SharedClusterModel(ClusterTiming.measured(), () -> now, seed);
  }

  @Override
  public void start(String id, String conf) {
    InetSocketAddress address = endpoint(id);
    AerospikeNodeHandle membership =
        model.join(
            new ServerLaunchSettings(
                "FF",
                ServerLaunchSettings.MEASURED_BUILD,
                address,
                "mesh",
                TestMesh.conf(conf),
                VolumeMounts.all(id),
                host));
    ConnectionCounters traffic = new ConnectionCounters();
    try {
      SimulatedServer server =
          SimulatedServer.start(address, new ModelInfoResponder(membership, traffic), traffic);
      processes.put(id, new Process(membership, server));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void machine(HostEnvironment facts) {
    host = facts;
  }

  @Override
  public void queue(String id, long millis) {
    try {
      Objects.requireNonNull(processes.get(id))
          .server()
          .behave(new ServerBehaviour.Slow(Duration.ofMillis(millis)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static InetSocketAddress endpoint(String id) {
    return new InetSocketAddress(ClusterDriver.address(id), ServerLaunchSettings.CONVENTIONAL_PORT);
  }

  @Override
  public void stop(String id) {
    Optional.ofNullable(processes.remove(id))
        .ifPresent(
            ended -> {
              ended.membership().close();
              shut(ended);
            });
  }

  @Override
  public void kill(String id) {
    Optional.ofNullable(processes.remove(id))
        .ifPresent(
            ended -> {
              ended.membership().kill();
              shut(ended);
            });
  }

  private static void shut(Process ended) {
    try {
      ended.server().close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void wipe(String id) {
    model.wipe(id);
  }

  @Override
  public void advance(long millis) {
    now = now.plusMillis(millis);
  }

  @Override
  public String ask(String id, String command) {
    try {
      return InfoClient.ask(endpoint(id), command);
    } catch (ConnectException _) {
      return REFUSED;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Write write(String through, String set, String key, String value) {
    long at = now.toEpochMilli();
    return process(through)
        .flatMap(one -> one.through("test", path -> path.write(set, key, value, at)))
        .orElseGet(() -> new Write.Rejected(Write.UNAVAILABLE));
  }

  @Override
  public Read read(String through, String key) {
    return process(through)
        .flatMap(one -> one.through("test", path -> path.read(key)))
        .orElseGet(() -> new Read.Unavailable(REFUSED));
  }

  private Optional<AerospikeNodeHandle> process(String id) {
    return Optional.ofNullable(processes.get(id)).map(Process::membership);
  }

  @Override
  public void close() {
    List.copyOf(processes.keySet()).forEach(this::stop);
  }
}
