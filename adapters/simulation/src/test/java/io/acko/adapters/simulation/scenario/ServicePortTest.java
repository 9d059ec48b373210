package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clusters with a client port other than 3000 (F120). */
@SimulationTest
class ServicePortTest {
  private final WhiteBoxCluster cluster = new WhiteBoxCluster(5);

  @Test
  @Tag("full")
  void upgradesClusterWithCustomPort() {
    assertRestartsEveryPod(4000, spec -> spec.image("aerospike:ce-8.1.2.0"));
  }

  @Test
  void changesPortWithRollingRestart() {
    assertRestartsEveryPod(3000, spec -> spec.port(4000));
  }

  private void assertRestartsEveryPod(int port, Consumer<SpecBuilder> change) {
    cluster.spec().port(port);
    cluster.start().startTraffic().advance(Duration.ofMinutes(1));
    List<String> before = cluster.podUids();

    cluster.edit(change).awaitReady().advance(Duration.ofMinutes(2));

    assertThat(cluster.podUids()).hasSize(3).doesNotContainAnyElementsOf(before);
    assertThat(cluster.records().written()).isPositive();
  }
}
