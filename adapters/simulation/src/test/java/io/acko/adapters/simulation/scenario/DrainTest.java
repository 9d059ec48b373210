package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.AuditResult;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.api.Pod;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.engine.decision.ChoiceScript;
import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Drains Kubernetes nodes under an in-memory cluster with slow migrations (B001). */
@SimulationTest
class DrainTest {
  private static final Duration TIMEOUT = Duration.ofHours(1);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7, MeshSettings.slow());
  private final SimulationEnvironment env = cluster.env();
  private final EvictionApi evictions = new EvictionApi(env.kubernetes().store());

  @BeforeEach
  void start() {
    cluster.spec().size(5);
    cluster.start().startTraffic().advance(Duration.ofMinutes(1));
  }

  @Test
  @Tag("B001")
  void blocksSecondEvictionUntilMigrationsFinish() {
    assertThat(evicted("demo-0-4")).as("a stable cluster can be drained").isTrue();
    awaitReadyWithOldProbe();
    assertThat(cluster.isTrue(ConditionType.MIGRATION_COMPLETE)).isFalse();

    assertThat(evicted("demo-0-3")).as("all pods are ready but still migrating").isFalse();
    assertThat(cluster.condition(ConditionType.DATA_AT_RISK))
        .as("an allowed drain is routine")
        .isEmpty();

    cluster.await(() -> evicted("demo-0-3"));
    assertThat(cluster.condition(ConditionType.DATA_AT_RISK)).as("at that moment").isEmpty();
    cluster.awaitPhase(ClusterPhase.COMPLETED).advance(Duration.ofMinutes(2));
    assertThat(cluster.awaitReady().records().written()).isPositive();
  }

  /** Control for the test above: a deletion bypasses the PDB. */
  @Test
  void reportsPossibleDataLossAfterDeletion() {
    assertThat(evicted("demo-0-4")).isTrue();
    awaitReadyWithOldProbe();

    cluster.deletePod("demo-0-3");
    cluster.await(
        () ->
            cluster
                .condition(ConditionType.DATA_AT_RISK)
                .filter(risk -> risk.reason().equals("RecordsMayBeLost"))
                .isPresent());

    assertThat(cluster.condition(ConditionType.DATA_AT_RISK).orElseThrow().message())
        .contains("demo-0-3", "demo-0-4");
    cluster.acceptDataLoss("test");
  }

  @Test
  @Tag("full")
  void drainBlocksAndReleasesPdbThenStaysIdle() {
    assertThat(evicted("demo-0-4")).isTrue();
    long before = budgetVersion();
    cluster.await(() -> most() == 0);
    cluster.await(() -> most() == 1);
    long after = budgetVersion();
    assertThat(after).isNotEqualTo(before);

    cluster.advance(Duration.ofMinutes(2));
    long writes = cluster.apiWrites();
    cluster.advance(Duration.ofHours(1));

    assertThat(cluster.apiWrites()).isEqualTo(writes);
    assertThat(budgetVersion()).isEqualTo(after);
  }

  @Test
  @Tag("full")
  void onlyPdbBlocksRandomEvictions() {
    // The test deletes the PDB, to show that it was the only obstacle.
    cluster.expectViolations("EvictionOracle");
    ClientLoad many = new ClientLoad(env, "test", 1_000, TIMEOUT, "many");
    many.fill();
    cluster.edit(spec -> spec.image("aerospike:ce-8.1.2.0"));
    env.faultScheduler()
        .replay(
            ChoiceScript.NONE.action("pod faults", 1, "PT0S", "POD_EVICTED", "pod", "demo-0-0"));
    cluster.await(() -> !new TrueClusterHealth(env).isHealthy());
    new PodFaults(env).plan(1, TIMEOUT);
    cluster.advance(Duration.ofSeconds(2));
    assertThat(env.faultScheduler().fired()).isEmpty();

    env.operator().lease().setHeld(false);
    cluster.advance(Duration.ofSeconds(1));
    env.user().delete("PodDisruptionBudget", budget().key().name());
    cluster.await(() -> !env.faultScheduler().fired().isEmpty());

    cluster.advance(Duration.ofMinutes(10));
    assertThat(many.lost()).isNotEmpty();
    cluster.acceptDataLoss("test");
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void drainsLoseNoRecordWhileTheSpecIsNotApplied(NodeDrains.Mode mode) {
    assertThat(new NodeDrains(env).run(mode, 3, TIMEOUT)).isEqualTo(3);

    cluster.await(() -> new TrueClusterHealth(env).isHealthy());
    assertThat(cluster.client().client().audit())
        .isNotEmpty()
        .hasOnlyElementsOfType(AuditResult.Kept.class);
  }

  @Test
  @Tag("full")
  void blocksSecondEvictionWithoutTheOperatorWhileARackHasNoPod() {
    cluster.edit(spec -> spec.racks(5));
    cluster.await(() -> env.kubernetes().store().list(Kinds.STATEFUL_SET).size() == 5);
    cluster.advance(TIMEOUT);
    cluster.stopOperator();
    assertThat(evicted("demo-1-0")).isTrue();

    cluster.await(() -> env.kubernetes().store().get(key("demo-1-0")).isEmpty());

    assertThat(evicted("demo-2-0")).isFalse();
  }

  @Test
  @Tag("full")
  void detectsPdbThatIsFrozenWhileTheBreakerIsOpen() {
    cluster.expectViolations("PdbOracle", "EvictionOracle");
    SafetyBugs.pdbFrozenWhileOpen().apply(env);

    new NodeDrains(env).run(NodeDrains.Mode.BREAKER_OPEN, 3, TIMEOUT);

    cluster.acceptDataLoss("test");
  }

  /** The PDB alone must protect pods whose probe does not wait for migrations, such as ACKO's. */
  private void awaitReadyWithOldProbe() {
    env.kubernetes().setJoinCheck(_ -> true);
    cluster.await(() -> cluster.pods().stream().filter(Pod::ready).count() == 5);
  }

  private boolean evicted(String pod) {
    WriteResponse response = evictions.evict(StoreWriter.DRAIN, key(pod), WriteCondition.ANY);
    return !(response instanceof WriteResponse.Rejected);
  }

  private static ObjectKey key(String pod) {
    return new ObjectKey(Kinds.POD, SimulationEnvironment.CLUSTER.namespace(), pod);
  }

  private StoredObject budget() {
    return env.kubernetes().store().list("PodDisruptionBudget").iterator().next();
  }

  private int most() {
    return EvictionApi.blocksAll(budget())
        ? 0
        : budget().spec().integer("maxUnavailable").orElse(-1);
  }

  private long budgetVersion() {
    return budget().version();
  }
}
