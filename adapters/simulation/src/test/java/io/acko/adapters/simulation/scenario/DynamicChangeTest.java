package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes of log levels and of the replication factor with {@code enableDynamicConfigUpdate}. */
@SimulationTest
class DynamicChangeTest {
  private final WhiteBoxCluster cluster = new WhiteBoxCluster(1, MeshSettings.loaded());
  private final SpecBuilder spec = cluster.spec().dynamicConfig(true);

  private List<String> pods = List.of();

  @BeforeEach
  void start() {
    cluster.start();
    pods = cluster.podUids();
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
    assertThat(cluster.timeline())
        .anyMatch(line -> line.contains("phase Completed"))
        .noneMatch(line -> line.contains("phase RollingRestart"));
  }

  @Test
  @Tag("full")
  void recreatedPodStartsWithTheChangedValues() {
    spec.logLevels(List.of("any warning", "hb debug")).replicationFactor(3);
    complete();
    assertAppliedWithoutRestart();

    spec.operation("PodRestart", "one", cluster.pods().getFirst().name());
    complete();
    assertThat(cluster.podUids()).isNotEqualTo(pods);
    pods = cluster.podUids();
    assertAppliedWithoutRestart();

    spec.logLevels(List.of()).replicationFactor(2);
    complete();
    assertAppliedWithoutRestart();
  }

  @ParameterizedTest(name = "revert: {0}")
  @ValueSource(booleans = {true, false})
  @Tag("full")
  void secondChangeDuringMigrationsRestartsNoPod(boolean revert) {
    cluster.edit(it -> it.replicationFactor(3).logLevels(List.of("any warning")));
    cluster.await(
        () ->
            cluster.status().migration().filter(one -> one.remainingPartitions() > 0).isPresent());
    cluster.advance(Duration.ofSeconds(10));
    assertThat(cluster.phase()).isNotEqualTo(ClusterPhase.COMPLETED);

    spec.replicationFactor(revert ? 2 : 3).logLevels(revert ? List.of() : List.of("hb debug"));
    complete();
    assertAppliedWithoutRestart();
  }

  private void assertAppliedWithoutRestart() {
    cluster.advance(Duration.ofMinutes(10));
    cluster.oracles().requireRuntimeConfig(cluster.env());
    assertThat(cluster.podUids()).isEqualTo(pods);
    assertThat(cluster.condition(ConditionType.REVISION_PENDING)).isEmpty();
  }

  private void complete() {
    cluster.edit(_ -> {}).awaitReady();
  }
}
