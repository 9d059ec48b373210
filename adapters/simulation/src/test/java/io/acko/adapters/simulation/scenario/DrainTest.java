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
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Condition;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Drains Kubernetes nodes under an in-memory cluster with slow migrations (B001). */
class DrainTest {
  private static final Duration TIMEOUT = Duration.ofHours(1);

  private final SimulationEnvironment env =
      new SimulationEnvironment(new Seed(7), 300, MeshSettings.slow());
  private final OracleSet oracles = new OracleSet(env);
  private final ClientLoad load = new ClientLoad(env);
  private final DurabilityOracle acknowledged = oracles.checkDurability(env, load.client());
  private final EvictionApi evictions = new EvictionApi(env.kubernetes().store());

  DrainTest() {
    env.user().spec().size(5);
    env.operator().start();
    env.user().applySpec();
    await("made", () -> phase().equals(Optional.of(ClusterPhase.COMPLETED)));
    load.begin();
    env.engine().run(Duration.ofMinutes(1));
  }

  @Test
  @Tag("B001")
  void blocksSecondEvictionUntilMigrationsFinish() {
    assertThat(evicted("demo-0-4")).as("a stable cluster can be drained").isTrue();
    awaitReadyWithOldProbe();
    assertThat(truth(ConditionType.MIGRATION_COMPLETE)).isNotEqualTo(Status.TRUE);

    assertThat(evicted("demo-0-3")).as("all pods are ready but still migrating").isFalse();
    assertThat(condition(ConditionType.DATA_AT_RISK)).as("an allowed drain is routine").isEmpty();

    await("eviction allowed", () -> evicted("demo-0-3"));
    assertThat(condition(ConditionType.DATA_AT_RISK)).as("at that moment").isEmpty();
    await("whole", () -> phase().equals(Optional.of(ClusterPhase.COMPLETED)));
    env.engine().run(Duration.ofMinutes(2));
    acknowledged.requireAll();
    assertThat(oracles.violations().all()).isEmpty();
  }

  /** Control for the test above: a deletion bypasses the PDB. */
  @Test
  void reportsPossibleDataLossAfterDeletion() {
    assertThat(evicted("demo-0-4")).isTrue();
    awaitReadyWithOldProbe();

    env.kubernetes().store().delete(StoreWriter.USER, key("demo-0-3"), WriteCondition.ANY);
    await(
        "reported",
        () ->
            condition(ConditionType.DATA_AT_RISK)
                .filter(risk -> risk.reason().equals("RecordsMayBeLost"))
                .isPresent());

    assertThat(condition(ConditionType.DATA_AT_RISK).orElseThrow().message())
        .contains("demo-0-3", "demo-0-4");
  }

  @Test
  @Tag("full")
  void drainBlocksAndReleasesPdbThenStaysIdle() {
    assertThat(evicted("demo-0-4")).isTrue();
    long before = budgetVersion();
    await("held", () -> most() == 0);
    await("released", () -> most() == 1);
    long after = budgetVersion();
    assertThat(after).isNotEqualTo(before);

    env.engine().run(Duration.ofMinutes(2));
    long writes = env.kubernetes().api().calls();
    env.engine().run(Duration.ofHours(1));

    assertThat(env.kubernetes().api().calls()).isEqualTo(writes);
    assertThat(budgetVersion()).isEqualTo(after);
  }

  @Test
  @Tag("full")
  void onlyPdbBlocksRandomEvictions() {
    ClientLoad many = new ClientLoad(env, "test", 1_000, TIMEOUT, "many");
    many.fill();
    env.user().spec().image("aerospike:ce-8.1.2.0");
    env.user().applySpec();
    env.faultScheduler()
        .replay(
            ChoiceScript.NONE.action("pod faults", 1, "PT0S", "POD_EVICTED", "pod", "demo-0-0"));
    await("a pod is disrupted", () -> !new TrueClusterHealth(env).isHealthy());
    new PodFaults(env).plan(1, TIMEOUT);
    env.engine().run(Duration.ofSeconds(2));
    assertThat(env.faultScheduler().fired()).isEmpty();

    env.operator().lease().setHeld(false);
    env.engine().run(Duration.ofSeconds(1));
    env.user().delete("PodDisruptionBudget", budget().key().name());
    await("evicted", () -> !env.faultScheduler().fired().isEmpty());

    env.engine().run(Duration.ofMinutes(10));
    assertThat(many.lost()).isNotEmpty();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void drainsLoseNoRecordWhileTheSpecIsNotApplied(NodeDrains.Mode mode) {
    assertThat(new NodeDrains(env).run(mode, 3, TIMEOUT)).isEqualTo(3);

    await("healthy", () -> new TrueClusterHealth(env).isHealthy());
    acknowledged.requireAll();
    assertThat(oracles.violations().all()).isEmpty();
  }

  @Test
  @Tag("full")
  void blocksSecondEvictionWithoutTheOperatorWhileARackHasNoPod() {
    env.user().spec().racks(5);
    env.user().applySpec();
    await("one pod per rack", () -> env.kubernetes().store().list(Kinds.STATEFUL_SET).size() == 5);
    env.engine().run(TIMEOUT);
    env.operator().stop();
    assertThat(evicted("demo-1-0")).isTrue();

    await("deleted", () -> env.kubernetes().store().get(key("demo-1-0")).isEmpty());

    assertThat(evicted("demo-2-0")).isFalse();
  }

  @Test
  void detectsPdbThatIsFrozenWhileTheBreakerIsOpen() {
    SafetyBugs.pdbFrozenWhileOpen().apply(env);

    new NodeDrains(env).run(NodeDrains.Mode.BREAKER_OPEN, 3, TIMEOUT);

    assertThat(oracles.violations().all())
        .extracting(OracleViolation::oracle)
        .contains("PdbOracle", "EvictionOracle");
  }

  /** The PDB alone must protect pods whose probe does not wait for migrations, such as ACKO's. */
  private void awaitReadyWithOldProbe() {
    env.kubernetes().setJoinCheck(_ -> true);
    await("ready again", () -> env.user().pods().stream().filter(DrainTest::ready).count() == 5);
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
    return budget().spec().get("maxUnavailable").flatMap(most -> most.asInteger()).orElse(-1);
  }

  private long budgetVersion() {
    return budget().version();
  }

  private static boolean ready(StoredObject pod) {
    return pod.pod().ready() && !pod.terminating();
  }

  private Optional<ClusterPhase> phase() {
    return env.user().cluster().flatMap(one -> one.clusterStatus().phase());
  }

  private Optional<Condition> condition(ConditionType type) {
    return env.user().cluster().flatMap(one -> one.clusterStatus().condition(type));
  }

  private Status truth(ConditionType type) {
    return condition(type).map(Condition::status).orElse(Status.UNKNOWN);
  }

  private void await(String what, BooleanSupplier done) {
    assertThat(env.engine().runUntil(done::getAsBoolean, TIMEOUT)).as(what).isTrue();
  }
}
