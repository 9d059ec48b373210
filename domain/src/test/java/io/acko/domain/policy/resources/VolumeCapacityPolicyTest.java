package io.acko.domain.policy.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.PvcFixtures;
import io.acko.domain.Statuses;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeCapacityPolicyTest {
  @ParameterizedTest
  @CsvSource({
    "8G, 2Gi, Resizing, 9, true",
    "8G, 10Gi, Resizing, 9, false",
    "1G, 2Gi, ControllerResizeError, 9, false",
    "8G, 2Gi, FileSystemResizePending, 1, true",
    "8G, 2Gi, FileSystemResizePending, 9, false"
  })
  void onlyALargerFileWaitsForItsVolume(
      String filesize, String capacity, String condition, int minutes, boolean waits) {
    TestCluster cluster = TestCluster.stable(spec("2Gi", "1G"));

    assertThat(waits(cluster, filesize, capacity, condition, minutes)).isEqualTo(waits);
  }

  @Test
  void resizeThatFailsAfterTheConfigMapWasWrittenStopsTheRollout() {
    TestCluster cluster = TestCluster.stable(spec("10Gi", "8G"));
    cluster.status(Statuses.applied(cluster.status(), spec("2Gi", "1G").document()));

    assertThat(waits(cluster, "8G", "2Gi", "NodeResizeError", 9)).isTrue();
  }

  @Test
  void waitNamesTheSizeOfTheSpecBeforeThePvcRequestsIt() {
    TestCluster cluster = TestCluster.stable(spec("2Gi", "1G"));
    cluster.withPvcs();
    ObservedObject pvc =
        cluster.observed().object(ObjectNames.pvc("data", "demo-0-0")).orElseThrow();
    JsonObject sizes =
        Doc.of(
            "{spec: {resources: {requests: {storage: 2Gi}}}, status: {capacity: {storage: 2Gi}}}");
    ObservedCluster observed =
        cluster.withObject(PvcFixtures.withBody(pvc, pvc.body().overlaidBy(sizes))).observed();
    ClusterResource resource = observed.resource().withSpec(spec("10Gi", "8G").document());

    PolicyResult result =
        new VolumeCapacityPolicy()
            .evaluate(new ReconcileContext(observed.withResource(resource), Clusters.NOON));

    assertThat(result).asString().contains("PVC data-demo-0-0 has 2Gi of 10Gi");
  }

  private static boolean waits(
      TestCluster cluster, String filesize, String capacity, String condition, int minutes) {
    cluster.withPvcs();
    ObservedObject pvc =
        cluster.observed().object(ObjectNames.pvc("data", "demo-0-0")).orElseThrow();
    JsonObject status =
        Doc.of(
            "{spec: {resources: {requests: {storage: 10Gi}}}, status: {capacity: {storage: %s}, conditions: [{type: %s, status: True, lastTransitionTime: %s}]}}"
                .formatted(capacity, condition, Clusters.NOON));
    ObservedCluster observed =
        cluster.withObject(PvcFixtures.withBody(pvc, pvc.body().overlaidBy(status))).observed();
    ClusterResource resource = observed.resource().withSpec(spec("10Gi", filesize).document());

    PolicyResult result =
        new VolumeCapacityPolicy()
            .evaluate(
                new ReconcileContext(
                    observed.withResource(resource),
                    Clusters.NOON.plus(Duration.ofMinutes(minutes))));

    return result instanceof PolicyResult.Wait;
  }

  private static ClusterSpec spec(String size, String filesize) {
    JsonObject config =
        Doc.of(
            "{namespaces: [{name: test, storage-engine: {type: device, file: /opt/aerospike/data/a, filesize: %s}}]}"
                .formatted(filesize));
    return ClusterSpec.read(
        TestCluster.spec(1)
            .document()
            .with("storage", PvcFixtures.storage(size, false))
            .with("aerospikeConfig", config));
  }
}
