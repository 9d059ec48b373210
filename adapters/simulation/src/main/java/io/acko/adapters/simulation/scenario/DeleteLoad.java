package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.data.DataPath.Write;
import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.oracle.ResurrectionOracle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An Aerospike client that keeps adding records, deletes old ones and now and then truncates a set.
 * It never writes a key twice, so a deleted key that exists has been resurrected.
 */
final class DeleteLoad {
  private static final String NAMESPACE = "test";
  private static final String SET = "scratch";
  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final int LIVE_RECORDS = 20;
  private static final double TRUNCATION_RATE = 0.02;

  private final SimulationEnvironment env;
  private final ResurrectionOracle oracle;
  private final RandomStream random;
  private final List<String> toDelete = new ArrayList<>();
  private final List<String> toTruncate = new ArrayList<>();
  private final List<String> deleted = new ArrayList<>();
  private long keys;

  DeleteLoad(SimulationEnvironment env, ResurrectionOracle oracle) {
    this.env = env;
    this.oracle = oracle;
    this.random = env.engine().seed().stream("deletes");
  }

  /** Starts with enough deleted records that every node has some on its device. */
  void begin() {
    for (int i = 0; i < 2 * LIVE_RECORDS; i++) {
      addAndDelete();
    }
    repeat();
  }

  private void repeat() {
    if (random.happens(TRUNCATION_RATE)) {
      truncate();
    } else {
      add(SET, toTruncate);
      addAndDelete();
    }
    deleteAgainIfRequested();
    env.engine().after(PAUSE, this::repeat);
  }

  private void add(String set, List<String> written) {
    String key = "temporary-" + keys++;
    long now = env.engine().now().toEpochMilli();
    if (connection().map(path -> path.write(set, key, "v", now)).orElse(null)
        instanceof Write.Acked) {
      written.add(key);
    }
  }

  private void addAndDelete() {
    add("", toDelete);
    if (toDelete.size() > LIVE_RECORDS) {
      String key = toDelete.remove(random.nextInt(toDelete.size()));
      if (connection().map(path -> path.delete("", key)).orElse(null) instanceof Write.Acked) {
        oracle.deleted("", key);
        deleted.add(key);
      }
    }
  }

  /** Does what the status asks for when records that returned after a crash block a refill. */
  private void deleteAgainIfRequested() {
    if (env.user()
        .cluster()
        .filter(cluster -> cluster.clusterStatus().phaseReason().contains("delete them again"))
        .isPresent()) {
      connection().ifPresent(path -> deleted.forEach(key -> path.delete("", key)));
    }
  }

  private void truncate() {
    String command = "truncate:namespace=" + NAMESPACE + ";set=" + SET;
    if (anyPod()
        .flatMap(pod -> env.aerospike().info(pod.key(), command))
        .equals(Optional.of("ok"))) {
      toTruncate.forEach(key -> oracle.truncated(SET, key));
      toTruncate.clear();
    }
  }

  private Optional<DataPath> connection() {
    return anyPod().flatMap(pod -> env.aerospike().through(pod.key(), NAMESPACE));
  }

  private Optional<StoredObject> anyPod() {
    List<StoredObject> pods = env.user().pods();
    return pods.isEmpty() ? Optional.empty() : Optional.of(pods.get(random.nextInt(pods.size())));
  }
}
