package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.PodBehavior;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server stays unready during a replication factor change. */
@Tag("full")
@SimulationTest
class HangingServerTest {
  private static final ObjectKey HANGING =
      new ObjectKey(Kinds.POD, SimulationEnvironment.CLUSTER.namespace(), "demo-0-1");

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(1);

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void deletingThePodUnblocksTheChange(long seed) {
    cluster.withSeed(seed).withTimeout(Duration.ofMinutes(10)).start();
    hang();

    cluster.edit(spec -> spec.replicationFactor(3)).advance(Duration.ofMinutes(5));

    assertThat(cluster.status().problems().toString())
        .contains("demo-0-1 is running but not ready", "kubectl delete pod demo-0-1");
    assertThat(factors()).doesNotContain("3");

    cluster.deletePod(HANGING.name());
    cluster.advance(Duration.ofMinutes(1));

    cluster.awaitReady();
    assertThat(factors()).containsExactly("3", "3", "3");
  }

  /** Restarts the server so that it never becomes ready. */
  private void hang() {
    SimulationEnvironment env = cluster.env();
    String uid = env.kubernetes().store().get(HANGING).orElseThrow().uid().text();
    env.kubernetes().setPodBehavior(PodBehavior.readyIf(pod -> !pod.uid().text().equals(uid)));
    env.aerospike().mute(pod -> pod.uid().text().equals(uid));
    cluster.crashPod(HANGING.name());
    cluster.advance(Duration.ofMinutes(1));
  }

  private List<String> factors() {
    return cluster.env().user().pods().stream()
        .flatMap(pod -> cluster.env().aerospike().server(pod.key()).stream())
        .flatMap(server -> server.settings().namespace("test").stream())
        .flatMap(settings -> settings.get("replication-factor").stream())
        .toList();
  }
}
