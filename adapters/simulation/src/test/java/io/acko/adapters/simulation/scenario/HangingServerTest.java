package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.PodBehavior;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server stays unready during a replication factor change. */
@Tag("full")
class HangingServerTest {
  private static final ObjectKey HANGING =
      new ObjectKey(Kinds.POD, SimulationEnvironment.CLUSTER.namespace(), "demo-0-1");

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void deletingThePodUnblocksTheChange(long seed) {
    SimulationEnvironment env = new SimulationEnvironment(new Seed(seed), 100);
    env.operator().start();
    env.user().applySpec();
    assertThat(env.engine().runUntil(() -> isCompleted(env), Duration.ofMinutes(10))).isTrue();
    hang(env);

    env.user().spec().replicationFactor(3);
    env.user().applySpec();
    env.engine().run(Duration.ofMinutes(5));

    assertThat(status(env).phaseReason())
        .contains("demo-0-1 is running but not ready", "kubectl delete pod demo-0-1");
    assertThat(factors(env)).doesNotContain("3");

    env.user().delete(Kinds.POD, HANGING.name());
    env.engine().run(Duration.ofMinutes(1));

    assertThat(env.engine().runUntil(() -> isCompleted(env), Duration.ofMinutes(10)))
        .as(status(env).phaseReason())
        .isTrue();
    assertThat(factors(env)).containsExactly("3", "3", "3");
  }

  /** Restarts the server so that it never becomes ready. */
  private static void hang(SimulationEnvironment env) {
    String uid = env.kubernetes().store().get(HANGING).orElseThrow().uid().text();
    env.kubernetes().setPodBehavior(PodBehavior.readyIf(pod -> !pod.uid().text().equals(uid)));
    env.aerospike().mute(pod -> pod.uid().text().equals(uid));
    env.aerospike().kill(HANGING);
    env.kubernetes().crash(HANGING);
    env.engine().run(Duration.ofMinutes(1));
  }

  private static List<String> factors(SimulationEnvironment env) {
    return env.user().pods().stream()
        .flatMap(pod -> env.aerospike().server(pod.key()).stream())
        .flatMap(server -> server.settings().namespace("test").stream())
        .flatMap(settings -> settings.get("replication-factor").stream())
        .toList();
  }

  private static boolean isCompleted(SimulationEnvironment env) {
    return status(env).phase().equals(Optional.of(ClusterPhase.COMPLETED));
  }

  private static ClusterStatus status(SimulationEnvironment env) {
    return env.user().cluster().orElseThrow().clusterStatus();
  }
}
