package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.data.Bins;
import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.data.Digest160;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.oracle.PartialUpdateOracle;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A client that updates single bins and increments counters in records that represent bank
 * accounts. Unlike a write of a whole record, such an update depends on the stored record. The
 * {@link PartialUpdateOracle} checks each update.
 */
final class AccountLoad {
  /** The number of partitions that the simulated servers have with their fast settings. */
  private static final int PARTITIONS = 16;

  /**
   * One account in each partition. The client updates such an account only when the cluster is
   * unhealthy and a read does not find it. That update creates an incomplete record, which can
   * replace the complete record of a stopped server. An earlier update would copy the account to
   * the running servers, and so hide this danger.
   */
  private static final List<String> DORMANT =
      IntStream.range(0, PARTITIONS).mapToObj(AccountLoad::keyInPartition).toList();

  /** The accounts that the client updates all the time, so that an absent server misses writes. */
  private static final List<String> ACTIVE =
      List.of("active-0", "active-1", "active-2", "active-3");

  private static final String NAMESPACE = "test";
  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final Bins NEW_ACCOUNT =
      Bins.NONE.with(PartialUpdateOracle.OWNER, 1).with(PartialUpdateOracle.BALANCE, 1_000);

  private final SimulationEnvironment env;
  private final PartialUpdateOracle oracle;
  private final TrueClusterHealth health;
  private final RandomStream random;
  private int turn;

  AccountLoad(SimulationEnvironment env, OracleSet oracles) {
    this.env = env;
    this.oracle = oracles.checkPartialUpdates(env, NAMESPACE);
    this.health = new TrueClusterHealth(env);
    this.random = env.engine().seed().stream("accounts");
  }

  /** Returns how many accounts updates have destroyed, with or without an exemption. */
  int destroyed() {
    return oracle.destroyed();
  }

  /** Opens the accounts once the cluster is healthy, and updates them until the end of the run. */
  void run() {
    Mesh mesh = env.aerospike().mesh();
    List<Server> servers = mesh.running();
    if (!servers.isEmpty()) {
      Server server = servers.get(random.nextInt(servers.size()));
      mesh.through(server, NAMESPACE, now()).ifPresent(path -> send(server, path));
    }
    env.engine().after(PAUSE, this::run);
  }

  private void send(Server server, DataPath path) {
    if (health.isHealthy()) {
      Stream.concat(DORMANT.stream(), ACTIVE.stream())
          .filter(key -> !oracle.isOpen(key))
          .forEach(key -> open(key, path));
    } else {
      DORMANT.stream()
          .filter(key -> path.read(key) instanceof DataPath.Read.NotFound)
          .forEach(key -> update(key, server, path));
    }
    update(ACTIVE.get(turn++ % ACTIVE.size()), server, path);
  }

  private void update(String key, Server server, DataPath path) {
    if (oracle.isOpen(key)) {
      oracle.updated(key, server, path.update(key, this::change, now()));
    }
  }

  private void open(String key, DataPath path) {
    if (path.write(key, NEW_ACCOUNT.text(), now()) instanceof DataPath.Write.Acked) {
      oracle.opened(key, NEW_ACCOUNT);
    }
  }

  private Bins change(Bins bins) {
    return random.happens(0.7)
        ? bins.increment(PartialUpdateOracle.BALANCE)
        : bins.with("last-visit", turn);
  }

  private static String keyInPartition(int partition) {
    return IntStream.iterate(0, number -> number + 1)
        .mapToObj(number -> "account-" + number)
        .filter(key -> Digest160.partition("", key) % PARTITIONS == partition)
        .findFirst()
        .orElseThrow();
  }

  private long now() {
    return env.engine().now().toEpochMilli();
  }
}
