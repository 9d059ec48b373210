package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.client.SimulatedClient;
import io.acko.adapters.simulation.aerospike.data.DataPath.Write;
import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.oracle.HistoryOracle;
import io.acko.adapters.simulation.oracle.ResurrectionOracle;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The client of every random run. Beside the inserts and updates of a {@link ClientLoad}, it
 * deletes keys and writes them again, writes records that expire, and truncates a set. It also runs
 * an {@link AccountLoad}.
 */
final class HistoryLoad {
  private static final String NAMESPACE = "test";
  private static final String SET = "scratch";
  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final Duration SHORT_TTL = Duration.ofMinutes(2);
  private static final Duration LONG_TTL = Duration.ofDays(7);

  /**
   * The number of keys. It is high enough that a key is rarely written again before the history has
   * been checked.
   */
  private static final int KEYS = 90;

  private static final int KEYS_IN_SET = 5;

  private final SimulationEnvironment env;
  private final ClientLoad load;
  private final AccountLoad accounts;
  private final HistoryOracle history;
  private final ResurrectionOracle resurrections;
  private final RandomStream random;
  private final Set<String> deleted = new TreeSet<>();
  private boolean started;
  private boolean truncates = true;
  private long writes;

  HistoryLoad(SimulationEnvironment env, OracleSet oracles) {
    this.env = env;
    this.load = new ClientLoad(env);
    this.history = oracles.checkHistory(env, load.client());
    this.resurrections = oracles.checkDeletes(env);
    this.accounts = new AccountLoad(env, oracles);
    this.random = env.engine().seed().stream("client");
  }

  SimulatedClient client() {
    return load.client();
  }

  boolean hasLostWrites() {
    return history.hasLostWrites();
  }

  void requireNoLoss() {
    history.requireNoLoss();
  }

  /** Starts once the cluster is ready, as an application that waits for it does. */
  void beginWhenReady() {
    if (env.user().isInPhase(ClusterPhase.COMPLETED)) {
      begin();
    } else {
      env.engine().after(PAUSE, this::beginWhenReady);
    }
  }

  /** Starts now, with updated and deleted records on every node. Later calls do nothing. */
  void begin() {
    if (started) {
      return;
    }
    started = true;
    history.checkIfComplete();
    accounts.run();
    load.begin();
    for (int i = 0; i < KEYS; i++) {
      write(key(i), Duration.ZERO);
      write(key(i), Duration.ZERO);
      if (i % 3 == 0) {
        delete(key(i));
      }
    }
    repeat();
  }

  /** Starts a client that only updates records without a TTL, in place of {@link #begin}. */
  void beginUpdates() {
    started = true;
    history.checkIfComplete();
    accounts.run();
    load.beginUpdates();
  }

  /**
   * Ends the truncations, so that the cluster can become idle.
   *
   * <p>The simulation checks that the operator writes nothing to Kubernetes while the cluster is
   * idle. A truncation could fail that check although the operator is correct. The operator
   * forecasts whether a restart would evict records, and must estimate the truncated records,
   * because no server statistic counts them. The first truncation after a server starts changes
   * that forecast, so the operator updates the status and the PDB.
   */
  void stopTruncating() {
    truncates = false;
  }

  /** Writes records that outlive the run unless they are evicted. */
  void addEvictable(int count) {
    for (int i = 0; i < count; i++) {
      write("evictable-" + i, LONG_TTL.plusMinutes(i));
    }
  }

  /** Deletes a random key, and writes another, as a session store does. */
  void replaceOneKey() {
    history.checkIfComplete();
    delete(key(random.nextInt(KEYS)));
    write(key(random.nextInt(KEYS)), Duration.ZERO);
  }

  private void repeat() {
    history.checkIfComplete();
    String key = key(random.nextInt(KEYS));
    double choice = random.nextDouble();
    if (choice < 0.4) {
      delete(key);
      write(key, Duration.ZERO);
    } else if (choice < 0.65) {
      delete(key);
    } else if (choice < 0.9) {
      write(key, Duration.ZERO);
    } else if (choice < 0.98) {
      writeExpiring("session-" + writes);
    } else if (truncates) {
      truncateAndRefillSet();
    }
    deleteAgainIfRequested();
    env.engine().after(PAUSE, this::repeat);
  }

  private static String key(int number) {
    return "reused-" + number;
  }

  private void write(String key, Duration ttl) {
    if (!(client().write(key, "version-" + writes++, now(), ttl) instanceof Write.Rejected)) {
      resurrections.rewritten("", key);
      deleted.remove(key);
    }
  }

  /**
   * Writes a record with a short TTL. The client forgets the record just before it expires, so that
   * the expiration does not count as a loss.
   */
  private void writeExpiring(String key) {
    write(key, SHORT_TTL);
    env.engine().after(SHORT_TTL.minus(PAUSE), () -> client().forget(key));
  }

  private void delete(String key) {
    Write outcome = client().delete(key);
    if (outcome instanceof Write.Acked) {
      resurrections.deleted("", key);
    } else if (outcome instanceof Write.InDoubt && resurrections.tookEffect("", key)) {
      // The record is gone, so an older version that appears later is a deleted record that has
      // returned, and not a lost write. The ResurrectionOracle decides whether it may return.
      client().forget(key);
      resurrections.deleted("", key);
    }

    if (!(outcome instanceof Write.Rejected)) {
      deleted.add(key);
    }
  }

  /**
   * Repeats the client's deletes if the status advises that. This happens when deleted records have
   * returned after a crash and block a refill (a restart with emptied storage).
   */
  private void deleteAgainIfRequested() {
    if (env.user()
        .cluster()
        .filter(cluster -> cluster.clusterStatus().phaseReason().contains("delete them again"))
        .isPresent()) {
      List.copyOf(deleted).forEach(this::delete);
    }
  }

  private void truncateAndRefillSet() {
    String command = "truncate:namespace=" + NAMESPACE + ";set=" + SET;
    env.user().pods().stream()
        .findFirst()
        .ifPresent(pod -> env.aerospike().info(pod.key(), command));
    for (int i = 0; i < KEYS_IN_SET; i++) {
      String key = key(i);
      resurrections.truncated(SET, key);
      if (random.happens(0.5)) {
        resurrections.rewritten(SET, key);
        load.connection().ifPresent(path -> path.write(SET, key, "value", now()));
      }
    }
  }

  private long now() {
    return env.engine().now().toEpochMilli();
  }
}
