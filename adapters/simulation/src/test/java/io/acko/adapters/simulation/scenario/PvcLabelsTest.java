package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.domain.Doc;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The PVCs follow the spec, although the StatefulSet controller owns their first labels. */
@SimulationTest
class PvcLabelsTest {
  private static final String STORAGE =
      """
      storage: {volumes: [{name: data, aerospike: {path: /data},
        source: {persistentVolume: {size: 10Gi, metadata: %s}}}]}
      """;

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(5);

  @Test
  void everyPvcFollowsTheSpecWithoutARestart() {
    String spec =
        """
        {size: 2, image: "aerospike:ce-8.1.1.1",
         aerospikeConfig: {namespaces: [{name: test, replication-factor: 2,
           storage-engine: {type: device, filesize: 1073741824, file: /data/test.dat}}]}, %s}
        """;
    cluster.spec().override(Doc.of(spec.formatted(STORAGE.formatted("{labels: {backup: a}}"))));
    cluster.start();
    List<String> pods = cluster.podUids();

    setMetadata("{labels: {team: shop}, annotations: {iops: high}}");
    cluster.setSize(3).awaitReady();
    assertThat(values()).containsExactly("shop", "high", "shop", "high", "shop", "high");

    setMetadata("{}");
    assertThat(values()).isEmpty();
    assertThat(cluster.podUids()).containsAll(pods);
    long writes = cluster.advance(Duration.ofMinutes(5)).apiWrites();
    assertThat(cluster.advance(Duration.ofMinutes(10)).apiWrites()).isEqualTo(writes);
  }

  private void setMetadata(String metadata) {
    cluster.patch("{spec: {" + STORAGE.formatted(metadata) + "}}").advance(Duration.ofSeconds(10));
  }

  private List<String> values() {
    return cluster.env().kubernetes().store().list(Kinds.PVC).stream()
        .flatMap(pvc -> Stream.of(pvc.label("backup"), pvc.label("team"), pvc.annotation("iops")))
        .flatMap(value -> value.stream())
        .toList();
  }
}
