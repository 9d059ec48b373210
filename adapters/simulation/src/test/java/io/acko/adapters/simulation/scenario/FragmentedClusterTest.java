package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.StorageUsage;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes whose records, 55 % of the storage, have been updated at random. */
@Tag("full")
@SimulationTest
class FragmentedClusterTest {
  private final WhiteBoxCluster cluster = new WhiteBoxCluster(5, MeshSettings.slow());
  private boolean wasFull;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void isUpgradedAndDrainedWithoutAPersonOrARefusedWrite(boolean pvcs) {
    cluster.spec().pvcs(pvcs).gracePeriodSeconds(10).preflight(false);
    start();
    assertThat(freePercentages()).allMatch(free -> free > 15 && free < 25);
    List<String> oldPods = cluster.podUids();

    cluster.edit(spec -> spec.image("aerospike:ce-8.1.2.0")).await(this::isConverged);

    assertThat(cluster.podUids()).doesNotContainAnyElementsOf(oldPods);
    // A cold start keeps the gaps, whereas migrations fill an empty node without any.
    assertThat(freePercentages()).allMatch(free -> pvcs ? free < 25 : free > 35);

    cluster.env().aerospike().mesh().fragment();
    cluster.advance(Duration.ofMinutes(2));
    assertThat(new NodeFaults(cluster.env()).drain(cluster.env().user().pods().getLast())).isTrue();
    cluster.await(() -> servers().size() == 2).await(this::isConverged);

    assertThat(wasFull).isFalse();
    assertThat(servers())
        .flatMap(Server::namespaces)
        .extracting(NodeNamespace::writeErrors)
        .containsOnly(0L);
    assertThat(cluster.records().lost()).isZero();
  }

  private void start() {
    cluster.env().operator().setPollInterval(Duration.ofSeconds(8));
    cluster.withTimeout(Duration.ofMinutes(40)).create().await(this::isConverged);
    cluster
        .env()
        .aerospike()
        .mesh()
        .listen(
            new MeshListener() {
              @Override
              public void full(Server server, StorageUsage usage) {
                wasFull = true;
              }
            });
    cluster.fillFragmented(0.55).startTraffic().advance(Duration.ofMinutes(3));
  }

  private boolean isConverged() {
    return cluster.oracles().convergence().isConverged();
  }

  private List<Integer> freePercentages() {
    return servers().stream()
        .map(server -> StorageUsage.of(server, server.namespaces().getFirst()).available())
        .toList();
  }

  private List<Server> servers() {
    return cluster.env().aerospike().mesh().running();
  }
}
