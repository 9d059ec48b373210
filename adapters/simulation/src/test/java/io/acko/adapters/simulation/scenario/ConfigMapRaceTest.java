package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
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

/** The ConfigMap changes between a pod's creation and its init container (ADR 0046). */
class ConfigMapRaceTest {
  private static final Duration SETTLE_TIME = Duration.ofMinutes(15);
  private static final String POD = "demo-0-1";

  private final SimulationEnvironment env =
      new SimulationEnvironment(new Seed(5), 300, MeshSettings.loaded());
  private final OracleSet oracles = new OracleSet(env);
  private final SimulatedUser user = env.user();
  private final ClientLoad load = new ClientLoad(env);
  private final DurabilityOracle acknowledged = oracles.checkDurability(env, load.client());

  @BeforeEach
  void recreatePodWithoutStartingIt() {
    // The ConfigMap must change before the init container runs.
    user.spec().preflight(false);
    env.operator().start();
    user.applySpec();
    env.engine().run(SETTLE_TIME);
    load.begin();
    user.delete(Kinds.POD, POD);
    env.engine().runUntil(() -> pod().filter(pod -> !pod.terminating()).isPresent(), SETTLE_TIME);
  }

  @Test
  void restartsPodWithRevertedParameter() {
    user.spec().protoFdMax(20_000);
    assertStartsWithDifferentConfig();

    user.spec().protoFdMax(15_000);
    assertRecreatedWithoutDataLoss();
  }

  @Test
  @Tag("full")
  void restartsPodWithRevertedNamespace() {
    user.spec().namespaces(List.of("test", "more"));
    assertStartsWithDifferentConfig();

    user.spec().namespaces(List.of("test"));
    assertRecreatedWithoutDataLoss();
  }

  @Test
  @Tag("full")
  void restartsPodWithCorruptedConfig() {
    user.spec().paused(true);
    user.applySpec();
    user.corrupt(ObjectKind.CONFIG_MAP.kind(), "demo-0-config");
    assertStartsWithDifferentConfig();

    user.spec().paused(false);
    assertRecreatedWithoutDataLoss();
  }

  private void assertStartsWithDifferentConfig() {
    user.applySpec();
    env.engine()
        .runUntil(
            () -> pod().filter(pod -> !pod.pod().configFiles().isEmpty()).isPresent(), SETTLE_TIME);
    StoredObject pod = pod().orElseThrow();
    assertThat(pod.pod().configFilesHash())
        .isNotEmpty()
        .isNotEqualTo(pod.annotation(ObjectNames.CONFIG_HASH).orElseThrow());
  }

  private void assertRecreatedWithoutDataLoss() {
    Uid foreign = pod().orElseThrow().uid();
    user.applySpec();
    env.engine().run(SETTLE_TIME);

    assertThat(pod().orElseThrow().uid()).isNotEqualTo(foreign);
    assertThat(user.cluster().orElseThrow().clusterStatus().phase())
        .contains(ClusterPhase.COMPLETED);
    acknowledged.requireAll();
    oracles.requireRuntimeConfig(env);
    assertThat(oracles.violations().all()).isEmpty();
  }

  private Optional<StoredObject> pod() {
    return user.pods().stream().filter(pod -> pod.key().name().equals(POD)).findFirst();
  }
}
