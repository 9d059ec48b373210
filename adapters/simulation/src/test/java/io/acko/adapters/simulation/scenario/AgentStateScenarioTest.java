package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.domain.observation.AgentWait;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The status quotes the agents. A policy that blocks their port costs only those explanations. */
@SimulationTest
class AgentStateScenarioTest {
  private static final String POD = "demo-0-1";
  private static final Duration SETTLED = Duration.ofMinutes(3);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(/* seed= */ 5, MeshSettings.slow());

  @ParameterizedTest(name = "blocked: {0}")
  @ValueSource(booleans = {false, true})
  void statusSaysThatAPodWaitsForItsCopies(boolean isBlocked) {
    start(isBlocked);

    cluster.crashPod(POD);

    String text =
        isBlocked ? "is loading its data, or waits" : AgentWait.forCopies("test", List.of()).text();
    cluster.await(() -> cluster.status().problems().toString().contains(text));
    cluster.advance(SETTLED).awaitReady();
    assertThat(cluster.deletes().returned()).isZero();
    assertThat(cluster.records().lost()).isZero();
  }

  @ParameterizedTest(name = "blocked: {0}")
  @ValueSource(booleans = {false, true})
  void statusSaysWhyAPodKeptItsRecords(boolean isBlocked) {
    start(isBlocked);

    cluster.crashPod("demo-0-0").crashPod(POD).advance(SETTLED);

    String message =
        cluster.status().problem(Reason.DELETED_RECORDS_MAY_HAVE_RETURNED).orElseThrow().message();
    assertThat(message.contains(POD + " kept its records, because ")).isEqualTo(!isBlocked);
    assertThat(cluster.pods()).allMatch(pod -> pod.ready());
    long writes = cluster.apiWrites();
    assertThat(cluster.advance(Duration.ofMinutes(30)).apiWrites()).isEqualTo(writes);
  }

  @Test
  void podLearnsFromAnotherAgentThatNoProofCanCome() {
    start(/* isBlocked= */ false);
    List<String> log = new ArrayList<>();
    cluster.env().aerospike().agents().onLog((_, line) -> log.add(line));
    cluster.env().aerospike().waitSilently();

    cluster.pods().forEach(pod -> cluster.crashPod(pod.name()));
    cluster.advance(SETTLED);

    assertThat(log).anyMatch(line -> line.matches(".*keeps its records: \\S+ has restarted"));
    assertThat(cluster.records().lost()).isZero();
  }

  private void start(boolean isBlocked) {
    if (isBlocked) {
      cluster.env().aerospike().agents().states().block();
    }
    cluster.spec().pvcs(true);
    cluster.create().awaitReady().writeRecords(100).advance(SETTLED);
    cluster.deleteRecords(50).advance(SETTLED);
  }
}
