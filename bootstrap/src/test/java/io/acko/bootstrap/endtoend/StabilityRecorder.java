package io.acko.bootstrap.endtoend;

import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.aerospike.AerospikeNodeHandle;
import io.acko.adapters.testkit.aerospike.ConnectionCounters;
import io.acko.adapters.testkit.aerospike.ModelInfoResponder;
import io.acko.domain.spec.ObjectNames;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Records when the simulated Aerospike cluster becomes stable, by inspecting it directly. */
final class StabilityRecorder implements AutoCloseable {
  private static final long PAUSE_MILLIS = 100;

  private final OperatorFixture rig;
  private final int size;
  private final List<Instant> begins = new ArrayList<>();
  private final Thread watcher;
  private Optional<String> key = Optional.empty();

  StabilityRecorder(OperatorFixture rig, int size) {
    this.rig = rig;
    this.size = size;
    watcher = Thread.ofVirtual().name("rest").start(this::run);
  }

  private void run() {
    try {
      while (!Thread.currentThread().isInterrupted()) {
        sample();
        Thread.sleep(PAUSE_MILLIS);
      }
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  private void sample() {
    Optional<String> now = stableKey();
    synchronized (begins) {
      if (now.isPresent() && !now.equals(key)) {
        begins.add(Instant.now());
      }
      key = now;
    }
  }

  /** Returns the cluster key if all expected nodes are ready and stable. */
  private Optional<String> stableKey() {
    List<Pod> pods =
        rig.client
            .pods()
            .inNamespace(rig.namespace.name())
            .withLabel(ObjectNames.INSTANCE_LABEL)
            .list()
            .getItems();
    SortedMap<String, AerospikeNodeHandle> servers =
        rig.machines.kubelet().memberships(rig.namespace.name());
    List<String> keys =
        servers.values().stream()
            .map(server -> new ModelInfoResponder(server, new ConnectionCounters()))
            .map(
                server -> server.answer("cluster-stable:size=" + size + ";ignore-migrations=false"))
            .distinct()
            .collect(Collectors.toList());
    boolean resting =
        pods.stream().filter(PodWatch::isReady).count() == size
            && servers.size() == size
            && keys.size() == 1
            && !keys.getFirst().startsWith("ERROR");
    return resting ? Optional.of(keys.getFirst()) : Optional.empty();
  }

  /** Waits until the cluster is observed stable after the given time. */
  void awaitAfter(Instant moment) {
    await("stability of " + size + " Aerospike nodes")
        .atMost(OperatorFixture.TIMEOUT)
        .until(() -> before(Instant.now()).filter(moment::isBefore).isPresent());
  }

  /** Returns the last time that the cluster became stable before the given time. */
  Optional<Instant> before(Instant moment) {
    synchronized (begins) {
      return begins.stream().filter(begin -> begin.isBefore(moment)).reduce((_, last) -> last);
    }
  }

  @Override
  public void close() throws InterruptedException {
    watcher.interrupt();
    watcher.join();
  }
}
