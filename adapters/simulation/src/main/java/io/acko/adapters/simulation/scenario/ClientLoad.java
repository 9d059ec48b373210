package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.AuditResult;
import io.acko.adapters.simulation.aerospike.client.SimulatedClient;
import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.data.DataPath.Write;
import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** An Aerospike client that writes continuously through random nodes. */
public final class ClientLoad {
  private static final int KEYS = 40;
  private static final Duration PAUSE = Duration.ofMillis(1_500);
  private static final Duration BETWEEN_NEW_RECORDS = Duration.ofSeconds(17);
  private static final String NAMESPACE = "test";

  private final SimulationEnvironment env;
  private final String namespace;
  private final int keys;
  private final Duration pause;
  private final RandomStream random;
  private final SimulatedClient client;
  private final List<String> deletable = new ArrayList<>();
  private final List<String> deleted = new ArrayList<>();
  private boolean hasBegun;
  private long added;
  private long writes;
  private long acknowledged;

  ClientLoad(SimulationEnvironment env) {
    this(env, NAMESPACE, KEYS, PAUSE, "load");
  }

  /**
   * Creates a client for one Aerospike namespace.
   *
   * @param keys how many keys the client keeps updating
   * @param pause the time between two updates
   * @param random the name of the client's random stream
   */
  public ClientLoad(
      SimulationEnvironment env, String namespace, int keys, Duration pause, String random) {
    this.env = env;
    this.namespace = namespace;
    this.keys = keys;
    this.pause = pause;
    this.random = env.engine().seed().stream(random);
    this.client = new SimulatedClient(namespace, this::connection);
    env.register(this);
  }

  public SimulatedClient client() {
    return client;
  }

  public long attempted() {
    return writes;
  }

  public long acknowledged() {
    return acknowledged;
  }

  /** Writes records that are never rewritten, because a rewrite would hide a loss. */
  public void fill() {
    for (int key = 0; key < keys; key++) {
      write("rest-" + key);
    }
  }

  /** Writes this many further records that are never rewritten. */
  public void add(int count) {
    for (int i = 0; i < count; i++) {
      String key = "rest-added-" + added++;
      if (write(key)) {
        deletable.add(key);
      }
    }
  }

  /**
   * Deletes the newest records of {@link #add} that still exist.
   *
   * @param count at most {@link #deletable}
   */
  public void delete(int count) {
    for (int i = 0; i < count; i++) {
      String key = deletable.removeLast();
      if (client.delete(key) instanceof Write.Acked) {
        deleted.add(key);
      }
    }
  }

  /** Returns how many records {@link #delete} can delete. */
  public int deletable() {
    return deletable.size();
  }

  /** Returns the number of acknowledged deletes of {@link #delete}. */
  public long deleted() {
    return deleted.size();
  }

  /** Returns how many of these records a client can read now. */
  public long returned() {
    return deleted.isEmpty()
        ? 0
        : firstPath().stream()
            .flatMap(path -> deleted.stream().map(path::read))
            .filter(DataPath.Read.Found.class::isInstance)
            .count();
  }

  /**
   * Starts writing until the end of the run. A second call does nothing, because writing the first
   * records again would hide their loss.
   */
  public void begin() {
    if (hasBegun) {
      return;
    }
    hasBegun = true;
    fill();
    rewrite();
    addNowAndThen();
  }

  /** Like {@link #begin}, but the number of records stays the same. */
  void beginUpdates() {
    fill();
    for (int key = 0; key < keys; key++) {
      write("key-" + key);
    }
    rewrite();
  }

  private void rewrite() {
    write("key-" + random.nextInt(keys));
    env.engine().after(pause, this::rewrite);
  }

  private void addNowAndThen() {
    write("once-" + writes);
    env.engine().after(BETWEEN_NEW_RECORDS, this::addNowAndThen);
  }

  /** Returns whether the write was acknowledged. */
  private boolean write(String key) {
    long now = env.engine().now().toEpochMilli();
    Write result = client.write(key, "value-" + writes++, now);
    if (result instanceof Write.Acked) {
      acknowledged++;
    }
    return result instanceof Write.Acked;
  }

  /** Returns the number of acknowledged records that are missing. Has no side effects. */
  public long missing() {
    return lost().size();
  }

  /**
   * Returns the acknowledged writes that are permanently lost. In a stable cluster, a write is lost
   * if the cluster does not serve it. In an unstable cluster, a write is not lost while an isolated
   * server or the volume of a stopped server still has it.
   */
  public List<String> lostPermanently() {
    if (new TrueClusterHealth(env).isHealthy() && firstPath().isPresent()) {
      return lost();
    }
    // Start with the keys that an empty cluster would have lost. Then remove each key for which a
    // current copy still exists.
    Set<String> keys = new TreeSet<>(lostKeys(_ -> new DataPath.Read.NotFound()));
    env.aerospike().mesh().data().stream()
        .filter(data -> data.namespace().equals(namespace))
        .flatMap(data -> client.currentIn(data).stream())
        .forEach(keys::remove);
    return List.copyOf(keys);
  }

  /**
   * Returns the keys whose acknowledged write the cluster does not serve now. Also empty if there
   * is no server to read from.
   */
  List<String> lost() {
    return firstPath().map(through -> lostKeys(through::read)).orElse(List.of());
  }

  /**
   * Returns a connection through the first pod that offers one. Empty if no server has the
   * namespace, for example because the spec no longer lists it.
   */
  private Optional<DataPath> firstPath() {
    return env.user().pods().stream()
        .flatMap(pod -> env.aerospike().through(pod.key(), namespace).stream())
        .findFirst();
  }

  private List<String> lostKeys(Function<String, DataPath.Read> reading) {
    return client.audit(reading).stream()
        .filter(AuditResult.Lost.class::isInstance)
        .map(lost -> ((AuditResult.Lost) lost).key())
        .toList();
  }

  Optional<DataPath> connection() {
    List<StoredObject> pods = env.user().pods();
    int first = pods.isEmpty() ? 0 : random.nextInt(pods.size());
    for (int i = 0; i < pods.size(); i++) {
      StoredObject pod = pods.get((first + i) % pods.size());
      Optional<DataPath> path = env.aerospike().through(pod.key(), namespace);
      if (path.isPresent()) {
        return path;
      }
    }
    return Optional.empty();
  }
}
