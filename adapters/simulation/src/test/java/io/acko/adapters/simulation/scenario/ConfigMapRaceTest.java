package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The ConfigMap changes between a pod's creation and its init container (ADR 0021). */
@SimulationTest
class ConfigMapRaceTest {
  private static final Duration SETTLE_TIME = Duration.ofMinutes(15);
  private static final String POD = "demo-0-1";

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(5, MeshSettings.loaded());

  @BeforeEach
  void recreatePodWithoutStartingIt() {
    // The ConfigMap must change before the init container runs.
    cluster.spec().preflight(false);
    cluster.create().advance(SETTLE_TIME).startTraffic();
    cluster.deletePod(POD);
    cluster
        .withTimeout(SETTLE_TIME)
        .await(() -> pod().filter(pod -> !pod.terminating()).isPresent());
  }

  @Test
  void restartsPodWithRevertedParameter() {
    cluster.edit(spec -> spec.protoFdMax(20_000));
    assertStartsWithDifferentConfig();

    cluster.edit(spec -> spec.protoFdMax(15_000));
    assertRecreatedWithoutDataLoss();
  }

  @Test
  @Tag("full")
  void restartsPodWithRevertedNamespace() {
    cluster.edit(spec -> spec.namespaces(List.of("test", "more")));
    assertStartsWithDifferentConfig();

    cluster.edit(spec -> spec.namespaces(List.of("test")));
    assertRecreatedWithoutDataLoss();
  }

  @Test
  @Tag("full")
  void restartsPodWithCorruptedConfig() {
    cluster.edit(spec -> spec.paused(true));
    cluster.env().user().corrupt(ObjectKind.CONFIG_MAP.kind(), "demo-0-config");
    assertStartsWithDifferentConfig();

    cluster.edit(spec -> spec.paused(false));
    assertRecreatedWithoutDataLoss();
  }

  private void assertStartsWithDifferentConfig() {
    cluster.await(() -> pod().filter(pod -> pod.pod().confReport().isPresent()).isPresent());
    StoredObject pod = pod().orElseThrow();
    assertThat(pod.pod().confReport().orElseThrow())
        .isNotEmpty()
        .isNotEqualTo(pod.annotation(ObjectNames.CONFIG_HASH).orElseThrow());
  }

  private void assertRecreatedWithoutDataLoss() {
    Uid foreign = pod().orElseThrow().uid();
    cluster.advance(SETTLE_TIME);

    assertThat(pod().orElseThrow().uid()).isNotEqualTo(foreign);
    assertThat(cluster.phase()).isEqualTo(ClusterPhase.COMPLETED);
    cluster.oracles().requireRuntimeConfig(cluster.env());
    assertThat(cluster.awaitReady().records().written()).isPositive();
  }

  private Optional<StoredObject> pod() {
    return cluster.env().user().pods().stream()
        .filter(pod -> pod.key().name().equals(POD))
        .findFirst();
  }
}
