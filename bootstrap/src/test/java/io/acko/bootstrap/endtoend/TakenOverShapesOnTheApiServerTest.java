package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.AuditEntry;
import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.bootstrap.endtoend.PeersCluster.Trait;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Takes over ACKO clusters of many different configurations at once. */
@WithControlPlane
class TakenOverShapesOnTheApiServerTest {
  private static final int BEFORE = 15_000;
  private static final int AFTER = 20_000;
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private static final PeersCluster RACKED = PeersCluster.racked("racked", 2, 1, Trait.EXPORTER);
  private static final PeersCluster KEPT = PeersCluster.of("kept", 2, Trait.RETAINED_PVC);
  private static final PeersCluster TEMPLATED = PeersCluster.of("templated", 2, Trait.TEMPLATE);
  private static final PeersCluster SINGLE = PeersCluster.of("single", 1, Trait.POD_SERVICES);
  private static final PeersCluster PAUSED = PeersCluster.of("halted", 2, Trait.PAUSED);

  /** A cluster in the middle of a rolling restart: one pod is updated and two are not. */
  private static final PeersCluster MIDWAY = PeersCluster.of("midway", 3);

  private static final List<PeersCluster> QUIET = List.of(RACKED, KEPT, TEMPLATED, SINGLE);
  private static final List<PeersCluster> ALL =
      List.of(RACKED, KEPT, TEMPLATED, SINGLE, PAUSED, MIDWAY);

  @Test
  @Tag("B117")
  @Tag("F100")
  void takeoverOnlyFinishesRestartsThatAckoStarted(ControlPlane controlPlane)
      throws InterruptedException {
    try (Rig rig = new Rig(controlPlane)) {
      rig.stopOperator();
      try {
        leave(rig);
        isTakenOver(rig);
        isChangedAndResumed(rig);
      } finally {
        rig.client.resource(TEMPLATED.templateObject(rig)).delete();
      }
    }
  }

  private static void leave(Rig rig) {
    String space = rig.namespace.name();
    ALL.forEach(one -> one.make(rig, space, BEFORE));
    ALL.forEach(one -> one.finish(rig, space));
    MIDWAY.beginRoll(rig, space, AFTER);
  }

  private static void isTakenOver(Rig rig) throws InterruptedException {
    String space = rig.namespace.name();
    List<String> toFollow = MIDWAY.pods().subList(0, 2);
    SortedMap<String, String> before = Identities.of(rig, space);
    SortedMap<String, String> halted = objectsOf(before, PAUSED);
    toFollow.forEach(pod -> before.remove("Pod/" + pod));
    try (PodWatch pods = new PodWatch(rig)) {
      pods.restart();
      AuditLog.Mark begin = rig.controlPlane.auditLog().mark();
      rig.startOperator();
      for (PeersCluster one : QUIET) {
        await("the takeover of " + one.name()).atMost(PATIENCE).until(() -> isJudged(rig, one));
      }
      await("completion of the rolling restart")
          .atMost(PATIENCE)
          .until(() -> isJudged(rig, MIDWAY));
      await("the pause")
          .atMost(PATIENCE)
          .until(() -> rig.condition(PAUSED.name(), "ReconciliationPaused").startsWith("True"));
      IdleMinutes.costNoWrite(rig);

      assertThat(Identities.of(rig, space)).containsAllEntriesOf(before);
      assertThat(objectsOf(Identities.of(rig, space), PAUSED)).isEqualTo(halted);
      assertThat(rig.status(PAUSED.name(), "phase")).isEqualTo("Paused");
      assertThat(pods.madeAnew()).isEqualTo(anew(toFollow));
      assertThat(pods.mostLeaving()).isEqualTo(1);
      assertThat(rig.writes(begin))
          .filteredOn(entry -> entry.takesAPod() || entry.verb().startsWith("delete"))
          .extracting(AuditEntry::name)
          .containsExactlyInAnyOrderElementsOf(toFollow);
      for (PeersCluster one : QUIET) {
        assertThat(rig.condition(one.name(), "Ready")).as(one.name()).startsWith("True");
        assertThat(rig.condition(one.name(), "ConfigApplied")).as(one.name()).startsWith("True");
        assertThat(rig.condition(one.name(), "RevisionPending")).as(one.name()).startsWith("True");
        assertThat(rig.status(one.name(), "health"))
            .as(one.name())
            .isEqualTo(one.size() + "/" + one.size());
      }
      assertThat(rig.condition(MIDWAY.name(), "Ready")).startsWith("True");
    }
  }

  private static void isChangedAndResumed(Rig rig) throws InterruptedException {
    try (PodWatch pods = new PodWatch(rig)) {
      pods.restart();
      rig.applyText(TEMPLATED.spec(AFTER));
      rig.applyText(
          PeersCluster.of(PAUSED.name(), PAUSED.size()).spec(BEFORE) + "  paused: false\n");
      await("the change").atMost(PATIENCE).until(() -> isJudged(rig, TEMPLATED));
      await("the resumed cluster").atMost(PATIENCE).until(() -> isJudged(rig, PAUSED));
      IdleMinutes.costNoWrite(rig);

      assertThat(pods.madeAnew()).isEqualTo(anew(TEMPLATED.pods()));
      assertThat(pods.mostLeaving()).isEqualTo(1);
      assertThat(rig.condition(PAUSED.name(), "Ready")).startsWith("True");
    }
  }

  private static boolean isJudged(Rig rig, PeersCluster peers) {
    return rig.isSettled(peers.name())
        && !rig.condition(peers.name(), "CircuitBreakerOpen").isEmpty();
  }

  private static SortedMap<String, Integer> anew(List<String> restarted) {
    SortedMap<String, Integer> anew = new TreeMap<>();
    ALL.stream().flatMap(one -> one.pods().stream()).forEach(pod -> anew.put(pod, 0));
    restarted.forEach(pod -> anew.put(pod, 1));
    return anew;
  }

  private static SortedMap<String, String> objectsOf(
      SortedMap<String, String> all, PeersCluster peers) {
    SortedMap<String, String> own = new TreeMap<>(all);
    own.keySet().removeIf(name -> !name.contains("/" + peers.name()));
    return own;
  }
}
