package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.Pod;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.domain.Doc;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** While servers crash, a change that waits goes on waiting, and a cure reaches them. */
@SimulationTest
class ChangeInOutageTest {
  private static final String MEMORY_LIMIT =
      "spec.podSpec.aerospikeContainer.resources.limits.memory";
  private static final Duration WHILE = Duration.ofMinutes(2);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7);
  private List<String> original = List.of();

  @Test
  void anUnschedulableChangeKeepsWaitingWhenAllServersCrash() {
    start();
    cluster.set("spec.podSpec.nodeSelector.zone", NodeCapacity.EMPTY_ZONE).advance(WHILE);

    crash(3);

    assertWaits(Reason.CHANGE_UNSCHEDULABLE);
    cluster.set("spec.podSpec.nodeSelector", null).awaitReady();
    assertThat(cluster.records().lost()).isZero();
  }

  @Test
  @Tag("full")
  void anUnschedulableChangeKeepsWaitingWhenTheStatusIsLostInAnOutage() {
    start();
    cluster.set("spec.podSpec.nodeSelector.zone", NodeCapacity.EMPTY_ZONE).advance(WHILE);
    for (StoredObject pod : cluster.env().user().pods()) {
      cluster.env().kubernetes().crash(pod.key(), Duration.ofSeconds(40));
    }
    cluster.advance(Duration.ofSeconds(5));

    cluster.env().user().wipeStatus();
    cluster.advance(WHILE);

    assertWaits(Reason.CHANGE_UNSCHEDULABLE);
    cluster.set("spec.podSpec.nodeSelector", null).awaitReady();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  @Tag("full")
  void anUntestedImageKeepsWaitingForItsPreflight(int crashed) {
    start();
    leaveNoRoomForAPreflight();
    cluster.setImage("aerospike:ce-8.1.2.0").advance(WHILE);

    crash(crashed);

    assertWaits(Reason.PREFLIGHT_HAS_NO_ROOM);
  }

  @Test
  @Tag("full")
  void aCureTakesNoLimitAlongThatIsTooLowForTheRecords() {
    start();
    cluster.fill(0.2).set(MEMORY_LIMIT, "64Gi");
    cluster.set("spec.aerospikeConfig.namespaces[0].storage-engine.stop-writes-used-pct", 10);
    cluster.advance(WHILE);

    crash(3);

    assertWaits(Reason.INSUFFICIENT_CAPACITY);
  }

  @Test
  @Tag("full")
  void aCrashedPodStaysIfItsSuccessorWouldHaveNoMachine() {
    start();
    cluster
        .setImage("aerospike:ce-8.1.2.0")
        .await(
            () ->
                cluster.env().kubernetes().store().list(Kinds.STATEFUL_SET).stream()
                    .anyMatch(set -> set.spec().toString().contains("ce-8.1.2.0")));
    List<String> nodes = cluster.env().kubernetes().nodes();
    nodes.forEach(node -> cluster.env().kubernetes().cordon(node, true));

    crash(3);

    assertWaits(Reason.SUCCESSOR_CANNOT_START);
    nodes.forEach(node -> cluster.env().kubernetes().cordon(node, false));
    cluster.awaitReady();
  }

  /** A server needs two minutes to load its records. */
  @ParameterizedTest
  @ValueSource(ints = {60, 150})
  @Tag("full")
  void aHigherLimitReachesServersThatKeepBeingKilled(int lifeSeconds) {
    start();
    cluster.fill(0.2);
    leaveNoRoomForAPreflight();
    Map<String, Integer> ages = new TreeMap<>();
    original.forEach(uid -> ages.put(uid, lifeSeconds - 7 * ages.size()));

    killOriginalPods(ages, lifeSeconds, 100);
    cluster.set(MEMORY_LIMIT, "64Gi");
    killOriginalPods(ages, lifeSeconds, 600);

    assertThat(cluster.env().user().pods()).hasSize(3).allMatch(ChangeInOutageTest::hasHigherLimit);
    assertThat(cluster.awaitReady().records().lost()).isZero();
  }

  private static boolean hasHigherLimit(StoredObject pod) {
    return pod.pod().resize().isEmpty()
        && pod.spec()
            .objects("containers")
            .findFirst()
            .orElseThrow()
            .map("resources")
            .map("limits")
            .has("memory", "64Gi");
  }

  /**
   * Kills each server with the old limit at this age. The kubelet restarts it before the operator
   * can act.
   */
  private void killOriginalPods(Map<String, Integer> ages, int lifeSeconds, int seconds) {
    for (int i = 0; i < seconds; i++) {
      for (StoredObject pod : cluster.env().user().pods()) {
        if (!hasHigherLimit(pod) && ages.merge(pod.uid().text(), 1, Integer::sum) >= lifeSeconds) {
          ages.put(pod.uid().text(), 0);
          cluster.env().kubernetes().crash(pod.key(), Duration.ofMillis(500));
        }
      }
      cluster.advance(Duration.ofSeconds(1));
    }
  }

  private void start() {
    cluster.spec().pvcs(true);
    cluster
        .spec()
        .override(
            cluster
                .spec()
                .build()
                .overlaidBy(
                    Doc.of(
                        "{podSpec: {aerospikeContainer: {resources: {limits: {memory: 32Gi}}}}}")));
    cluster.start().writeRecords(50).advance(Duration.ofSeconds(5));
    original = cluster.podUids();
  }

  /** Kills the first servers three times, and then lets them recover. */
  private void crash(int count) {
    List<Pod> pods = cluster.pods().subList(0, count);
    for (int i = 0; i < 3; i++) {
      for (StoredObject pod : cluster.env().user().pods()) {
        if (pods.stream().anyMatch(one -> one.name().equals(pod.key().name()))) {
          cluster.env().kubernetes().crash(pod.key(), Duration.ofSeconds(40));
        }
      }
      cluster.advance(Duration.ofSeconds(45));
    }
    cluster.advance(Duration.ofMinutes(10));
  }

  private void leaveNoRoomForAPreflight() {
    cluster
        .env()
        .kubernetes()
        .store()
        .admit(
            (_, key, _) ->
                Optional.of(WriteResponse.Rejected.because(403, "Forbidden", "exceeded quota"))
                    .filter(
                        _ ->
                            ObjectNames.isPreflightPod(new ObjectRef(ObjectKind.POD, key.name()))));
  }

  private void assertWaits(Reason reason) {
    assertThat(cluster.podUids()).isEqualTo(original);
    assertThat(cluster.pods()).allMatch(Pod::ready);
    assertThat(cluster.status().problems()).extracting(Problem::reason).contains(reason);
  }
}
