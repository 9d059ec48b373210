package io.acko.bootstrap.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.aerospike.client.AerospikeClient;
import com.aerospike.client.AerospikeException;
import com.aerospike.client.Bin;
import com.aerospike.client.Key;
import com.aerospike.client.Operation;
import com.aerospike.client.ResultCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.PrimitiveIterator;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An application that reads, overwrites and deletes loaded records during one change. */
final class TimedTraffic {
  static final int RECORD_BYTES = 200;

  private static final Duration PAUSE = Duration.ofMillis(2);
  private static final int BATCH = 2_000;
  private static final Bin VALUE = new Bin("value", new byte[RECORD_BYTES]);

  private final AerospikeClient client;
  private final int kept;
  private final PrimitiveIterator.OfInt toDelete;
  private final List<Long> latencyNanos = new ArrayList<>();
  private final List<Integer> deleted = new ArrayList<>();
  private final SortedMap<String, Integer> errors = new TreeMap<>();
  private final Thread thread;
  private volatile boolean isRunning = true;

  /**
   * Starts the requests.
   *
   * @param kept the records with lower numbers are read and overwritten, and never deleted
   */
  TimedTraffic(AerospikeClient client, int kept, PrimitiveIterator.OfInt toDelete) {
    this.client = client;
    this.kept = kept;
    this.toDelete = toDelete;
    thread = Thread.ofPlatform().start(this::run);
  }

  static void load(AerospikeClient client, int count) {
    Operation[] write = {Operation.put(VALUE)};
    batches(IntStream.range(0, count).boxed())
        .forEach(keys -> assertThat(client.operate(null, null, keys, write).status).isTrue());
  }

  /** Returns how many of these records exist. */
  static long existing(AerospikeClient client, Stream<Integer> numbers) {
    return batches(numbers)
        .map(keys -> client.exists(null, keys))
        .mapToLong(found -> IntStream.range(0, found.length).filter(i -> found[i]).count())
        .sum();
  }

  private static Stream<Key[]> batches(Stream<Integer> numbers) {
    return numbers
        .map(TimedTraffic::key)
        .gather(Gatherers.windowFixed(BATCH))
        .map(keys -> keys.toArray(Key[]::new));
  }

  private static Key key(int number) {
    return new Key("test", "bench", number);
  }

  private void run() {
    SplittableRandom random = new SplittableRandom(1);
    for (int turn = 0; isRunning; turn++) {
      long start = System.nanoTime();
      try {
        request(turn % 3, key(random.nextInt(kept)));
        latencyNanos.add(System.nanoTime() - start);
      } catch (AerospikeException failure) {
        errors.merge(ResultCode.getResultString(failure.getResultCode()), 1, Integer::sum);
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private void request(int kind, Key key) {
    if (kind == 0) {
      client.get(null, key);
    } else if (kind == 1 || !toDelete.hasNext()) {
      client.put(null, key, VALUE);
    } else {
      int number = toDelete.nextInt();
      if (client.delete(null, key(number))) {
        deleted.add(number);
      }
    }
  }

  /** Ends the requests, and describes them. */
  String stop() throws InterruptedException {
    isRunning = false;
    thread.join();
    List<Long> sorted = latencyNanos.stream().sorted().toList();
    return String.format(
        Locale.ROOT,
        "p99 %.1f ms of %d requests, errors %s, %d of %d deletes undone",
        sorted.get(sorted.size() * 99 / 100) / 1e6,
        sorted.size(),
        errors,
        existing(client, deleted.stream()),
        deleted.size());
  }
}
