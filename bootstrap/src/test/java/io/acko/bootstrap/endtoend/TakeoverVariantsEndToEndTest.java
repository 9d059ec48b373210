package io.acko.bootstrap.endtoend;

import static io.acko.bootstrap.endtoend.OperatorFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.AuditEntry;
import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.bootstrap.endtoend.AckoCluster.Feature;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Takes over ACKO clusters of many different configurations at once. */
@WithControlPlane
class TakeoverVariantsEndToEndTest {
  private static final int BEFORE = 15_000;
  private static final int AFTER = 20_000;

  private static final AckoCluster RACKED = AckoCluster.racked("racked", 2, 1, Feature.EXPORTER);
  private static final AckoCluster KEPT = AckoCluster.of("kept", 2, Feature.RETAINED_PVC);
  private static final AckoCluster TEMPLATED = AckoCluster.of("templated", 2, Feature.TEMPLATE);
  private static final AckoCluster SINGLE = AckoCluster.of("single", 1, Feature.POD_SERVICES);
  private static final AckoCluster PAUSED = AckoCluster.of("halted", 2, Feature.PAUSED);

  /** A cluster in the middle of a rolling restart: one pod is updated and two are not. */
  private static final AckoCluster MIDWAY = AckoCluster.of("midway", 3);

  private static final List<AckoCluster> QUIET = List.of(RACKED, KEPT, TEMPLATED, SINGLE);
  private static final List<AckoCluster> ALL =
      List.of(RACKED, KEPT, TEMPLATED, SINGLE, PAUSED, MIDWAY);

  @Test
  @Tag("B117")
  @Tag("F100")
  void takeoverOnlyFinishesRestartsThatAckoStarted(ControlPlane controlPlane)
      throws InterruptedException {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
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

  private static void leave(OperatorFixture rig) {
    String space = rig.namespace.name();
    ALL.forEach(one -> one.create(rig, space, BEFORE));
    ALL.forEach(one -> one.finish(rig, space));
    MIDWAY.startRollingRestart(rig, space, AFTER);
  }

  private static void isTakenOver(OperatorFixture rig) throws InterruptedException {
    String space = rig.namespace.name();
    List<String> toFollow = MIDWAY.pods().subList(0, 2);
    SortedMap<String, String> before = ObjectUids.of(rig, space);
    SortedMap<String, String> halted = objectsOf(before, PAUSED);
    toFollow.forEach(pod -> before.remove("Pod/" + pod));
    try (PodWatch pods = new PodWatch(rig)) {
      pods.reset();
      AuditLog.Mark begin = rig.controlPlane.auditLog().mark();
      rig.startOperator();
      for (AckoCluster one : QUIET) {
        await("the takeover of " + one.name()).atMost(TIMEOUT).until(() -> isValidated(rig, one));
      }
      await("completion of the rolling restart")
          .atMost(TIMEOUT)
          .until(() -> isValidated(rig, MIDWAY));
      await("the pause")
          .atMost(TIMEOUT)
          .until(() -> rig.condition(PAUSED.name(), "ReconciliationPaused").startsWith("True"));
      QUIET.forEach(one -> one.awaitConflictsByTime(rig));
      MIDWAY.awaitConflictsByTime(rig);
      IdleAssertions.assertNoWrites(rig);

      assertThat(ObjectUids.of(rig, space)).containsAllEntriesOf(before);
      assertThat(objectsOf(ObjectUids.of(rig, space), PAUSED)).isEqualTo(halted);
      assertThat(rig.status(PAUSED.name(), "phase")).isEqualTo("Paused");
      assertThat(pods.recreations()).isEqualTo(recreated(toFollow));
      assertThat(pods.maxTerminating()).isEqualTo(1);
      assertThat(rig.writes(begin))
          .filteredOn(AuditEntry::isRemoval)
          .extracting(AuditEntry::name)
          .containsExactlyInAnyOrderElementsOf(toFollow);
      for (AckoCluster one : QUIET) {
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

  private static void isChangedAndResumed(OperatorFixture rig) throws InterruptedException {
    try (PodWatch pods = new PodWatch(rig)) {
      pods.reset();
      rig.applyText(TEMPLATED.spec(AFTER));
      rig.applyText(
          AckoCluster.of(PAUSED.name(), PAUSED.size()).spec(BEFORE) + "  paused: false\n");
      await("the change").atMost(TIMEOUT).until(() -> isValidated(rig, TEMPLATED));
      await("the resumed cluster").atMost(TIMEOUT).until(() -> isValidated(rig, PAUSED));
      IdleAssertions.assertNoWrites(rig);

      assertThat(pods.recreations()).isEqualTo(recreated(TEMPLATED.pods()));
      assertThat(pods.maxTerminating()).isEqualTo(1);
      assertThat(rig.condition(PAUSED.name(), "Ready")).startsWith("True");
    }
  }

  private static boolean isValidated(OperatorFixture rig, AckoCluster peers) {
    return rig.isConverged(peers.name())
        && !rig.condition(peers.name(), "CircuitBreakerOpen").isEmpty();
  }

  private static SortedMap<String, Integer> recreated(List<String> restarted) {
    SortedMap<String, Integer> recreated = new TreeMap<>();
    ALL.stream().flatMap(one -> one.pods().stream()).forEach(pod -> recreated.put(pod, 0));
    restarted.forEach(pod -> recreated.put(pod, 1));
    return recreated;
  }

  private static SortedMap<String, String> objectsOf(
      SortedMap<String, String> all, AckoCluster peers) {
    SortedMap<String, String> own = new TreeMap<>(all);
    own.keySet().removeIf(name -> !name.contains("/" + peers.name()));
    return own;
  }
}
