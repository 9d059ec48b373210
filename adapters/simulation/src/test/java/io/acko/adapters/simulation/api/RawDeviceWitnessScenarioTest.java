package io.acko.adapters.simulation.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A starting server clears the witness of a raw device, and its pod may still need it. */
class RawDeviceWitnessScenarioTest {
  private static final String POD = "demo-0-1";
  private static final Duration SETTLED = Duration.ofMinutes(3);
  private static final String MANIFEST =
      """
      apiVersion: acko.io/v1alpha1
      kind: AerospikeCluster
      metadata: {name: demo}
      spec:
        size: 3
        image: aerospike:ce-8.1.2.0
        aerospikeConfig:
          namespaces:
            - name: test
              replication-factor: 2
              storage-engine: {type: device, devices: [/dev/data]}
        storage:
          volumes:
            - name: data
              aerospike: {path: /dev/data}
              source: {persistentVolume: {size: 10Gi, volumeMode: Block}}
      """;

  @Test
  void serverThatHasLoadedItsDeviceWithoutANetworkStartsAgainWithoutDeletedRecords() {
    SimulatedCluster.fromYaml(MANIFEST)
        .run(
            cluster -> {
              cluster.create().awaitReady().writeRecords(100).advance(SETTLED);
              cluster.deleteRecords(50).advance(SETTLED);
              SimulationEnvironment env = cluster.env();
              List<String> log = new ArrayList<>();
              env.aerospike().agents().onLog((_, line) -> log.add(line));
              Instant end = env.engine().now().plus(SETTLED.multipliedBy(3));
              env.aerospike().mesh().resolveNoNames(end.toEpochMilli());

              cluster.crashPod(POD).advance(SETTLED.multipliedBy(5)).awaitReady();

              assertThat(log).filteredOn(line -> line.contains("keeps its records")).hasSize(1);
              assertThat(cluster.deletes().returned()).isZero();
              assertThat(cluster.records().lost()).isZero();
            });
  }
}
