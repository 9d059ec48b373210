package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.AuditEntry;
import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.adapters.testkit.kubelet.PodHooks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** An interrupted rolling restart continues where it stopped and restarts no pod twice. */
@WithControlPlane
class InterruptedRollingRestartTest {
  private static final String NAME = ClusterUnderLoad.NAME;
  private static final Map<String, Integer> ONCE_EACH =
      Map.of("memory-3-0-0", 1, "memory-3-0-1", 1, "memory-3-0-2", 1);

  /** Longer than leader election plus the status debounce. */
  private static final Duration QUIET = Duration.ofSeconds(40);

  private static final int MOST_WRITES = 60;

  /** Starts dozens of JVMs. The simulator's crash tests cover every write. */
  private static final boolean EVERY_WRITE = Boolean.getBoolean("kill.everyWrite");

  @Test
  void successorContinuesAfterOperatorIsKilled(ControlPlane controlPlane)
      throws InterruptedException {
    try (OperatorFixture rig =
            OperatorFixture.withAcceleratedTiming(controlPlane, PodHooks.none());
        ClusterUnderLoad cluster = ClusterUnderLoad.start(rig, ClusterUnderLoad.yaml())) {
      long written = cluster.writes.acknowledged();
      rig.stopOperator();

      cluster.change(rolled());
      if (EVERY_WRITE) {
        killAfterEveryWrite(rig, cluster);
      } else {
        killAfterTypicalWrites(rig, cluster);
      }

      assertThat(cluster.pods.recreations()).isEqualTo(ONCE_EACH);
      assertThat(cluster.pods.minAvailable()).isEqualTo(2);
      cluster.assertServedThroughout(written);
      rig.startOperator(); // it takes the cluster away at the end
    }
  }

  /**
   * Kills the operator after it evicts a pod, and its successor after it reports that. Both writes
   * still happen if a busy machine delays a kill.
   */
  private static void killAfterTypicalWrites(OperatorFixture rig, ClusterUnderLoad cluster)
      throws InterruptedException {
    killedAt(rig, AuditEntry::isPodRemoval);
    killedAt(rig, InterruptedRollingRestartTest::isStatus);
    try (OperatorProcess _ = OperatorProcess.start(rig)) {
      cluster.awaitConverged();
    }
  }

  /** Each process is killed after its first write, so that write must make progress. */
  private static void killAfterEveryWrite(OperatorFixture rig, ClusterUnderLoad cluster)
      throws InterruptedException {
    List<AuditEntry> last = new ArrayList<>();
    Optional<AuditEntry> first = firstWrite(rig, cluster);
    while (first.isPresent()) {
      last.add(first.get());
      assertThat(last).describedAs("writes without progress").hasSizeLessThan(MOST_WRITES);
      first = firstWrite(rig, cluster);
    }

    System.out.println(
        "killed at " + last.stream().map(InterruptedRollingRestartTest::text).toList());
    assertThat(last).filteredOn(AuditEntry::isPodRemoval).hasSize(3);
    assertThat(last).filteredOn(InterruptedRollingRestartTest::isStatus).hasSizeGreaterThan(3);
  }

  /** Returns the write after which the process was killed, or empty if none was needed. */
  private static Optional<AuditEntry> firstWrite(OperatorFixture rig, ClusterUnderLoad cluster)
      throws InterruptedException {
    AuditLog.Mark begin = rig.controlPlane.auditLog().mark();
    try (OperatorProcess operator = OperatorProcess.start(rig)) {
      long quiet = System.nanoTime() + QUIET.toNanos();
      await("a write, or an idle operator")
          .atMost(OperatorFixture.TIMEOUT)
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(50))
          .failFast("the operator exited on its own", () -> !operator.isAlive())
          .until(
              () ->
                  firstChange(rig, begin).isPresent()
                      || (System.nanoTime() > quiet && cluster.isConverged()));
    }
    return firstChange(rig, begin);
  }

  /**
   * Skips an Event that already exists. Events are sent before the status, so a successor sends
   * them again, and the API server rejects the duplicate without storing anything.
   */
  private static Optional<AuditEntry> firstChange(OperatorFixture rig, AuditLog.Mark since) {
    return rig.writes(since).stream()
        .filter(write -> !(write.resource().equals("events") && write.responseCode() == 409))
        .findFirst();
  }

  private static String text(AuditEntry write) {
    String what = write.subresource().isEmpty() ? write.resource() : write.subresource();
    return what + "/" + write.name() + " " + write.responseCode();
  }

  private static void killedAt(OperatorFixture rig, Predicate<AuditEntry> write)
      throws InterruptedException {
    AuditLog.Mark since = rig.controlPlane.auditLog().mark();
    try (OperatorProcess operator = OperatorProcess.start(rig)) {
      await("a write")
          .atMost(OperatorFixture.TIMEOUT)
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(50))
          .failFast("the operator exited on its own", () -> !operator.isAlive())
          .until(() -> rig.writes(since).stream().anyMatch(write));
    }
  }

  private static boolean isStatus(AuditEntry entry) {
    return entry.subresource().equals("status");
  }

  private static String rolled() {
    return ClusterUnderLoad.yaml("aerospike:ce-8.2.0.2", "aerospike:ce-8.2.0.3");
  }
}
