package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.decision.ChoiceScript;
import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Condition;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * B001: hosts are drained one after the other while the servers, which keep all in memory, take
 * minutes to give a new one its records.
 */
class DrainTest {
  private static final Duration PATIENCE = Duration.ofHours(1);

  private final SimulationEnvironment stage =
      new SimulationEnvironment(new Seed(7), 300, MeshSettings.slow());
  private final OracleSet jury = new OracleSet(stage);
  private final ClientLoad load = new ClientLoad(stage);
  private final DurabilityOracle acknowledged = jury.judge(stage, load.client());
  private final EvictionApi evictions = new EvictionApi(stage.kubernetes().store());

  DrainTest() {
    stage.user().sheet().size(5);
    stage.operator().start();
    stage.user().applySheet();
    await("made", () -> phase().equals(Optional.of(ClusterPhase.COMPLETED)));
    load.begin();
    stage.world().run(Duration.ofMinutes(1));
  }

  @Test
  @Tag("B001")
  void aSecondPodIsNotEvictedBeforeTheFirstHasItsRecordsBack() {
    assertThat(evicted("demo-0-4")).as("a cluster at rest can be drained").isTrue();
    await("ready again", () -> stage.user().pods().stream().filter(DrainTest::ready).count() == 5);
    assertThat(truth(ConditionType.MIGRATION_COMPLETE)).isNotEqualTo(Status.TRUE);

    assertThat(evicted("demo-0-3")).as("all are ready, and the new one fills").isFalse();
    assertThat(truth(ConditionType.DATA_AT_RISK))
        .as("what a deletion would cost")
        .isEqualTo(Status.TRUE);

    await("let go in the end", () -> evicted("demo-0-3"));
    assertThat(condition(ConditionType.DATA_AT_RISK)).as("at that moment").isEmpty();
    await("whole", () -> phase().equals(Optional.of(ClusterPhase.COMPLETED)));
    stage.world().run(Duration.ofMinutes(2));
    acknowledged.requireAll();
    assertThat(jury.findings().all()).isEmpty();
  }

  /** That the test above can fail: what the budget holds back loses records. */
  @Test
  void aDeletionAsksNobodyAndTheStatusSaysWhatItMayHaveCost() {
    assertThat(evicted("demo-0-4")).isTrue();
    await("ready again", () -> stage.user().pods().stream().filter(DrainTest::ready).count() == 5);

    stage.kubernetes().store().delete(StoreWriter.USER, key("demo-0-3"), WriteCondition.ANY);
    await(
        "told",
        () ->
            condition(ConditionType.DATA_AT_RISK)
                .filter(risk -> risk.reason().equals("RecordsMayBeLost"))
                .isPresent());

    assertThat(condition(ConditionType.DATA_AT_RISK).orElseThrow().message())
        .contains("demo-0-3", "demo-0-4");
  }

  @Test
  void aDrainCostsTwoWritesOfTheBudgetAndThenNone() {
    assertThat(evicted("demo-0-4")).isTrue();
    long before = budgetVersion();
    await("held", () -> most() == 0);
    await("let go", () -> most() == 1);
    long after = budgetVersion();
    assertThat(after).isNotEqualTo(before);

    stage.world().run(Duration.ofMinutes(2));
    long writes = stage.kubernetes().front().calls();
    stage.world().run(Duration.ofHours(1));

    assertThat(stage.kubernetes().front().calls()).isEqualTo(writes);
    assertThat(budgetVersion()).isEqualTo(after);
  }

  @Test
  void theDrainOfARandomWorldIsHeldBackByTheBudgetAlone() {
    ClientLoad many = new ClientLoad(stage, "test", 1_000, PATIENCE, "many");
    many.fill();
    stage.user().sheet().image("aerospike:ce-8.1.2.0");
    stage.user().applySheet();
    stage
        .decider()
        .follow(ChoiceScript.NONE.deed("pod faults", 1, "PT0S", "POD_EVICTED", "pod", "demo-0-0"));
    await("one is taken", () -> !new TrueClusterHealth(stage).holds());
    new PodFaults(stage).plan(1, PATIENCE);
    stage.world().run(Duration.ofSeconds(2));
    assertThat(stage.decider().fired()).isEmpty();

    stage.user().sheet().paused(true);
    stage.user().applySheet();
    stage.world().run(Duration.ofSeconds(1));
    stage.user().delete("PodDisruptionBudget", budget().key().name());
    await("evicted", () -> !stage.decider().fired().isEmpty());

    stage.world().run(Duration.ofMinutes(10));
    assertThat(many.lost()).isNotEmpty();
  }

  private boolean evicted(String pod) {
    WriteResponse answer = evictions.evict(StoreWriter.USER, key(pod), WriteCondition.ANY);
    return !(answer instanceof WriteResponse.Rejected);
  }

  private static ObjectKey key(String pod) {
    return new ObjectKey(Kinds.POD, SimulationEnvironment.CLUSTER.namespace(), pod);
  }

  private StoredObject budget() {
    return stage.kubernetes().store().list("PodDisruptionBudget").iterator().next();
  }

  private int most() {
    return budget().spec().get("maxUnavailable").flatMap(most -> most.asInteger()).orElse(-1);
  }

  private long budgetVersion() {
    return budget().version();
  }

  private static boolean ready(StoredObject pod) {
    return pod.pod().ready() && !pod.terminating();
  }

  private Optional<ClusterPhase> phase() {
    return stage.user().cluster().flatMap(one -> one.clusterStatus().phase());
  }

  private Optional<Condition> condition(ConditionType type) {
    return stage.user().cluster().flatMap(one -> one.clusterStatus().condition(type));
  }

  private Status truth(ConditionType type) {
    return condition(type).map(Condition::truth).orElse(Status.UNKNOWN);
  }

  private void await(String what, BooleanSupplier done) {
    assertThat(stage.world().runUntil(done::getAsBoolean, PATIENCE)).as(what).isTrue();
  }
}
