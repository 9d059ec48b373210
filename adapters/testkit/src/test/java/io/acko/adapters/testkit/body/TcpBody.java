package io.acko.adapters.testkit.body;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.aerospike.data.DataPath.Read;
import io.acko.adapters.simulation.aerospike.data.DataPath.Write;
import io.acko.adapters.simulation.aerospike.server.Lab;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import io.acko.adapters.simulation.engine.VirtualClock;
import io.acko.adapters.testkit.aerospike.FabricTiming;
import io.acko.adapters.testkit.aerospike.InfoClient;
import io.acko.adapters.testkit.aerospike.Membership;
import io.acko.adapters.testkit.aerospike.ServerAnswers;
import io.acko.adapters.testkit.aerospike.ServerBehaviour;
import io.acko.adapters.testkit.aerospike.ServerProfile;
import io.acko.adapters.testkit.aerospike.SimulatedFabric;
import io.acko.adapters.testkit.aerospike.SimulatedServer;
import io.acko.adapters.testkit.aerospike.Traffic;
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
final class TcpBody implements Body {
  private record Process(Membership membership, SimulatedServer server) {}

  private final TreeMap<String, Process> processes = new TreeMap<>();
  private final SimulatedFabric fabric;
  private HostEnvironment host = HostEnvironment.GOOD;
  private Instant now = VirtualClock.START;

  TcpBody(long seed) {
    fabric = new SimulatedFabric(FabricTiming.measured(), () -> now, seed);
  }

  @Override
  public void start(String id, String conf) {
    InetSocketAddress address = endpoint(id);
    Membership membership =
        fabric.join(
            new ServerProfile(
                "FF",
                ServerProfile.MEASURED_BUILD,
                address,
                "mesh",
                Lab.conf(conf),
                VolumeMounts.all(id),
                host));
    Traffic traffic = new Traffic();
    try {
      SimulatedServer server =
          SimulatedServer.start(address, new ServerAnswers(membership, traffic), traffic);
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
    return new InetSocketAddress(Body.address(id), ServerProfile.CONVENTIONAL_PORT);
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
    fabric.wipe(id);
  }

  @Override
  public void pass(long millis) {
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
        .orElseGet(() -> new Write.Refused(Write.UNAVAILABLE));
  }

  @Override
  public Read read(String through, String key) {
    return process(through)
        .flatMap(one -> one.through("test", path -> path.read(key)))
        .orElseGet(() -> new Read.Unavailable(REFUSED));
  }

  private Optional<Membership> process(String id) {
    return Optional.ofNullable(processes.get(id)).map(Process::membership);
  }

  @Override
  public void close() {
    List.copyOf(processes.keySet()).forEach(this::stop);
  }
}
