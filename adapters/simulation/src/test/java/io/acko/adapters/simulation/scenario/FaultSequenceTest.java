package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulatedCluster;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ConditionType;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Takes the samples through several changes and faults in a row. A lost record fails a test. */
@SimulationTest
@Tag("full")
class FaultSequenceTest {
  private final SimulatedCluster cluster =
      SimulatedCluster.fromFile(Path.of("../../bootstrap/samples/file-3.yaml")).withNodes(6);

  @Test
  void recoversFromOneFaultAfterAnother() {
    cluster.start().startTraffic().setSize(4).awaitReady();
    cluster
        .set("spec.aerospikeConfig.service.proto-fd-max", 20_000)
        .setImage("aerospike:ce-8.2.0.3");
    cluster.await(() -> !cluster.events("RollingRestartStarted").isEmpty());

    cluster
        .failApiWrites(503)
        .advance(Duration.ofMinutes(2))
        .crashOperator()
        .restoreApi()
        .awaitReady();
    cluster.crashPod("file-3-0-1").awaitReady();
    cluster.deletePod("file-3-0-2").awaitReady();
    cluster.failNode("file-3-0-3").awaitReady().restoreNode("file-3-0-3").forceRetry().awaitReady();
    cluster.set("spec.paused", true).setSize(3).advance(Duration.ofMinutes(4));
    assertThat(cluster.pods()).hasSize(4);
    cluster.set("spec.paused", false).awaitReady();

    assertThat(cluster.pods()).hasSize(3);
    assertThat(cluster.records().lost()).isZero();
  }

  @Test
  void hibernatesAndResumes() {
    cluster.start().startTraffic().set("spec.lifecycle.hibernated", true);
    cluster.await(() -> cluster.phase() == ClusterPhase.HIBERNATED);

    cluster.set("spec.lifecycle.hibernated", false).awaitReady();

    assertThat(cluster.records().lost()).isZero();
  }

  @Test
  void invalidSpecOpensTheBreakerAndStopsNoPod() {
    cluster.withoutWebhook().start().startTraffic();

    cluster.patch("spec: {aerospikeConfig: {xdr: {dcs: []}}}").advance(Duration.ofMinutes(1));

    assertThat(cluster.breaker().reason()).isEqualTo("PermanentError");
    assertThat(cluster.timeline()).filteredOn(line -> line.endsWith("attempt failed")).hasSize(1);
    assertThat(cluster.isTrue(ConditionType.STALLED)).isTrue();
    assertThat(cluster.events("PermanentError")).hasSize(1);
    assertThat(cluster.pods()).hasSize(3).allMatch(pod -> pod.ready());
  }

  @Test
  @Tag("B194")
  void singleNodeInMemoryRestartsOnlyWithAcceptedDataLoss() {
    String manifest =
        """
        apiVersion: acko.io/v1alpha1
        kind: AerospikeCluster
        metadata: {name: single}
        spec:
          size: 1
          image: aerospike:ce-8.1.2.5
          aerospikeConfig:
            namespaces:
              - {name: test, replication-factor: 1, storage-engine: {type: memory, data-size: 1G}}
        """;
    SimulatedCluster.fromYaml(manifest)
        .run(
            single -> {
              single.start().writeRecords(20).setImage("aerospike:ce-8.1.2.6");
              assertThat(single.advance(Duration.ofMinutes(5)).records().lost()).isZero();

              assertThat(single.acceptDataLoss("test").awaitReady().records().lost()).isPositive();
            });
  }
}
