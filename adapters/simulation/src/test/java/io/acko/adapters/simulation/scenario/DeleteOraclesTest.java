package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.oracle.Exemption;
import io.acko.adapters.simulation.oracle.ResurrectionOracle;
import io.acko.domain.observation.StartupFiles;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks that the exemptions for deleted records excuse no more than the guarantees list. */
@SimulationTest
class DeleteOraclesTest {
  private static final String POD = "demo-0-1";
  private static final Duration OBSERVED = Duration.ofMinutes(2);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(/* seed= */ 5, MeshSettings.slow());

  @Test
  void detectsPodThatCouldHaveStartedEmpty() {
    start();
    cluster.expectViolations("ResurrectionOracle").stopOperator();
    withdrawPermission();

    cluster.deletePod(POD).advance(OBSERVED);

    assertThat(cluster.oracles().exemptions().counts()).doesNotContainKey(Exemption.COLD_START);
    cluster.startOperator().advance(OBSERVED).awaitReady();
  }

  @Test
  void excusesStartAfterASecondFailure() {
    start();

    cluster.crashPod(POD).crashPod("demo-0-2").advance(OBSERVED).awaitReady();

    assertThat(cluster.oracles().exemptions().counts()).containsKey(Exemption.COLD_START);
  }

  @Test
  void detectsRejoinWithoutAReport() {
    ResurrectionOracle oracle = start();
    List<String> keys = write("later-");
    cluster.isolatePod(POD, OBSERVED).advance(Duration.ofSeconds(10)).stopOperator();
    delete(keys, oracle);

    cluster.expectViolations("ReturnReportOracle").advance(OBSERVED.multipliedBy(2));
    assertThat(cluster.env().aerospike().mesh().running())
        .allMatch(server -> server.isStableMemberOf(3));
    cluster.oracles().endedInAnyState();

    assertThat(cluster.oracles().violations().all().toString()).contains("has rejoined");
    cluster.startOperator().advance(OBSERVED).awaitReady();
  }

  private ResurrectionOracle start() {
    ResurrectionOracle oracle = cluster.oracles().checkDeletes(cluster.env());
    cluster.spec().pvcs(true);
    cluster.create().awaitReady();
    delete(write("first-"), oracle);
    cluster.advance(OBSERVED);
    return oracle;
  }

  /** Leaves the ConfigMap as an operator would that never lets a pod start empty. */
  private void withdrawPermission() {
    cluster
        .env()
        .kubernetes()
        .store()
        .edit(
            StoreWriter.OPERATOR,
            cluster.env().kubernetes().store().list(Kinds.CONFIG_MAP).iterator().next().key(),
            WriteCondition.ANY,
            map -> map.with("data", map.map("data").without(StartupFiles.SURPLUS_NAMESPACES)));
  }

  private List<String> write(String prefix) {
    List<String> keys = IntStream.range(0, 30).mapToObj(i -> prefix + i).toList();
    keys.forEach(key -> path().write(key, "value", cluster.env().engine().now().toEpochMilli()));
    return keys;
  }

  private void delete(List<String> keys, ResurrectionOracle oracle) {
    for (String key : keys) {
      assertThat(path().delete("", key)).isInstanceOf(DataPath.Write.Acked.class);
      oracle.deleted("", key);
    }
  }

  private DataPath path() {
    SimulationEnvironment env = cluster.env();
    return env.aerospike().through(env.user().pods().getFirst().key(), "test").orElseThrow();
  }
}
