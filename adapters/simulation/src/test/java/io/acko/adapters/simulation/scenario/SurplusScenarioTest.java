package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.api.Deletes;
import io.acko.adapters.simulation.api.SimulatedCluster;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.domain.observation.AgentWait;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A pod starts empty exactly if the running servers hold every replica without it. */
@SimulationTest
class SurplusScenarioTest {
  private static final String POD = "demo-0-1";
  private static final String PEER = "demo-0-0";
  private static final int DELETED = 60;
  private static final Duration OBSERVED = Duration.ofMinutes(2);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(/* seed= */ 5, MeshSettings.slow());
  private int erasures;

  enum Stop {
    UPGRADE,
    DRAIN,
    DELETION,
    CRASH,
    CRASH_WITHOUT_OPERATOR;

    void hit(SimulatedCluster cluster) {
      switch (this) {
        case UPGRADE -> cluster.setImage("aerospike:ce-8.1.2.6");
        case DRAIN -> cluster.drainNode(POD);
        case DELETION -> cluster.deletePod(POD);
        case CRASH -> cluster.crashPod(POD);
        case CRASH_WITHOUT_OPERATOR ->
            cluster.stopOperator().crashPod(POD).advance(Duration.ofMinutes(20)).startOperator();
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void deletedRecordsStayDeleted(Stop stop) {
    start(_ -> {});

    stop.hit(cluster);
    settle();

    assertThat(erasures).isEqualTo(stop == Stop.UPGRADE ? 3 : 1);
    assertThat(cluster.deletes()).isEqualTo(new Deletes(DELETED, 0));
    assertThat(cluster.status().problems()).noneMatch(Problem::needsPerson);
    assertThat(cluster.events()).noneMatch(event -> event.reason().startsWith("DeletedRecords"));
  }

  @Test
  void plannedRestartEmptiesPodsThatCouldServeAlone() {
    start(_ -> {});
    cluster.patch("spec: {aerospikeConfig: {service: {min-cluster-size: 1}}}");
    settle();
    erasures = 0;

    Stop.UPGRADE.hit(cluster);
    settle();

    assertThat(erasures).isEqualTo(3);
    assertThat(cluster.deletes()).isEqualTo(new Deletes(DELETED, 0));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void serverThatWasCutOffDuringTheDeletesIsRestartedOrReported(boolean hasOperator) {
    start(_ -> {});
    cluster.writeRecords(DELETED).isolatePod(POD, Duration.ofMinutes(20));
    cluster.advance(Duration.ofSeconds(10));
    if (!hasOperator) {
      cluster.stopOperator();
    }

    cluster.deleteRecords(DELETED).advance(Duration.ofMinutes(21));
    if (!hasOperator) {
      cluster.startOperator();
    }
    settle();

    assertThat(erasures).isEqualTo(hasOperator ? 1 : 0);
    assertThat(cluster.deletes().returned() > 0).isEqualTo(!hasOperator);
    assertThat(cluster.status().problem(Reason.DELETED_RECORDS_MAY_HAVE_RETURNED).isPresent())
        .isEqualTo(!hasOperator);
  }

  @Test
  void statusNamesTheWait() {
    start(_ -> {});

    cluster.crashPod(POD);

    cluster.await(
        () ->
            cluster.status().problems().stream()
                .anyMatch(
                    one -> one.message().contains(AgentWait.forCopies("test", List.of()).text())));
    assertThat(erasures).isZero();
  }

  @Test
  void podKeepsItsRecordsIfAnotherPodFailsWhileItWaits() {
    start(_ -> {});
    cluster.crashPod(POD).advance(Duration.ofSeconds(15));
    assertThat(cluster.env().aerospike().mesh().running()).hasSize(2);

    cluster.crashPod(PEER);
    settle();

    assertThat(erasures).isZero();
    assertReported();
  }

  @Test
  void podWithTheOnlyReplicaKeepsIt() {
    start(spec -> spec.replicationFactor(1));

    cluster.crashPod(POD);
    settle();

    assertThat(erasures).isZero();
    assertReported();
  }

  @Test
  void podKeepsItsRecordsWithNoMorePodsThanReplicas() {
    start(spec -> spec.size(2));

    cluster.deletePod(POD);
    settle();

    assertThat(erasures).isZero();
    assertReported();
  }

  @Test
  void podDoesNotWaitIfTheOthersHaveNoRoom() {
    start(_ -> {});
    cluster.fill(0.6).advance(OBSERVED);

    cluster.deletePod(POD);
    settle();

    assertThat(erasures).isZero();
    assertThat(cluster.events("StopWrites")).isEmpty();
    assertReported();
  }

  @Test
  void explicitKeepTurnsItOff() {
    start(_ -> {});
    cluster.patch("spec: {lifecycle: {onPlannedRestart: Keep}}").advance(OBSERVED);

    cluster.crashPod(POD);
    settle();

    assertThat(erasures).isZero();
    assertThat(cluster.deletes().returned()).isPositive();
  }

  private void start(Consumer<SpecBuilder> change) {
    change.accept(cluster.spec().pvcs(true));
    cluster.create().awaitReady().writeRecords(2 * DELETED).advance(OBSERVED);
    cluster.deleteRecords(DELETED).advance(OBSERVED);
    cluster
        .env()
        .aerospike()
        .mesh()
        .listen(
            new MeshListener() {
              @Override
              public void erased(String volume, List<NodeNamespace> data) {
                erasures += data.size();
              }
            });
  }

  private void settle() {
    cluster.advance(OBSERVED).awaitReady().advance(OBSERVED);
  }

  private void assertReported() {
    assertThat(cluster.deletes().returned()).isPositive();
    assertThat(cluster.status().problem(Reason.DELETED_RECORDS_MAY_HAVE_RETURNED)).isPresent();
  }
}
