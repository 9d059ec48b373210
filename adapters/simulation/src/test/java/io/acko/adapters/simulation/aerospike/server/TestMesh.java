package io.acko.adapters.simulation.aerospike.server;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.aerospike.conf.ServerConf;
import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.data.MigrationCounters;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.engine.Seed;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** A test cluster of simulated servers with its own clock. */
public final class TestMesh {
  private final Mesh mesh;
  private final TreeMap<String, Server> servers = new TreeMap<>();
  private long now = 1_780_000_000_000L;

  public TestMesh(MeshSettings settings, long seed) {
    mesh = new Mesh(settings, new Seed(seed).stream("lab"));
  }

  public static TestMesh measured(long seed) {
    return new TestMesh(MeshSettings.measured(), seed);
  }

  public Mesh mesh() {
    return mesh;
  }

  public long now() {
    return now;
  }

  public TestMesh reconcileRun(long millis) {
    now += millis;
    mesh.advance(now);
    return this;
  }

  public Server server(String id) {
    return servers.get(id);
  }

  public ClusterView clusterView(String id) {
    return server(id).clusterView();
  }

  public List<Server> running() {
    return servers.values().stream().filter(Server::isRunning).toList();
  }

  /** Starts one server per id with the default configuration. */
  public TestMesh start(String... ids) {
    for (String id : ids) {
      startWith(id, conf(id, 2, "memory"));
    }
    return this;
  }

  public TestMesh startOnFiles(String... ids) {
    for (String id : ids) {
      startWith(id, conf(id, 2, "device"));
    }
    return this;
  }

  public Server startWith(String id, String text) {
    return startAs(id, text, id);
  }

  /** Starts a server under a separate name, so that two can share a node id. */
  public Server startAs(String name, String text, String storage) {
    int number = Integer.parseInt(name.substring(1), 16);
    String address = "127.0.0." + number;
    ServerConf conf = conf(text);
    ServerStartParameters order =
        new ServerStartParameters(
            conf,
            "FF",
            ServerStartParameters.MEASURED_BUILD,
            address,
            (int) conf.network("service").number("port", 3000),
            new TreeSet<>(List.of(address)),
            new VolumeMounts(
                new TreeMap<>(
                    Map.of("/opt/aerospike/smd", storage + "/smd", "/data", storage + "/data")),
                storage),
            HostEnvironment.GOOD,
            Optional.empty());
    Server server = mesh.start(order, now);
    servers.put(name, server);
    return server;
  }

  public TestMesh stop(String... ids) {
    for (String id : ids) {
      mesh.stop(server(id), true, now);
    }
    return this;
  }

  public static ServerConf conf(String text) {
    return switch (ServerConf.read(text, HostEnvironment.GOOD)) {
      case ServerConf.ParseResult.Accepted(ServerConf conf) -> conf;
      case ServerConf.ParseResult.Rejected(var rejection) ->
          throw new IllegalArgumentException(rejection.text());
    };
  }

  /** Returns a configuration with the first eight servers as seeds. */
  public static String conf(String id, int replicationFactor, String engine) {
    StringBuilder seeds = new StringBuilder();
    for (int i = 1; i <= 8; i++) {
      seeds.append("    mesh-seed-address-port 127.0.0.").append(i).append(" 3002\n");
    }
    String storage =
        engine.equals("memory") ? "data-size 512M" : "file /data/test.dat\n    filesize 1G";
    return """
    service {
      cluster-name lab
      node-id %s
    }
    network {
      service {
        port 3000
      }
      heartbeat {
        mode mesh
        port 3002
    %s  }
      fabric {
        port 3001
      }
    }
    namespace test {
      replication-factor %d
      storage-engine %s {
        %s
      }
    }
    """
        .formatted(id.toLowerCase(Locale.ROOT), seeds, replicationFactor, engine, storage);
  }

  public NodeNamespace nodeNamespace(String id) {
    return server(id).nodeNamespace("test").orElseThrow();
  }

  public MigrationCounters counters(String id) {
    return nodeNamespace(id).counters();
  }

  /** Returns the initial migration counts of the last rebalance. */
  public String moves(String id) {
    return counters(id).sendInitial() + "/" + counters(id).receiveInitial();
  }

  public int remaining() {
    return running().stream().mapToInt(server -> counters(name(server)).remaining()).sum();
  }

  private String name(Server server) {
    return servers.entrySet().stream()
        .filter(entry -> entry.getValue() == server)
        .findFirst()
        .orElseThrow()
        .getKey();
  }

  public DataPath through(String id) {
    return mesh.through(server(id), "test", now).orElseThrow();
  }

  /** Writes records, and fails unless each is acknowledged. */
  public TestMesh fill(String through, int records) {
    for (int i = 0; i < records; i++) {
      DataPath.Write written = through(through).write("key-" + i, "v", now);
      if (!(written instanceof DataPath.Write.Acked)) {
        throw new IllegalStateException("not acknowledged: " + written);
      }
    }
    return this;
  }

  public long readable(String through, int records) {
    long found = 0;
    for (int i = 0; i < records; i++) {
      found += through(through).read("key-" + i) instanceof DataPath.Read.Found ? 1 : 0;
    }
    return found;
  }

  /** Waits until all migrations have finished. */
  public long settle() {
    long began = now;
    while (now - began < 120_000 && !isSettled()) {
      reconcileRun(50);
    }
    return now - began;
  }

  private boolean isSettled() {
    return remaining() == 0
        && running().stream().allMatch(server -> server.clusterView().migrateAllowed());
  }
}
