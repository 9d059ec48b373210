package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.ScaleDowns;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.PodRestart;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestartHistoryTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private int keys;

  @Test
  void recordsTheChangedFieldsAsTheCause() {
    TestCluster cluster = completedCluster();
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    restart(cluster);
    assertThat(last(cluster).cause()).isEqualTo("aerospikeConfig.service.proto-fd-max");

    cluster = completedCluster();
    cluster.withSpec(
        ClusterSpec.read(
            cluster.spec().document().with("image", JsonValue.of("aerospike:ce-8.1.2.0"))));
    restart(cluster);
    assertThat(last(cluster).cause()).isEqualTo("image");
    assertThat(last(cluster).pod()).isEqualTo("demo-0-2");
  }

  @Test
  void recordsRestartsThatTheOperatorDidNotCause() {
    TestCluster cluster = completedCluster();
    recreate(cluster, "demo-0-1");
    assertThat(last(cluster).cause()).contains("outside the operator");

    cluster.pod("demo-0-0").down("OOMKilled");
    cluster.reconcile();
    cluster.reconcile();
    assertThat(last(cluster).cause()).isEqualTo("Aerospike container terminated: OOMKilled");
    assertThat(cluster.status().restarts()).as("each restart is recorded once").hasSize(2);
  }

  @Test
  void keepsTheLastTenRestartsWithoutIdleWrites() {
    TestCluster cluster = completedCluster();
    for (int i = 0; i < 12; i++) {
      recreate(cluster, "demo-0-" + i % 3);
    }
    List<PodRestart> restarts = cluster.status().restarts();
    assertThat(restarts).hasSize(RestartHistory.MAX_ENTRIES);
    assertThat(restarts).extracting(PodRestart::uid).doesNotHaveDuplicates();
    assertThat(restarts.getFirst().pod()).isEqualTo("demo-0-2");

    var before = cluster.status();
    cluster.later(Duration.ofHours(1)).reconcile();
    assertThat(cluster.status()).isEqualTo(before);
  }

  /** Returns a cluster whose spec is fully applied. */
  private static TestCluster completedCluster() {
    TestCluster cluster = TestCluster.stable(3);
    for (int i = 0; i < 5; i++) {
      cluster.reconcile();
      cluster.later(Duration.ofMinutes(1));
    }
    assertThat(cluster.status().appliedSpec()).isPresent();
    return cluster;
  }

  private void restart(TestCluster cluster) {
    WriteStep.RestartPod step = (WriteStep.RestartPod) ScaleDowns.next(cluster, TIMEOUT).getLast();
    recreate(cluster, step.pod());
  }

  private void recreate(TestCluster cluster, String pod) {
    keys++;
    cluster.addPod(pod, 0, "AB" + keys);
    cluster.joined("AB" + keys);
    for (int i = 0; i < 4; i++) {
      cluster.reconcile();
      cluster.later(Duration.ofSeconds(10));
    }
  }

  private static PodRestart last(TestCluster cluster) {
    return cluster.status().restarts().getFirst();
  }
}
