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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MigrationSpeedPolicyTest {
  private static final String POD = "demo-0-2";
  private static final String OTHER = "demo-0-1";
  private static final String INCOMING = "service/migrate-max-num-incoming";

  @ParameterizedTest
  @ValueSource(strings = {"Auto", "Fast"})
  void leavesTheSpeedToThePods(String speed) {
    TestCluster cluster = back(restarting("{lifecycle: {migrationSpeed: " + speed + "}}"));
    cluster.pod(OTHER).responses().set(INCOMING, String.valueOf(MigrationRequest.FASTER.value()));

    assertThat(requests(cluster)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{lifecycle: {migrationSpeed: Unchanged}}",
        "{aerospikeConfig: {service: {migrate-threads: 1}}}",
        "{aerospikeConfig: {namespaces: [{name: test, replication-factor: 2, migrate-sleep: 1, storage-engine: {type: memory, data-size: 1G}}]}}"
      })
  void speedInTheSpecEndsAHigherOne(String spec) {
    TestCluster cluster = back(restarting(spec));
    cluster.pod(OTHER).responses().set(INCOMING, String.valueOf(MigrationRequest.FASTER.value()));

    assertThat(requests(cluster)).isEqualTo(Map.of(OTHER, MigrationRequest.RESTORE));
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
