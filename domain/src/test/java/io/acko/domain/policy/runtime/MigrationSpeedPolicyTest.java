package io.acko.domain.policy.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.ScaleDowns;
import io.acko.domain.policy.SentRequests;
import io.acko.domain.spec.ClusterSpec;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MigrationSpeedPolicyTest {
  private static final String POD = "demo-0-2";
  private static final String OTHER = "demo-0-1";
  private static final String INCOMING = "service/migrate-max-num-incoming";

  @ParameterizedTest
  @CsvSource({"Auto, 163", "Fast, 168"})
  void speedsUpOnceWhenARestartedPodIsBack(String speed, int value) {
    MigrationRequest expected = new MigrationRequest(value);
    TestCluster cluster = back(restarting("{lifecycle: {migrationSpeed: " + speed + "}}"));

    assertThat(requests(cluster).values()).containsExactly(expected, expected, expected);
    assertThat(requests(cluster.reporting(INCOMING, String.valueOf(expected.value())))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"Auto, 600, 3", "Auto, 800, 0", "Fast, 800, 3"})
  void largePartitionsOnDiskMigrateFasterOnlyOnRequest(String speed, long mebibytes, int requests) {
    TestCluster cluster =
        back(restarting("{lifecycle: {migrationSpeed: " + speed + "}}"))
            .reporting("namespace/test/storage-engine.file[0]", "/data/test.dat")
            .reporting("namespace/test/storage-engine.file[0].free_wblocks", "99")
            .reporting("namespace/test/data_used_bytes", String.valueOf(mebibytes << 20));

    assertThat(requests(cluster)).hasSize(requests);
  }

  @Test
  void speedsUpAScaleUp() {
    TestCluster cluster = TestCluster.stable(2).withSpec(TestCluster.spec(3));

    assertThat(requests(back(cluster))).hasSize(3);
  }

  @Test
  void speedsUpAScaleDown() {
    TestCluster cluster = ScaleDowns.scalingDown(3, 2);
    ScaleDowns.rescale(cluster);

    assertThat(requests(migrating(cluster.replicas("demo-0", 2).without(POD), "B0B"))).hasSize(2);
  }

  @Test
  void copyOfAPodThatWillReturnKeepsItsSpeed() {
    assertThat(requests(migrating(restarting("{}").without(POD), "B0B"))).isEmpty();
  }

  @Test
  void migrationAfterAFailureKeepsItsSpeed() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod(POD).down("Error");
    cluster.reconcile();

    assertThat(requests(back(cluster))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{lifecycle: {migrationSpeed: Unchanged}}",
        "{aerospikeConfig: {service: {migrate-threads: 1}}}",
        "{aerospikeConfig: {namespaces: [{name: test, replication-factor: 2, migrate-sleep: 1, storage-engine: {type: memory, data-size: 1G}}]}}"
      })
  void speedInTheSpecIsNeverRaisedAndEndsAHigherOne(String spec) {
    TestCluster cluster = back(restarting(spec));
    cluster.pod(OTHER).responses().set(INCOMING, String.valueOf(MigrationRequest.FASTER.value()));

    assertThat(requests(cluster)).isEqualTo(Map.of(OTHER, MigrationRequest.RESTORE));
  }

  @ParameterizedTest
  @CsvSource({"service/migrate-threads, 2", "config/test/migrate-sleep, 500", INCOMING + ", 0"})
  void nodeWithItsOwnSpeedOrAHoldIsLeftAlone(String setting, String value) {
    TestCluster cluster = back(restarting("{}"));
    cluster.pod(OTHER).responses().set(setting, value);

    assertThat(requests(cluster)).containsOnlyKeys("demo-0-0", POD);
  }

  @Test
  void olderPodGetsNoRequest() {
    TestCluster cluster = back(restarting("{}"));
    cluster.pod(OTHER).mounts();

    assertThat(requests(cluster)).containsOnlyKeys("demo-0-0", POD);
  }

  @Test
  void writeQueueOnOneNodeKeepsTheSpeedOfAll() {
    TestCluster cluster = back(restarting("{}"));
    cluster
        .pod(OTHER)
        .responses()
        .set("namespace/test/storage-engine.stripe[0].backing_write_q", "3")
        .set("namespace/test/storage-engine.stripe[0].free_wblocks", "99");

    assertThat(requests(cluster)).isEmpty();
  }

  @Test
  void fewRecordsCostNoRequest() {
    assertThat(requests(back(restarting("{}")).reporting("namespace/test/objects", "500")))
        .isEmpty();
  }

  private static TestCluster restarting(String overlay) {
    ClusterSpec spec = ClusterSpec.read(Clusters.specDocument(3).overlaidBy(Doc.of(overlay)));
    TestCluster cluster = TestCluster.stable(spec).withSpec(TestCluster.changed(spec));
    assertThat(ScaleDowns.next(cluster, Duration.ofMinutes(1))).anyMatch(WriteStep::removesPod);
    return cluster;
  }

  private static TestCluster back(TestCluster cluster) {
    cluster.addPod(POD, 0, "C0C");
    return migrating(cluster, "C0C");
  }

  private static TestCluster migrating(TestCluster cluster, String key) {
    return cluster
        .joined(key)
        .withAgents()
        .reporting("statistics/migrate_partitions_remaining", "900")
        .reporting("namespace/test/objects", "100000")
        .reporting("service/migrate-threads", "1")
        .reporting(INCOMING, "4")
        .reporting("config/test/migrate-sleep", "1");
  }

  private static Map<String, MigrationRequest> requests(TestCluster cluster) {
    return SentRequests.in(cluster.reconcile().plan().steps());
  }
}
