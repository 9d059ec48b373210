package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites;
import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.AuditResult;
import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.data.DataPath.Read;
import io.acko.adapters.simulation.aerospike.data.DataPath.Write;
import io.acko.adapters.testkit.aerospike.AerospikeNodeHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A client that writes continuously to any available Aerospike node and tracks acknowledged writes.
 */
final class WriteStream implements AutoCloseable {
  private static final String NAMESPACE = "test";
  private static final int KEYS = 2_000;
  private static final int REWRITTEN = 100;
  private static final long PAUSE_MILLIS = 5;

  private final OperatorFixture rig;
  private final AcknowledgedWrites writeLog = new AcknowledgedWrites();
  private final Thread writer;
  private long number;
  private long acknowledged;

  /** Writes enough keys to cover every partition, then keeps writing in the background. */
  WriteStream(OperatorFixture rig) {
    this.rig = rig;
    while (number < KEYS) {
      write();
    }
    assertThat(acknowledged()).describedAs("keys written to the stable cluster").isEqualTo(KEYS);
    writer = Thread.ofVirtual().name("writes").start(this::run);
  }

  private void run() {
    try {
      while (!Thread.currentThread().isInterrupted()) {
        write();
        Thread.sleep(PAUSE_MILLIS);
      }
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void write() {
    String key = key();
    String value = "value-" + number;
    long now = rig.machines.model().with(mesh -> mesh.time().now());
    Write outcome =
        anywhere(path -> path.write(key, value, now))
            .orElseGet(() -> new Write.Rejected(Write.UNAVAILABLE));
    acknowledged += outcome instanceof Write.Acked ? 1 : 0;
    number++;
    writeLog.wrote(key, value, outcome);
  }

  /** Every second key is new, because overwriting a lost record would hide the loss. */
  private String key() {
    return number < KEYS || number % 2 == 0 ? "once-" + number : "again-" + number % REWRITTEN;
  }

  private Read read(String key) {
    return anywhere(path -> path.read(key)).orElseGet(() -> new Read.Unavailable("no server"));
  }

  /** Tries the Aerospike nodes in turn until one accepts the request. */
  private <T> Optional<T> anywhere(Function<DataPath, T> use) {
    List<AerospikeNodeHandle> servers =
        new ArrayList<>(rig.machines.kubelet().memberships(rig.namespace.name()).values());
    for (int i = 0; i < servers.size(); i++) {
      Optional<T> done = servers.get((int) ((number + i) % servers.size())).through(NAMESPACE, use);
      if (done.isPresent()) {
        return done;
      }
    }
    return Optional.empty();
  }

  /** Returns the number of acknowledged writes. */
  synchronized long acknowledged() {
    return acknowledged;
  }

  /** Asserts that every key has its last acknowledged value or a later in-doubt one. */
  synchronized void assertNothingLost() {
    await("an answer for every key")
        .atMost(OperatorFixture.TIMEOUT)
        .until(
            () ->
                writeLog.audit(this::read).stream()
                    .noneMatch(AuditResult.Unknown.class::isInstance));
    assertThat(writeLog.audit(this::read))
        .hasSizeGreaterThanOrEqualTo(KEYS)
        .filteredOn(result -> !(result instanceof AuditResult.Kept))
        .describedAs("acknowledged and lost")
        .isEmpty();
  }

  @Override
  public void close() throws InterruptedException {
    writer.interrupt();
    writer.join();
  }
}
