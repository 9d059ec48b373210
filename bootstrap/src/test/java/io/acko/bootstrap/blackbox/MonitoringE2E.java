package io.acko.bootstrap.blackbox;

import static io.acko.bootstrap.blackbox.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@EndToEnd
@Tag("full")
class MonitoringE2E {
  /** Runs the default exporter image in a pod that passes the restricted Pod Security Standard. */
  @Test
  void exporterServesTheMetricsThatTheAlertsUse(ClusterUnderTest cluster) {
    cluster.start(
        """
        size: 2
        monitoring: {enabled: true, port: 9200, metricLabels: {team: 'a "b"'}}
        """);

    for (String pod : List.of("db-0-0", "db-0-1")) {
      String metrics =
          "/api/v1/namespaces/%s/pods/%s:9200/proxy/metrics".formatted(cluster.namespace(), pod);
      await("the metrics of " + pod)
          .ignoreExceptionsInstanceOf(KubernetesClientException.class)
          .untilAsserted(
              () ->
                  assertThat(cluster.client().raw(metrics))
                      .containsPattern("(?m)^aerospike_node_up\\{.*} 1$")
                      .containsPattern("(?m)^aerospike_node_stats_cluster_size\\{.*} 2$")
                      .containsPattern("(?m)^aerospike_namespace_stop_writes\\{.*ns=\"test\".*} 0$")
                      .containsPattern("(?m)^aerospike_namespace_data_used_pct\\{.*ns=\"test\"")
                      .containsPattern(
                          "(?m)^aerospike_namespace_storage_engine_stop_writes_used_pct\\{.*} 70$")
                      .contains("team=\"a \\\"b\\\"\""));
      assertThat(cluster.pod(pod).require().getStatus().getContainerStatuses())
          .extracting(ContainerStatus::getRestartCount)
          .containsExactly(0, 0);
    }
  }
}
