package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.adapters.simulation.operator.OperatorListener;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the oracles for edits with failures can fail. Most tests write to the API server in
 * the name of the operator, so they do not depend on a fault of the real one.
 */
@Tag("full")
class EditOraclesTest {
  private static final Duration WHILE = Duration.ofMinutes(4);
  private static final ObjectKey POD =
      new ObjectKey(Kinds.POD, SimulationEnvironment.CLUSTER.namespace(), "demo-0-1");

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(3);
  private final SimulationEnvironment env = cluster.env();
  private final SimulatedKubernetes kubernetes = env.kubernetes();

  @Test
  void detectsAMinimumThatStaysTooLow() {
    cluster.spec().size(3).pvcs(true);
    cluster.start();
    env.operator()
        .injectedBug(
            new InjectedBug() {
              @Override
              public Optional<IoResponse> fakeResponse(IoRequest call) {
                return call instanceof IoRequest.SendCommands
                    ? Optional.of(new IoResponse.Executed(new StepOutcome.Unchanged()))
                    : Optional.empty();
              }
            });

    assertThat(env.aerospike().info(POD, "set-config:context=service;min-cluster-size=1"))
        .contains("ok");
    env.engine().run(WHILE);

    assertThat(violated()).contains("MinimumOracle");
  }

  @Test
  void detectsTheStopOfAPodWhoseSuccessorGetsNoAddress() {
    cluster.spec().size(2);
    cluster.start();
    JsonObject external =
        cluster
            .spec()
            .build()
            .with("aerospikeNetworkPolicy", JsonObject.of("alternateAccessType", "hostExternal"));
    cluster.edit(spec -> spec.override(external)).await(env.user()::seesDisruption);

    kubernetes.setNodesHaveExternalAddresses(false);
    env.operator()
        .addListener(
            new OperatorListener() {
              @Override
              public void onReconcileStart(ClusterKey key) {
                deleteAsOperator();
              }
            });
    env.engine().runUntil(() -> violated().contains("SuccessorOracle"), WHILE);

    assertThat(violated()).contains("SuccessorOracle");
  }

  @Test
  void aPendingPodCompetesWithTheSuccessorForItsMachine() {
    kubernetes.setNodes(kubernetes.nodes().subList(0, 2));
    kubernetes.nodes().forEach(node -> kubernetes.setCapacity(node, NodeCapacity.ONE_POD));
    cluster.spec().size(2);
    cluster.start();
    assertThat(kubernetes.obstacleToSuccessor(POD)).isEmpty();

    cluster.edit(spec -> spec.size(3)).await(() -> cluster.pods().size() == 3);

    assertThat(kubernetes.obstacleToSuccessor(POD)).isPresent();
  }

  @ParameterizedTest(name = "{0}, on PVCs: {1}")
  @CsvSource({
    "test, false, true",
    "test:demo-0-1, false, true",
    "test:updates, true, true",
    "test:updates, false, false",
    "test:demo-0-0, false, false",
    "test:evictions, false, false",
    "test:refill, false, false",
    "other, false, false"
  })
  void aConsentExcusesOnlyTheLossThatItNames(String entry, boolean pvcs, boolean excused) {
    cluster.spec().size(2).replicationFactor(1).pvcs(pvcs);
    cluster.start().writeRecords(20).stopOperator();
    env.user().annotate(DataLossOverride.ANNOTATION, entry + "@0");

    deleteAsOperator();

    assertThat(violated().contains("LastReplicaOracle")).isEqualTo(!excused);
  }

  @Test
  void aConsentForTheChangeDoesNotExcuseTheLastReplicaAfterAFailure() {
    cluster.spec().size(2);
    cluster.start().writeRecords(20);
    env.user().annotate(DataLossOverride.ANNOTATION, "test@0");
    kubernetes.setSchedulable("demo-0-0", false);
    cluster.deletePod("demo-0-0").advance(WHILE);

    deleteAsOperator();

    assertThat(violated()).contains("LastReplicaOracle");
  }

  @ParameterizedTest(name = "the file is renamed: {0}")
  @ValueSource(booleans = {false, true})
  void detectsTheDeletionOfACrashedPodWhoseSuccessorStartsEmpty(boolean renamed) {
    cluster.spec().size(2).replicationFactor(1).pvcs(true);
    cluster.start().writeRecords(20).advance(Duration.ofSeconds(5)).stopOperator();
    if (renamed) {
      kubernetes
          .store()
          .edit(
              StoreWriter.USER,
              POD.sibling(Kinds.CONFIG_MAP, "demo-0-config"),
              WriteCondition.ANY,
              EditOraclesTest::withRenamedFile);
    }
    cluster.crashPod(POD.name());

    deleteAsOperator();

    assertThat(violated().contains("LastReplicaOracle")).isEqualTo(renamed);
  }

  @ParameterizedTest(name = "the report is hidden: {0}")
  @ValueSource(booleans = {false, true})
  void detectsUnflushedWritesThatAreLostWithoutAReport(boolean hidden) {
    cluster.spec().size(2).pvcs(true);
    cluster.start().advance(WHILE).writeRecords(20);
    if (hidden) {
      env.operator()
          .injectedBug(
              InjectedBugs.alteringStatus(
                  status -> status.toBuilder().problems(List.of()).build()));
    }

    cluster.crashPod("demo-0-0").crashPod("demo-0-1");
    env.engine().runUntil(() -> violated().contains("RecentWritesOracle"), WHILE.multipliedBy(4));

    assertThat(violated().contains("RecentWritesOracle")).isEqualTo(hidden);
  }

  private static JsonObject withRenamedFile(JsonObject configMap) {
    String conf =
        configMap.text("data", "aerospike.conf").orElseThrow().replace("test.dat", "new.dat");
    return configMap.with("data", configMap.map("data").with("aerospike.conf", JsonValue.of(conf)));
  }

  private void deleteAsOperator() {
    kubernetes.store().delete(StoreWriter.OPERATOR, POD, WriteCondition.ANY);
  }

  private List<String> violated() {
    return cluster.oracles().violations().all().stream().map(OracleViolation::oracle).toList();
  }
}
