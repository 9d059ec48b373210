package io.acko.domain.state.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.policy.ScaleDowns;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeletedRecordsTest {
  private static final String DELETES = "namespace/test/client_delete_success";

  @ParameterizedTest
  @CsvSource({
    "namespace/test/client_delete_success, 1, true",
    "namespace/test/batch_sub_delete_success, 1, true",
    "namespace/test/client_lang_delete_success, 1, true",
    "namespace/test/udf_sub_lang_delete_success, 1, true",
    "namespace/test/deleted_last_bin, 1, true",
    "namespace/test/evicted_objects, 1, false",
    "namespace/test/truncate_lut, 536000000000, true",
    "sets/test, ns=test:set=a:truncate_lut=0;ns=test:set=b:truncate_lut=536000000000;, true",
    "sets/test, ns=test:set=a:truncate_lut=0;, false",
    "namespace/test/client_delete_success, 0, false",
    "namespace/test/expired_objects, 1, false"
  })
  void deletesOfOneNodeAreKnown(String statistic, String value, boolean atRisk) {
    TestCluster cluster = inFiles(Clusters.persistent(3));
    cluster.pod("demo-0-1").responses().set(statistic, value);

    cluster.reconcile();

    assertThat(cluster.operatorState().disruption().deletes().isKnownIn("test")).isEqualTo(atRisk);
  }

  @Test
  void oldFilesAreNotReadInMemoryOrWithRefill() {
    ClusterSpec files = Clusters.persistent(3);
    ClusterSpec refill =
        ClusterSpec.read(files.document().with("lifecycle", Doc.of("{onPlannedRestart: Refill}")));

    assertThat(inOldFiles(files, files)).containsExactly("test");
    assertThat(inOldFiles(files, refill)).isEmpty();
    assertThat(inOldFiles(TestCluster.spec(3), TestCluster.spec(3))).isEmpty();
    assertThat(inOldFiles(TestCluster.spec(3), files)).isEmpty();
  }

  @Test
  void rollingRestartWithoutASparePodWarnsOnce() {
    TestCluster cluster = inFiles(Clusters.persistent(2));
    cluster.pod("demo-0-1").responses().set(DELETES, "1");
    cluster.reconcile();
    assertThat(warnings(cluster)).as("idle").isEmpty();

    ScaleDowns.next(cluster.withSpec(TestCluster.changed(cluster.spec())), Duration.ofMinutes(2));
    assertThat(warnings(cluster))
        .singleElement()
        .asString()
        .contains("Namespace test", "cannot start empty");

    cluster.reconcile();
    assertThat(warnings(cluster)).isEmpty();
  }

  private static TestCluster inFiles(ClusterSpec spec) {
    return TestCluster.stable(spec).reporting("namespace/test/storage-engine.file[0]", "f");
  }

  private static List<String> inOldFiles(ClusterSpec before, ClusterSpec desired) {
    return DeletedRecords.inOldFiles(
        before, desired, new ObjectNames(Clusters.KEY), Optional.empty());
  }

  private static List<String> warnings(TestCluster cluster) {
    return cluster.lastResult().events().stream()
        .filter(event -> event.reason().equals("DeletedRecordsMayReturn"))
        .map(ClusterEvent::message)
        .toList();
  }
}
