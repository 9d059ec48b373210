package io.acko.domain.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.TestPod;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Failure;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteRetries;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.ComputationCache;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The pods are protected in every mode in which the spec is not applied (ADR 0060). */
class ProtectionTest {
  private static final String POD = "demo-0-1";
  private static final String PDB = "demo-pdb";
  private static final String EXTERNAL =
      "{aerospikeNetworkPolicy: {accessType: hostInternal}, podService: {serviceType: NodePort},"
          + " networkPolicyConfig: {allowedClients: [{ipBlock: {cidr: 0.0.0.0/0}}]}}";
  private static final StepOutcome ERROR =
      new StepOutcome.Failed(new Failure.Unexpected("the webhook is down"));

  /** Each edit also disables the PDB and changes the size, which must have no effect. */
  enum Edit {
    PAUSED("{paused: true}"),
    INVALID("{image: ''}"),
    TEMPLATE_UNAVAILABLE("{templateRef: {name: absent}}"),
    WOULD_LOSE_DATA(
        "{aerospikeConfig: {namespaces: [{name: other, replication-factor: 2, storage-engine: {type: memory, data-size: 1073741824}}]}}");

    private final String fields;

    Edit(String fields) {
      this.fields = fields;
    }

    TestCluster applyTo(TestCluster cluster) {
      return cluster.withUnappliedSpec(
          with(with(cluster.spec(), "{disablePDB: true, size: 5}"), fields));
    }
  }

  @ParameterizedTest
  @EnumSource
  void pdbAndStatusFollowMigrations(Edit edit) {
    TestCluster cluster = settle(edit.applyTo(settle(TestCluster.stable(3))));
    assertThat(maxUnavailable(cluster)).isEqualTo(1);
    assertThat(cluster.status().health()).isEqualTo("3/3");

    migrate(cluster, 7).reconcile();
    assertThat(maxUnavailable(cluster)).isZero();
    assertThat(cluster.status().migration().orElseThrow().remainingPartitions()).isEqualTo(7);
    assertThat(delay(cluster)).isLessThan(Duration.ofSeconds(5));

    assertThat(maxUnavailable(settle(migrate(cluster, 0)))).isEqualTo(1);
  }

  @ParameterizedTest
  @EnumSource
  void steadyStateIsPolledWithoutWrites(Edit edit) {
    TestCluster cluster = settle(edit.applyTo(settle(TestCluster.stable(3))));
    ClusterStatus before = cluster.status();

    assertThat(cluster.later(Duration.ofMinutes(5)).reconcile().plan().steps()).isEmpty();
    assertThat(cluster.status()).isEqualTo(before);
    assertThat(cluster.lastResult().events()).isEmpty();
    assertThat(delay(cluster)).isBetween(Duration.ofSeconds(45), Duration.ofMinutes(1));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void pdbFollowsMigrationsAfterStatusLoss(Edit edit) {
    TestCluster cluster = migrate(edit.applyTo(settle(TestCluster.stable(3))), 7);

    assertThat(maxUnavailable(settle(cluster.status(ClusterStatus.NONE)))).isZero();
    assertThat(maxUnavailable(settle(migrate(cluster, 0)))).isEqualTo(1);
  }

  @Test
  void pdbClosesWithoutStatusAndResponses() {
    TestCluster cluster = Edit.PAUSED.applyTo(settle(TestCluster.stable(3)));
    cluster.podNames().forEach(pod -> cluster.pod(pod).unreachable());

    assertThat(maxUnavailable(settle(cluster.status(ClusterStatus.NONE)))).isZero();
  }

  @ParameterizedTest
  @EnumSource(names = {"PAUSED", "INVALID", "TEMPLATE_UNAVAILABLE"})
  void clusterWithoutValidSpecCreatesNothing(Edit edit) {
    ObservedCluster bare = Clusters.bare(Clusters.resource(with(Clusters.spec(3), edit.fields)));

    assertThat(
            new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT)
                .plan(bare, Clusters.NOON)
                .plan()
                .steps())
        .noneMatch(WriteStep.Apply.class::isInstance);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void unfinishedRolloutKeepsItsSpecAndReleasesThePdb(Edit edit) {
    TestCluster cluster = settle(TestCluster.stable(3));
    ClusterSpec next = with(TestCluster.changed(cluster.spec()), "{maxUnavailable: 10%}");
    cluster.withSpec(next);
    IntStream.range(0, 3).forEach(_ -> cluster.reconcile());
    assertThat(cluster.operatorState().journal().current())
        .as(cluster.status().phaseReason())
        .isPresent();
    assertThat(maxUnavailable(cluster)).isZero();

    settle(edit.applyTo(cluster));

    assertThat(cluster.status().acceptedSpec()).contains(next.document());
    assertThat(pdbSpec(cluster).text("maxUnavailable")).contains("10%");
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void startingPodGetsItsMissingObjects(Edit edit) {
    TestCluster cluster =
        settle(edit.applyTo(settle(TestCluster.stable(with(TestCluster.spec(3), EXTERNAL)))));
    ObjectNames names = cluster.observed().resource().names();
    List<ObjectRef> needed =
        List.of(names.configMap(0), names.headlessService(), ObjectNames.podService(POD));
    needed.forEach(cluster::withoutObject);
    if (edit == Edit.PAUSED) {
      // In the other modes, the objects are repaired even if no pod needs them yet.
      assertThat(cluster.reconcile().plan().steps()).as("no pod is starting").isEmpty();
    }

    cluster.pod(POD).server(ServerContainerState.ABSENT);

    assertThat(cluster.reconcile().plan().steps())
        .extracting(WriteStep::target)
        .containsAll(needed);
  }

  @Test
  void failingWriteIsReportedAndRetriedWithBackoff() {
    TestCluster cluster = migrate(settle(Edit.PAUSED.applyTo(settle(TestCluster.stable(3)))), 7);
    ReconcilePlanner planner = new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);
    WriteRetries retries = WriteRetries.NONE;
    List<Long> delays = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      ReconcileDecision decision =
          planner.plan(cluster.observed(), cluster.now(), new ComputationCache(), retries);
      assertThat(decision.plan().steps()).hasSize(1);
      ReconcileResult result = planner.complete(decision, List.of(ERROR), cluster.now());
      retries = result.retries();
      result.status().ifPresent(cluster::status);
      Duration delay = Duration.between(cluster.now(), result.requeue().at().orElseThrow());
      delays.add(delay.toMillis());
      cluster.later(delay);
    }

    assertThat(delays.subList(0, 7)).isSorted();
    assertThat(delays.getLast()).isBetween(54_000L, 60_000L);
    assertThat(delays.getFirst()).isBetween(900L, 1_100L);
    assertThat(cluster.status().problem(Reason.PROTECTION_DEGRADED).orElseThrow().message())
        .contains(PDB, "the webhook is down");
    cluster.reconcile();
    assertThat(cluster.status().problem(Reason.PROTECTION_DEGRADED)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void throttledOrUndonePdbWriteIsReportedWhileTheSpecIsApplied(boolean throttled) {
    TestCluster cluster = migrate(settle(TestCluster.stable(3)), 7);
    ReconcilePlanner planner = new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);
    StepOutcome outcome =
        throttled
            ? new StepOutcome.Failed(
                new Failure.Throttled("busy", Optional.of(Duration.ofHours(1))))
            : new StepOutcome.Unchanged();
    WriteRetries retries = WriteRetries.NONE;
    for (int i = 0; i < 4; i++) {
      ReconcileDecision decision =
          planner.plan(cluster.observed(), cluster.now(), new ComputationCache(), retries);
      List<StepOutcome> outcomes = decision.plan().steps().stream().map(_ -> outcome).toList();
      ReconcileResult result = planner.complete(decision, outcomes, cluster.now());
      retries = result.retries();
      result.status().ifPresent(cluster::status);
    }

    assertThat(cluster.status().problem(Reason.PROTECTION_DEGRADED))
        .hasValueSatisfying(condition -> assertThat(condition.message()).contains(PDB));
    cluster.later(Duration.ofHours(2)).reconcile();
    assertThat(cluster.status().problem(Reason.PROTECTION_DEGRADED)).isEmpty();
  }

  @Test
  void leftoverPreflightPodDoesNotDegradeProtection() {
    TestCluster cluster = settle(Edit.PAUSED.applyTo(settle(TestCluster.stable(3))));
    ReconcilePlanner planner = new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);
    ReconcileDecision decision =
        planner.plan(
            cluster
                .observed()
                .withPreflightPods(
                    List.of(TestPod.named("demo-preflight-151d7b3d4ecf2ffe").build())),
            cluster.now());
    StepOutcome outcome = decision.plan().steps().getFirst().effectiveOutcome(ERROR);

    ReconcileResult result = planner.complete(decision, List.of(outcome), cluster.now());

    assertThat(result.status().orElseThrow().problem(Reason.PROTECTION_DEGRADED)).isEmpty();
  }

  @Test
  void rejectedDryRunStillClosesThePdb() {
    TestCluster cluster = migrate(settle(TestCluster.stable(3)), 7);
    cluster.withUnappliedSpec(with(TestCluster.changed(cluster.spec()), "{disablePDB: true}"));
    ReconcilePlanner planner = new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);

    ReconcileDecision decision =
        planner.reject(
            planner.plan(cluster.observed(), cluster.now()),
            new Failure.Unexpected("rejected"),
            new ComputationCache());

    assertThat(decision.plan().steps())
        .singleElement()
        .isInstanceOfSatisfying(
            WriteStep.Apply.class,
            step ->
                assertThat(step.manifest().body().map("spec").text("maxUnavailable"))
                    .contains("0%"));
  }

  @Test
  void deletedClusterIsProtectedWhileDeletionProtectionKeepsIt() {
    TestCluster cluster = settle(withDeletionProtection().deleting(ObjectNames.FINALIZER));
    assertThat(
            new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT)
                .nodesToQuery(cluster.observed()))
        .hasSize(3);

    migrate(cluster, 7).reconcile();
    assertThat(maxUnavailable(cluster)).isZero();
    assertThat(maxUnavailable(settle(migrate(cluster, 0)))).isEqualTo(1);

    ClusterStatus before = cluster.status();
    assertThat(before.phase()).contains(ClusterPhase.DELETING);
    assertThat(before.phaseReason()).contains("spec.lifecycle.deletionProtection");
    assertThat(cluster.later(Duration.ofMinutes(5)).reconcile().plan().steps()).isEmpty();
    assertThat(cluster.status()).isEqualTo(before);
    assertThat(delay(cluster)).isBetween(Duration.ofSeconds(45), Duration.ofMinutes(1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"foregroundDeletion", "orphan"})
  void pdbIsNotRecreatedDuringGarbageCollection(String finalizer) {
    TestCluster cluster = withDeletionProtection().deleting(ObjectNames.FINALIZER, finalizer);
    cluster.withoutObject(new ObjectRef(ObjectKind.POD_DISRUPTION_BUDGET, PDB));

    assertThat(cluster.reconcile().plan().steps()).isEmpty();
  }

  @Test
  void statefulSetWaitsForTheConfigMapOfItsOwnSpec() {
    TestCluster cluster = settle(TestCluster.stable(3));
    ObjectNames names = cluster.observed().resource().names();
    cluster.withoutObject(names.configMap(0)).pod(POD).server(ServerContainerState.ABSENT);
    cluster.withUnappliedSpec(TestCluster.changed(cluster.spec()));

    assertThat(cluster.reconcile().plan().steps())
        .extracting(WriteStep::target)
        .contains(names.configMap(0))
        .doesNotContain(names.statefulSet(0));
    assertThat(cluster.reconcile().plan().steps())
        .extracting(WriteStep::target)
        .containsSubsequence(names.configMap(0), names.statefulSet(0));
  }

  /** Otherwise it would be deleted and recreated for as long as the StatefulSet write fails. */
  @Test
  void startingPodKeepsItsServiceUntilItsStatefulSetIsUpdated() {
    TestCluster cluster = settle(TestCluster.stable(with(TestCluster.spec(3), EXTERNAL)));
    cluster.withUnappliedSpec(TestCluster.spec(3)).pod(POD).server(ServerContainerState.ABSENT);

    assertThat(cluster.reconcile().plan().steps())
        .extracting(WriteStep::target)
        .contains(ObjectNames.podService("demo-0-0"))
        .doesNotContain(ObjectNames.podService(POD));
    assertThat(cluster.reconcile().plan().steps())
        .extracting(WriteStep::target)
        .contains(ObjectNames.podService(POD));
  }

  private static TestCluster withDeletionProtection() {
    return settle(
        TestCluster.stable(with(TestCluster.spec(3), "{lifecycle: {deletionProtection: true}}")));
  }

  private static ClusterSpec with(ClusterSpec spec, String fields) {
    return ClusterSpec.read(spec.document().overlaidBy(Doc.of(fields)));
  }

  private static TestCluster settle(TestCluster cluster) {
    IntStream.range(0, 6).forEach(_ -> cluster.later(Duration.ofSeconds(20)).reconcile());
    return cluster;
  }

  private static TestCluster migrate(TestCluster cluster, int partitions) {
    cluster
        .pod(POD)
        .responses()
        .set("statistics/migrate_partitions_remaining", String.valueOf(partitions));
    return cluster;
  }

  private static int maxUnavailable(TestCluster cluster) {
    JsonObject spec = pdbSpec(cluster);
    return spec.has("maxUnavailable", "0%") ? 0 : spec.integer("maxUnavailable").orElseThrow();
  }

  private static JsonObject pdbSpec(TestCluster cluster) {
    return cluster
        .observed()
        .object(new ObjectRef(ObjectKind.POD_DISRUPTION_BUDGET, PDB))
        .orElseThrow()
        .body()
        .map("spec");
  }

  private static Duration delay(TestCluster cluster) {
    return Duration.between(cluster.now(), cluster.lastResult().requeue().at().orElseThrow());
  }
}
