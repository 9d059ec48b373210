package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Copies;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Adds an Aerospike namespace, which reaches the servers one restart at a time. */
@SimulationTest
class AddedNamespaceTest {
  private final WhiteBoxCluster cluster = new WhiteBoxCluster(1);

  @Test
  void restartedPodTookNoReplicaOfTheNewNamespaceAway() {
    cluster.spec().size(3).pvcs(true);
    cluster.create().awaitPhase(ClusterPhase.COMPLETED);
    Set<Copies> shown = new HashSet<>();

    cluster.edit(spec -> spec.namespaces(List.of("test", "added")));
    cluster.await(
        () -> {
          shown.addAll(cluster.status().copies().values());
          return cluster.status().copies().containsKey("added")
              && cluster.status().phase().equals(Optional.of(ClusterPhase.COMPLETED));
        });

    assertThat(shown)
        .doesNotContain(new Copies.Unknown("all replicas of some records may have left"));
  }
}
