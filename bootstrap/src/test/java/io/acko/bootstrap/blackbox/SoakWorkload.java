package io.acko.bootstrap.blackbox;

import static io.acko.bootstrap.blackbox.Waits.await;

import com.aerospike.client.AerospikeClient;
import com.aerospike.client.AerospikeException;
import com.aerospike.client.BatchRecord;
import com.aerospike.client.BatchWrite;
import com.aerospike.client.Bin;
import com.aerospike.client.Key;
import com.aerospike.client.Operation;
import com.aerospike.client.Record;
import com.aerospike.client.policy.WritePolicy;
import io.acko.adapters.simulation.aerospike.data.DataPath.Read;
import io.acko.adapters.simulation.aerospike.data.DataPath.Write;
import io.acko.bootstrap.blackbox.SoakTotals.Counter;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** An application that creates, updates, deletes and rewrites records. It never retries. */
final class SoakWorkload implements AutoCloseable {
  private static final String BIN = "value";
  private static final int BATCH = 1_000;
  private static final int WRITERS = 4;
  private static final int INTERVAL_MILLIS = 80;
  private static final int TIMEOUT_MILLIS = 1_000;
  private static final int OPERATIONS_WHILE_STABLE = 500;

  /** No record expires during a soak, so a missing one was lost or evicted. */
  private static final int TTL_SECONDS = 30 * 24 * 60 * 60;

  private final Supplier<List<String>> seeds;
  private final SoakHistory history;
  private final SoakStalls stalls;
  private final SoakTotals totals;
  private final Random random;
  private final AtomicLong values = new AtomicLong();
  private final AtomicLong acknowledged = new AtomicLong();
  private final AtomicBoolean failed = new AtomicBoolean();
  private volatile AerospikeClient client;

  SoakWorkload(
      Supplier<List<String>> seeds,
      SoakHistory history,
      SoakStalls stalls,
      SoakTotals totals,
      long seed) {
    this.seeds = seeds;
    this.history = history;
    this.stalls = stalls;
    this.totals = totals;
    random = new Random(seed);
    client = Records.connect(seeds);
  }

  /** Writes each record twice, so that it has a higher generation than a rewritten one. */
  void load() {
    for (List<String> keys : batches(Stream.generate(history::newKey).limit(Records.LOADED))) {
      load(keys, "created");
      load(keys, "loaded");
    }
  }

  private void load(List<String> keys, String value) {
    Operation[] put = Operation.array(Operation.put(new Bin(BIN, value)));
    List<BatchRecord> batch =
        keys.stream().<BatchRecord>map(name -> new BatchWrite(key(name), put)).toList();
    await("a batch of writes")
        .ignoreExceptionsInstanceOf(AerospikeException.class)
        .until(() -> client.operate(null, batch));
    keys.forEach(name -> history.wrote(name, value, new Write.Acked(0)));
  }

  /** Works on the stable cluster first, and then for as long as the change runs. */
  void runAround(Runnable change) {
    history.startRound(random);
    for (int i = 0; i < OPERATIONS_WHILE_STABLE; i++) {
      reconnectAfterFailure();
      operate(false);
    }
    List<Future<?>> tasks = new ArrayList<>();
    try (ScheduledExecutorService threads = Executors.newScheduledThreadPool(WRITERS + 1)) {
      tasks.add(
          threads.scheduleWithFixedDelay(this::reconnectAfterFailure, 2, 2, TimeUnit.SECONDS));
      for (int i = 0; i < WRITERS; i++) {
        tasks.add(
            threads.scheduleWithFixedDelay(
                () -> operate(true), 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS));
      }
      change.run();
    }
    for (Future<?> task : tasks) {
      if (task.state() == Future.State.FAILED) {
        throw new IllegalStateException("The client stopped", task.exceptionNow());
      }
    }
  }

  long acknowledged() {
    return acknowledged.get();
  }

  /** Reads every key with a new client. */
  Map<String, Read> readAll() {
    Map<String, Read> reads = new HashMap<>();
    try (AerospikeClient reader = Records.connect(seeds)) {
      for (List<String> keys : batches(history.keys().stream())) {
        Record[] found = reader.get(null, keys.stream().map(SoakWorkload::key).toArray(Key[]::new));
        for (int i = 0; i < found.length; i++) {
          reads.put(
              keys.get(i),
              found[i] == null
                  ? new Read.NotFound()
                  : new Read.Found(found[i].getString(BIN), found[i].generation));
        }
      }
    }
    return reads;
  }

  private void operate(boolean duringChange) {
    switch (random.nextInt(4)) {
      case 0 -> write(history.newKey(), "created");
      case 1 -> write(history.unusedKey(), "updated");
      case 2 -> delete(history.unusedKey(), duringChange);
      default -> {
        String name = history.unusedKey();
        // A delete in doubt could still be applied after the write.
        if (delete(name, duringChange) instanceof Write.Acked) {
          write(name, "rewritten");
        }
      }
    }
  }

  /** Each value is unique, and tells the reader of a violation how and when it was written. */
  private void write(String name, String how) {
    String value =
        "%s at %d s #%d".formatted(how, totals.elapsedSeconds(), values.incrementAndGet());
    WritePolicy policy = policy();
    policy.expiration = random.nextInt(4) == 0 ? TTL_SECONDS : 0;
    try {
      client.put(policy, key(name), new Bin(BIN, value));
      history.wrote(name, value, countAcknowledged());
    } catch (AerospikeException failure) {
      history.wrote(name, value, countInDoubt(failure));
    }
  }

  private Write delete(String name, boolean duringChange) {
    Write outcome;
    try {
      boolean existed = client.delete(policy(), key(name));
      outcome = existed ? countAcknowledged() : new Write.Rejected(Write.NOT_FOUND);
    } catch (AerospikeException failure) {
      outcome = countInDoubt(failure);
    }
    history.deleted(name, outcome, duringChange);
    return outcome;
  }

  /** The history does not use the generation. */
  private Write countAcknowledged() {
    acknowledged.incrementAndGet();
    totals.add(Counter.ACKNOWLEDGED_OPERATIONS, 1);
    return new Write.Acked(0);
  }

  private Write countInDoubt(AerospikeException failure) {
    failed.set(true);
    stalls.writeFailed(Instant.now());
    totals.add(Counter.OPERATIONS_IN_DOUBT, 1);
    return new Write.InDoubt(failure.toString());
  }

  /** Client 8.0 keeps the old IP of a restarted node unless it noticed that the node had left. */
  private void reconnectAfterFailure() {
    if (failed.getAndSet(false)) {
      try {
        AerospikeClient previous = client;
        client = Records.newClient(seeds);
        previous.close();
      } catch (AerospikeException | KubernetesClientException unavailable) {
        // The next failed operation causes another attempt.
      }
    }
  }

  private static WritePolicy policy() {
    WritePolicy policy = new WritePolicy();
    policy.setTimeout(TIMEOUT_MILLIS);
    return policy;
  }

  private static Key key(String name) {
    return new Key("test", "soak", name);
  }

  private static List<List<String>> batches(Stream<String> keys) {
    return keys.gather(Gatherers.windowFixed(BATCH)).toList();
  }

  @Override
  public void close() {
    client.close();
  }
}
