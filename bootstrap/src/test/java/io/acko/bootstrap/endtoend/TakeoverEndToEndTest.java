package io.acko.bootstrap.endtoend;

import static io.acko.bootstrap.endtoend.OperatorFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.AuditEntry;
import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.adapters.testkit.kubelet.PodHooks;
import io.acko.bootstrap.endtoend.AckoCluster.Feature;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Takes over an ACKO cluster under client load. */
@WithControlPlane
class TakeoverEndToEndTest {
  private static final int BEFORE = 15_000;
  private static final int AFTER = 20_000;

  static Stream<AckoCluster> shapes() {
    return Stream.of(
        AckoCluster.racked("racked", 2, 1, Feature.POD_SERVICES),
        AckoCluster.of("claimed", 3, Feature.PVC));
  }

  @ParameterizedTest
  @MethodSource("shapes")
  @Tag("B117")
  void takeoverDisruptsNothingAndNextChangeRollsSafely(AckoCluster acko, ControlPlane controlPlane)
      throws InterruptedException {
    try (OperatorFixture rig =
        OperatorFixture.withAcceleratedTiming(controlPlane, PodHooks.none())) {
      rig.stopOperator();
      acko.create(rig, BEFORE);
      awaitStable(rig, acko);
      SortedMap<String, String> before = ObjectUids.of(rig, rig.namespace.name());
      try (PodWatch pods = new PodWatch(rig);
          WriteStream writes = new WriteStream(rig)) {
        pods.reset();
        AuditLog.Mark begin = controlPlane.auditLog().mark();

        rig.startOperator();
        await("the takeover").atMost(TIMEOUT).until(() -> isTakenOver(rig, acko));
        acko.awaitConflictsByTime(rig);
        IdleAssertions.assertNoWrites(rig);

        assertThat(ObjectUids.of(rig, rig.namespace.name())).containsAllEntriesOf(before);
        assertThat(pods.recreations()).isEqualTo(each(acko, 0));
        assertThat(rig.writes(begin)).filteredOn(AuditEntry::isRemoval).isEmpty();
        assertThat(rig.condition(acko.name(), "Ready")).startsWith("True");

        long written = writes.acknowledged();
        rig.applyText(acko.spec(AFTER));
        await("the change").atMost(TIMEOUT).until(() -> rig.isConverged(acko.name()));

        assertThat(pods.recreations()).isEqualTo(each(acko, 1));
        assertThat(pods.maxTerminating()).isEqualTo(1);
        assertThat(writes.acknowledged()).isGreaterThan(written);
        writes.assertNothingLost();
      }
    }
  }

  /** Waits until the Aerospike cluster is stable. */
  private static void awaitStable(OperatorFixture rig, AckoCluster acko)
      throws InterruptedException {
    try (StabilityRecorder rest = new StabilityRecorder(rig, acko.size())) {
      rest.awaitAfter(Instant.MIN);
    }
  }

  private static SortedMap<String, Integer> each(AckoCluster acko, int times) {
    SortedMap<String, Integer> each = new TreeMap<>();
    acko.pods().forEach(pod -> each.put(pod, times));
    return each;
  }

  /** Only this operator writes the circuit breaker status. */
  private static boolean isTakenOver(OperatorFixture rig, AckoCluster acko) {
    return rig.isConverged(acko.name())
        && !rig.condition(acko.name(), "CircuitBreakerOpen").isEmpty();
  }
}
