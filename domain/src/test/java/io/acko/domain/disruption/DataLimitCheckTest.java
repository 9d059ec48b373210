package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.EvictionChecks;
import io.acko.domain.disruption.checks.FailedSafetyCheck;
import io.acko.domain.disruption.checks.SafetyCheck;
import io.acko.domain.disruption.checks.SafetyResult;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.OversizedStorage;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.status.Headline;
import io.acko.domain.status.Reason;
import io.acko.domain.status.RestartReason;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster whose raw devices have outgrown the size limit of Community Edition. */
class DataLimitCheckTest {
  private static final String TARGET = "demo-0-1";
  private static final String VOLUME =
      "{name: %s, source: {persistentVolume: {size: 512Gi, volumeMode: Block}}, aerospike: {path: /dev/%<s}}";

  @ParameterizedTest
  @CsvSource({"1280Gi, true", "1281Gi, false"})
  void stopsOnlyAPodThatCanStartAgain(String capacity, boolean isSafe) {
    TestCluster cluster = withDevices(3, 2, capacity);
    DisruptionRequest restart =
        DisruptionRequest.restart(List.of(TARGET), RestartReason.CONFIG_CHANGED);

    assertThat(blockers(cluster, restart))
        .isEqualTo(isSafe ? List.of() : List.of(SafetyCheck.BELOW_DATA_LIMIT));
    assertThat(blockers(cluster, DisruptionRequest.hibernate(cluster.podNames())))
        .filteredOn(SafetyCheck.BELOW_DATA_LIMIT::equals)
        .hasSize(isSafe ? 0 : 1);
    assertThat(new EvictionChecks(cluster.safety()).evictableMembers(1)).isEqualTo(isSafe ? 1 : 0);
  }

  @Test
  void removesSuchAPodSoThatItsRackCanBeReplaced() {
    TestCluster cluster = withDevices(3, 2, "1536Gi").withUnappliedSpec(spec(2, 2));

    assertThat(blockers(cluster, DisruptionRequest.scaleDown("demo-0", 3, "demo-0-2")))
        .doesNotContain(SafetyCheck.BELOW_DATA_LIMIT);
  }

  @Test
  void keepsSuchAPodWhileARackWithFilesReplacesIt() {
    TestCluster cluster = withDevices(3, 2, "1536Gi");
    cluster.reconcile();
    cluster.reconcile();
    JsonObject files = TestCluster.spec(3).document();

    cluster.withUnappliedSpec(
        ClusterSpec.read(files.overlaidBy(Doc.of("{rackConfig: {racks: [{id: 1}]}}"))));

    assertThat(OversizedStorage.now(setCapacity(cluster, "1536Gi").observed()).pods())
        .containsKey(TARGET);
  }

  @Test
  void refusesTheDrainOfASinglePod() {
    assertThat(new EvictionChecks(withDevices(1, 1, "1Ti").safety()).evictableMembers(1)).isZero();
  }

  @Test
  void isNotHealthyAndNamesTheCure() {
    TestCluster cluster = withDevices(2, 2, "1536Gi");

    cluster.reconcile();

    Headline headline = Headline.of(cluster.status());
    assertThat(headline.state()).isEqualTo(Headline.State.DEGRADED);
    assertThat(headline.text())
        .contains("demo-0-0, demo-0-1", "768 GiB", "640 GiB")
        .contains("raise replication-factor to 3 in namespace test and spec.size to 3");
  }

  @Test
  void crashingPodGetsTheSameActionUntilItIsFollowed() {
    TestCluster cluster = withDevices(3, 2, "1536Gi");
    cluster.reconcile();
    cluster.reconcile();
    setCapacity(cluster, "1536Gi");
    String log = "CRITICAL (storage): (storage.c:78) Community Edition limit exceeded";
    cluster
        .pod(TARGET)
        .server(ServerContainerState.ENDED)
        .failing(PodProblem.terminated(ObjectNames.SERVER_CONTAINER, "Error", 1, log));

    cluster.joined("5EEE").reconcile();

    assertThat(cluster.status().problem(Reason.CONTAINER_CRASHED).orElseThrow().advice().action())
        .startsWith("raise replication-factor to 3");

    cluster.withSpec(spec(3, 3)).reconcile();

    assertThat(cluster.status().problem(Reason.CONTAINER_CRASHED).orElseThrow().advice().action())
        .contains("wait for the kubelet");
  }

  @Test
  void drainsWaitUntilTheCureIsInTheConfigMap() {
    TestCluster cluster = withDevices(3, 2, "1536Gi").withUnappliedSpec(spec(3, 3));

    assertThat(new EvictionChecks(cluster.safety()).evictableMembers(1)).isZero();
  }

  @Test
  void cureIsAppliedWhileTheContainersOnlyWait() {
    TestCluster cluster = withDevices(3, 2, "1536Gi");
    cluster.reconcile();
    cluster.reconcile();
    setCapacity(cluster, "1536Gi");
    cluster.podNames().forEach(pod -> cluster.pod(pod).server(ServerContainerState.RUNNING));

    cluster.withUnappliedSpec(spec(3, 3)).reconcile();

    assertThat(OversizedStorage.now(setCapacity(cluster, "1536Gi").observed()).pods())
        .as(cluster.status().phaseReason())
        .isEmpty();
  }

  @Test
  void lowerFactorWaitsIfTheRealDevicesWouldExceedTheLimit() {
    TestCluster cluster = withDevices(3, 3, "1536Gi");
    cluster.reconcile();

    setCapacity(cluster, "1536Gi").withUnappliedSpec(spec(3, 2)).reconcile();

    assertThat(cluster.status().problem(Reason.DATA_LIMIT_PREVENTS_START)).isPresent();
    assertThat(OversizedStorage.now(cluster.observed()).pods()).isEmpty();
  }

  private static List<SafetyCheck> blockers(TestCluster cluster, DisruptionRequest request) {
    return DisruptionGuard.check(cluster.safety(), request) instanceof SafetyResult.Unsafe unsafe
        ? unsafe.blockers().stream().map(FailedSafetyCheck::check).toList()
        : List.of();
  }

  /** Returns a cluster with two devices per pod, whose volumes have this real size. */
  private static TestCluster withDevices(int pods, int factor, String capacity) {
    return setCapacity(TestCluster.stable(spec(pods, factor), factor).withPvcs(), capacity);
  }

  private static TestCluster setCapacity(TestCluster cluster, String capacity) {
    JsonObject status = Doc.of("{phase: Bound, capacity: {storage: " + capacity + "}}");
    for (Pvc pvc : ClusterPvcs.of(cluster.observed()).all()) {
      ObservedObject old = pvc.object();
      JsonObject body = old.body().with("status", status);
      cluster.withObject(
          new ObservedObject(old.ref(), old.uid(), old.version(), old.owner(), false, body));
    }
    return cluster;
  }

  private static ClusterSpec spec(int pods, int factor) {
    String fields =
        "{aerospikeConfig: {namespaces: [{name: test, replication-factor: %d, storage-engine: {type: device, device: [/dev/a, /dev/b]}}]}, storage: {volumes: [%s, %s]}}"
            .formatted(factor, VOLUME.formatted("a"), VOLUME.formatted("b"));
    return ClusterSpec.read(TestCluster.spec(pods).document().overlaidBy(Doc.of(fields)));
  }
}
