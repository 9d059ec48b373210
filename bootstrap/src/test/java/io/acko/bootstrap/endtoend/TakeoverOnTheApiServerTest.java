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

/**
 * A cluster that the peer made is taken over while clients write: nothing is restarted or deleted.
 */
@WithControlPlane
class TakeoverOnTheApiServerTest {
  private static final int BEFORE = 15_000;
  private static final int AFTER = 20_000;
  private static final Duration PATIENCE = Duration.ofMinutes(4);

  static Stream<PeersCluster> shapes() {
    return Stream.of(
        PeersCluster.of("plain", 3),
        PeersCluster.racked("racked", 2, 1, Trait.POD_SERVICES),
        PeersCluster.of("claimed", 3, Trait.CLAIM));
  }

  @ParameterizedTest
  @MethodSource("shapes")
  @Tag("B117")
  void restartsAndDeletesNothingAndTheNextChangeTakesOnePodAfterTheOther(
      PeersCluster peers, ControlPlane controlPlane) throws InterruptedException {
    try (Rig rig = Rig.measured(controlPlane, PodHooks.none())) {
      rig.stopOperator();
      peers.make(rig, BEFORE);
      awaitRest(rig, peers);
      SortedMap<String, String> before = Identities.of(rig, rig.namespace.name());
      try (PodWatch pods = new PodWatch(rig);
          WriteStream writes = new WriteStream(rig)) {
        pods.restart();
        AuditLog.Mark begin = controlPlane.auditLog().mark();

        rig.startOperator();
        await("the takeover").atMost(PATIENCE).until(() -> isTakenOver(rig, peers));
        IdleMinutes.costNoWrite(rig);

        assertThat(Identities.of(rig, rig.namespace.name())).containsAllEntriesOf(before);
        assertThat(pods.madeAnew()).isEqualTo(each(peers, 0));
        assertThat(rig.writes(begin)).filteredOn(TakeoverOnTheApiServerTest::removes).isEmpty();
        assertThat(rig.condition(peers.name(), "Ready")).startsWith("True");

        long written = writes.acknowledged();
        rig.applyText(peers.spec(AFTER));
        await("the change").atMost(PATIENCE).until(() -> rig.isSettled(peers.name()));

        assertThat(pods.madeAnew()).isEqualTo(each(peers, 1));
        assertThat(pods.mostLeaving()).isEqualTo(1);
        assertThat(writes.acknowledged()).isGreaterThan(written);
        writes.assertNothingLost();
      }
    }
  }

  /** Until its servers are one cluster with nothing to move. */
  private static void awaitRest(Rig rig, PeersCluster peers) throws InterruptedException {
    try (RestWatch rest = new RestWatch(rig, peers.size())) {
      rest.awaitAfter(Instant.MIN);
    }
  }

  private static boolean removes(AuditEntry entry) {
    return entry.takesAPod() || entry.verb().startsWith("delete");
  }

  private static SortedMap<String, Integer> each(PeersCluster peers, int times) {
    SortedMap<String, Integer> each = new TreeMap<>();
    peers.pods().forEach(pod -> each.put(pod, times));
    return each;
  }

  /** This operator has judged it: the breaker's state is its own field. */
  private static boolean isTakenOver(Rig rig, PeersCluster peers) {
    return rig.isSettled(peers.name())
        && !rig.condition(peers.name(), "CircuitBreakerOpen").isEmpty();
  }
}
