package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.AuditEntry;
import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.adapters.testkit.kubelet.PodHooks;
import io.acko.bootstrap.endtoend.PeersCluster.Trait;
import java.time.Duration;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Takes over an ACKO cluster under client load. */
@WithControlPlane
class TakeoverOnTheApiServerTest {
  private static final int BEFORE = 15_000;
  private static final int AFTER = 20_000;
  private static final Duration PATIENCE = Duration.ofMinutes(4);

  static Stream<PeersCluster> shapes() {
    return Stream.of(
        PeersCluster.of("plain", 3),
        PeersCluster.racked("racked", 2, 1, Trait.POD_SERVICES),
        PeersCluster.of("claimed", 3, Trait.PVC));
  }

  @ParameterizedTest
  @MethodSource("shapes")
  @Tag("B117")
  void takeoverDisruptsNothingAndNextChangeRollsSafely(PeersCluster acko, ControlPlane controlPlane)
      throws InterruptedException {
    try (Rig rig = Rig.measured(controlPlane, PodHooks.none())) {
      rig.stopOperator();
      acko.make(rig, BEFORE);
      awaitStable(rig, acko);
      SortedMap<String, String> before = Identities.of(rig, rig.namespace.name());
      try (PodWatch pods = new PodWatch(rig);
          WriteStream writes = new WriteStream(rig)) {
        pods.restart();
        AuditLog.Mark begin = controlPlane.auditLog().mark();

        rig.startOperator();
        await("the takeover").atMost(PATIENCE).until(() -> isTakenOver(rig, acko));
        IdleMinutes.costNoWrite(rig);

        assertThat(Identities.of(rig, rig.namespace.name())).containsAllEntriesOf(before);
        assertThat(pods.madeAnew()).isEqualTo(each(acko, 0));
        assertThat(rig.writes(begin)).filteredOn(TakeoverOnTheApiServerTest::removes).isEmpty();
        assertThat(rig.condition(acko.name(), "Ready")).startsWith("True");

        long written = writes.acknowledged();
        rig.applyText(acko.spec(AFTER));
        await("the change").atMost(PATIENCE).until(() -> rig.isSettled(acko.name()));

        assertThat(pods.madeAnew()).isEqualTo(each(acko, 1));
        assertThat(pods.mostLeaving()).isEqualTo(1);
        assertThat(writes.acknowledged()).isGreaterThan(written);
        writes.assertNothingLost();
      }
    }
  }

  /** Waits until the Aerospike cluster is stable. */
  private static void awaitStable(Rig rig, PeersCluster acko) throws InterruptedException {
    try (RestWatch rest = new RestWatch(rig, acko.size())) {
      rest.awaitAfter(Instant.MIN);
    }
  }

  private static boolean removes(AuditEntry entry) {
    return entry.takesAPod() || entry.verb().startsWith("delete");
  }

  private static SortedMap<String, Integer> each(PeersCluster acko, int times) {
    SortedMap<String, Integer> each = new TreeMap<>();
    acko.pods().forEach(pod -> each.put(pod, times));
    return each;
  }

  /** Only this operator writes the circuit breaker status. */
  private static boolean isTakenOver(Rig rig, PeersCluster acko) {
    return rig.isSettled(acko.name())
        && !rig.condition(acko.name(), "CircuitBreakerOpen").isEmpty();
  }
}
