package io.acko.bootstrap.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@EndToEnd
@Tag("full")
class RollingRestartE2E {
  @Test
  void restartsOnePodAtATimeAndKeepsRecordsInMemory(ClusterUnderTest cluster) {
    cluster.start("size: 3");

    cluster.patch("aerospikeConfig: {service: {proto-fd-max: 16000}}");
    cluster.awaitCompleted();

    assertThat(cluster.history().deleted()).containsExactly("db-0-2", "db-0-1", "db-0-0");
    assertThat(cluster.history().fewestReady()).isEqualTo(2);
    assertThat(cluster.info("get-config:context=service"))
        .hasSize(3)
        .allMatch(one -> one.contains("proto-fd-max=16000;"));
    cluster.assertNoRecordLost();
  }

  @Test
  void moreMemoryAndADynamicSettingRestartNothing(ClusterUnderTest cluster) {
    cluster.start("{size: 3, enableDynamicConfigUpdate: null}");

    cluster.patch(
        """
        aerospikeConfig: {service: {proto-fd-max: 16000}}
        podSpec: {aerospikeContainer: {resources: {limits: {memory: 3Gi}, requests: {cpu: 150m}}}}
        """);
    cluster.awaitCompleted();

    assertThat(cluster.history().deleted()).isEmpty();
    assertThat(cluster.databasePods().list().getItems())
        .map(pod -> pod.getStatus().getContainerStatuses().getFirst())
        .allMatch(server -> server.getRestartCount() == 0)
        .allMatch(
            server -> server.getResources().getLimits().get("memory").toString().equals("3Gi"));
    assertThat(cluster.info("get-config:context=service"))
        .allMatch(one -> one.contains("proto-fd-max=16000;"));
    cluster.assertNoRecordLost();
  }

  @Test
  void singleNodeOnPvcRestartsWithoutConsentAndKeepsRecords(ClusterUnderTest cluster) {
    cluster.start(
        """
        size: 1
        storage:
          volumes:
            - name: data
              source: {persistentVolume: {size: 1Gi}}
              aerospike: {path: /opt/aerospike/data}
        aerospikeConfig:
          namespaces:
            - name: test
              replication-factor: 1
              storage-engine: {type: device, file: /opt/aerospike/data/test.dat, filesize: 268435456}
        """);

    cluster.patch("aerospikeConfig: {service: {proto-fd-max: 16000}}");
    cluster.awaitCompleted();

    assertThat(cluster.history().deleted()).containsExactly("db-0-0");
    assertThat(cluster.events("RollingRestartStarted"))
        .anyMatch(event -> event.getMessage().contains("downtime, not data loss"));
    assertThat(cluster.condition("DataAtRisk")).isEmpty();
    cluster.assertNoRecordLost();
  }
}
