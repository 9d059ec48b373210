package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.oracle.RuntimeConfigOracle;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes of log levels and of the replication factor with {@code enableDynamicConfigUpdate}. */
class DynamicChangeTest {
  private final SimulationEnvironment env =
      new SimulationEnvironment(new Seed(1), 300, MeshSettings.loaded());
  private final OracleSet oracles = new OracleSet(env);
  private final SpecBuilder spec = env.user().spec().dynamicConfig(true);
  private final Set<ClusterPhase> phases = EnumSet.noneOf(ClusterPhase.class);
  private List<Uid> pods = List.of();

  @BeforeEach
  void start() {
    env.operator().start();
    complete();
    pods = uids();
  }

  @Test
  void logLevelsChangeAndRevertWithoutRestart() {
    for (List<String> lines :
        List.<List<String>>of(
            List.of("any warning"),
            List.of("any warning", "hb debug"),
            List.of("any info", "hb debug"),
            List.of("hb debug", "any info"),
            List.of("any info"),
            List.of("migrate detail"),
            List.of())) {
      spec.logLevels(lines);
      complete();
      assertAppliedWithoutRestart();
    }
    assertThat(phases).doesNotContain(ClusterPhase.ROLLING_RESTART);
  }

  @Test
  @Tag("full")
  void recreatedPodStartsWithTheChangedValues() {
    spec.logLevels(List.of("any warning", "hb debug")).replicationFactor(3);
    complete();
    assertAppliedWithoutRestart();

    spec.operation("PodRestart", "one", env.user().pods().getFirst().key().name());
    complete();
    assertThat(uids()).isNotEqualTo(pods);
    pods = uids();
    assertAppliedWithoutRestart();

    spec.logLevels(List.of()).replicationFactor(2);
    complete();
    assertAppliedWithoutRestart();
  }

  @ParameterizedTest(name = "revert: {0}")
  @ValueSource(booleans = {true, false})
  @Tag("full")
  void secondChangeDuringMigrationsRestartsNoPod(boolean revert) {
    spec.replicationFactor(3).logLevels(List.of("any warning"));
    env.user().applySpec();
    await(() -> status().migration().filter(one -> one.remainingPartitions() > 0).isPresent());
    env.engine().run(Duration.ofSeconds(10));
    assertThat(status().phase().orElseThrow()).isNotEqualTo(ClusterPhase.COMPLETED);

    spec.replicationFactor(revert ? 2 : 3).logLevels(revert ? List.of() : List.of("hb debug"));
    complete();
    assertAppliedWithoutRestart();
  }

  private void assertAppliedWithoutRestart() {
    env.engine().run(Duration.ofMinutes(10));
    new RuntimeConfigOracle(env.kubernetes().store(), env.aerospike(), oracles.violations())
        .requireDesiredConfig();
    assertThat(oracles.violations().all()).isEmpty();
    assertThat(uids()).isEqualTo(pods);
    assertThat(status().condition(ConditionType.REVISION_PENDING)).isEmpty();
  }

  private void complete() {
    env.user().applySpec();
    await(
        () -> {
          status().phase().ifPresent(phases::add);
          return status().observedGeneration() == env.user().cluster().orElseThrow().generation()
              && status().phase().equals(Optional.of(ClusterPhase.COMPLETED));
        });
  }

  private void await(SimulationEngine.Condition condition) {
    assertThat(env.engine().runUntil(condition, Duration.ofHours(1)))
        .as(() -> status().phaseReason())
        .isTrue();
  }

  private ClusterStatus status() {
    return env.user().cluster().orElseThrow().clusterStatus();
  }

  private List<Uid> uids() {
    return env.user().pods().stream().map(StoredObject::uid).toList();
  }
}
