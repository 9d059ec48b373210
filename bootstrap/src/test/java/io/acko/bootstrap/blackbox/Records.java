package io.acko.bootstrap.blackbox;

import static io.acko.bootstrap.blackbox.Waits.await;

import com.aerospike.client.AerospikeClient;
import com.aerospike.client.AerospikeException;
import com.aerospike.client.BatchRecord;
import com.aerospike.client.BatchWrite;
import com.aerospike.client.Bin;
import com.aerospike.client.Host;
import com.aerospike.client.Key;
import com.aerospike.client.Operation;
import com.aerospike.client.Record;
import com.aerospike.client.ResultCode;
import com.aerospike.client.policy.ClientPolicy;
import com.aerospike.client.policy.ReadModeAP;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** An application: it loads records, keeps writing new ones and remembers the acknowledged ones. */
final class Records implements AutoCloseable {
  static final int SERVICE_PORT = 3000;

  /** More than two per partition, so that losing a few of the 4,096 partitions loses a record. */
  static final int LOADED = 10_000;

  private static final int BATCH = 1_000;
  private static final int WRITE_INTERVAL_MILLIS = 50;
  private static final int TIMEOUT_MILLIS = 3_000;
  private static final Duration FILL_INTERVAL = Duration.ofMillis(10);
  private static final String BIN = "value";

  private final Supplier<List<String>> seeds;
  private final Queue<Integer> acknowledged = new ConcurrentLinkedQueue<>();
  private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
  private AerospikeClient client;
  private int next = LOADED;

  /**
   * @param seeds returns the current IPs of the ready pods
   */
  Records(Supplier<List<String>> seeds) {
    this.seeds = seeds;
    client = connect();
    batches(IntStream.range(0, LOADED).boxed().toList()).forEach(this::load);
    var _ =
        writer.scheduleWithFixedDelay(this::write, 0, WRITE_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Returns a new client, which the caller closes. */
  AerospikeClient connect() {
    return connect(seeds);
  }

  static AerospikeClient connect(Supplier<List<String>> seeds) {
    return await("a connection to Aerospike")
        .ignoreExceptionsInstanceOf(AerospikeException.class)
        .until(() -> newClient(seeds), _ -> true);
  }

  static AerospikeClient newClient(Supplier<List<String>> seeds) {
    ClientPolicy policy = new ClientPolicy();
    policy.timeout = TIMEOUT_MILLIS;
    policy.writePolicyDefault.setTimeout(TIMEOUT_MILLIS);
    policy.batchParentPolicyWriteDefault.setTimeout(TIMEOUT_MILLIS);
    policy.batchPolicyDefault.setTimeout(TIMEOUT_MILLIS);
    // During migrations, the master of a partition may not have all of its records yet.
    policy.batchPolicyDefault.readModeAP = ReadModeAP.ALL;
    return new AerospikeClient(
        policy, seeds.get().stream().map(ip -> new Host(ip, SERVICE_PORT)).toArray(Host[]::new));
  }

  /** Writes large records until the cluster rejects one because it is full. */
  void fill() {
    Bin padding = new Bin("padding", new byte[100_000]);
    try (AerospikeClient filler = connect()) {
      for (int id = -1; ; id--) {
        try {
          filler.put(null, key(id), new Bin(BIN, id), padding);
          acknowledged.add(id);
          // Leaves the server time to notice its limit before it runs out of blocks.
          LockSupport.parkNanos(FILL_INTERVAL.toNanos());
        } catch (AerospikeException failed) {
          if (failed.getResultCode() == ResultCode.SERVER_MEM_ERROR) {
            return;
          }
          await("a connection to Aerospike").until(filler::isConnected);
        }
      }
    }
  }

  /** Waits until the cluster acknowledges another write. */
  void awaitWrite() {
    int before = acknowledged.size();
    await("an acknowledged write").until(() -> acknowledged.size() > before);
  }

  /** Returns how many acknowledged records a new client cannot find with their value. */
  long lost() {
    List<Integer> expected = List.copyOf(acknowledged);
    long lost =
        await("a read of all records")
            .ignoreExceptionsInstanceOf(AerospikeException.class)
            .until(() -> missing(expected), _ -> true);
    System.out.printf("%d of %d acknowledged records are lost.%n", lost, expected.size());
    return lost;
  }

  private long missing(List<Integer> expected) {
    try (AerospikeClient reader = connect()) {
      return batches(expected).stream().mapToLong(ids -> missing(reader, ids)).sum();
    }
  }

  private static long missing(AerospikeClient reader, List<Integer> ids) {
    Record[] found = reader.get(null, ids.stream().map(Records::key).toArray(Key[]::new));
    return IntStream.range(0, found.length)
        .filter(i -> found[i] == null || found[i].getInt(BIN) != ids.get(i))
        .count();
  }

  private void load(List<Integer> ids) {
    await("a batch of writes")
        .ignoreExceptionsInstanceOf(AerospikeException.class)
        .until(() -> client.operate(null, ids.stream().map(Records::put).toList()));
    acknowledged.addAll(ids);
  }

  private void write() {
    int id = next++;
    try {
      client.put(null, key(id), new Bin(BIN, id));
      acknowledged.add(id);
    } catch (AerospikeException unacknowledged) {
      // A write may fail while a node leaves. Only an acknowledged write must survive.
      reconnect();
    }
  }

  /** Client 8.0 keeps the old IP of a restarted node unless it noticed that the node had left. */
  private void reconnect() {
    try {
      AerospikeClient failed = client;
      client = newClient(seeds);
      failed.close();
    } catch (AerospikeException | KubernetesClientException unavailable) {
      // The next failed write tries again.
    }
  }

  private static BatchRecord put(int id) {
    return new BatchWrite(key(id), Operation.array(Operation.put(new Bin(BIN, id))));
  }

  private static Key key(int id) {
    return new Key("test", "e2e", id);
  }

  private static List<List<Integer>> batches(List<Integer> ids) {
    return ids.stream().gather(Gatherers.windowFixed(BATCH)).toList();
  }

  @Override
  public void close() {
    writer.close();
    client.close();
  }
}
