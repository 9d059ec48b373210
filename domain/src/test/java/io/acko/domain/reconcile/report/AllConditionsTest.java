package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObjectLookup;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.plan.PdbClosing;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.WriteRetries;
import io.acko.domain.policy.ComputationCache;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.DynamicConfigRollout.Stage;
import io.acko.domain.status.LostNode;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the status, reason and message of every condition. */
class AllConditionsTest {

  private static final String BOOTSTRAP = "{bootstrap: {restoreFrom: {pvc: {claimName: b}}}}";

  private static final Set<ConditionType> ABSENT_UNLESS_TRUE =
      Set.of(
          ConditionType.DEGRADED,
          ConditionType.STOP_WRITES,
          ConditionType.STALLED,
          ConditionType.SPEC_WARNINGS,
          ConditionType.DYNAMIC_CONFIG_DEGRADED,
          ConditionType.REVISION_PENDING,
          ConditionType.DISRUPTION_BLOCKED,
          ConditionType.DATA_AT_RISK);

  /** A cluster setup and the condition that it must produce. */
  private record Case(
      ConditionType type,
      Status truth,
      String reason,
      String messagePart,
      UnaryOperator<TestCluster> cluster) {
    @Override
    public String toString() {
      return type + " is " + truth + " for " + reason;
    }
  }

  private static Case whenTrue(
      ConditionType type, String reason, String messagePart, UnaryOperator<TestCluster> cluster) {
    return new Case(type, Status.TRUE, reason, messagePart, cluster);
  }

  private static Case whenFalse(
      ConditionType type, String reason, String messagePart, UnaryOperator<TestCluster> cluster) {
    return new Case(type, Status.FALSE, reason, messagePart, cluster);
  }

  static List<Case> cases() {
    UnaryOperator<TestCluster> lastStable = cluster -> cluster;
    UnaryOperator<TestCluster> down =
        cluster -> {
          cluster.podNames().forEach(pod -> cluster.pod(pod).down("CrashLoopBackOff"));
          return cluster;
        };
    return List.of(
        whenTrue(
            ConditionType.DEGRADED,
            "OOMKilled",
            "demo-0-1: OOMKilled: agent",
            cluster -> {
              cluster
                  .pod("demo-0-1")
                  .withUnreadySidecar()
                  .failing(PodProblem.terminated("agent", "OOMKilled", 137, ""));
              return cluster;
            }),
        whenTrue(ConditionType.AVAILABLE, "ClusterAvailable", "3/3 pods ready", lastStable),
        whenFalse(ConditionType.AVAILABLE, "NoPodReady", "0/3 pods ready", down),
        whenTrue(ConditionType.READY, "AllPodsReady", "3/3 pods ready", lastStable),
        whenFalse(ConditionType.READY, "InProgress", "CrashLoopBackOff", down),
        whenTrue(ConditionType.RECONCILING, "InProgress", "CrashLoopBackOff", down),
        whenFalse(ConditionType.RECONCILING, "Completed", "healthy and stable", lastStable),
        whenTrue(ConditionType.STALLED, "PermanentError", "xdr", AllConditionsTest::enterprise),
        whenFalse(
            ConditionType.BOOTSTRAPPED,
            "Restoring",
            "AerospikeRestore demo-bootstrap",
            cluster -> cluster.withSpec(with(cluster, BOOTSTRAP))),
        whenTrue(
            ConditionType.BOOTSTRAPPED,
            "ExistingCluster",
            "is not new",
            cluster -> {
              cluster.reconcile();
              return cluster.withSpec(with(cluster, BOOTSTRAP));
            }),
        whenTrue(ConditionType.CONFIG_APPLIED, "ConfigApplied", "All pods", lastStable),
        whenFalse(
            ConditionType.CONFIG_APPLIED, "ConfigPending", "demo-0-1", AllConditionsTest::changed),
        whenTrue(
            ConditionType.SPEC_WARNINGS,
            "ValidationWarning",
            "spec.maxUnavailable: 2 has no effect because spec.disablePDB is true",
            AllConditionsTest::warned),
        whenFalse(
            ConditionType.ACL_SYNCED,
            "EditionUnsupported",
            "spec.aerospikeAccessControl",
            AllConditionsTest::withAccessControl),
        whenTrue(
            ConditionType.DYNAMIC_CONFIG_DEGRADED,
            "RollbackFailed",
            "demo-0-1 has proto-fd-max 20000 instead of 15000",
            AllConditionsTest::drifted),
        whenTrue(
            ConditionType.MIGRATION_COMPLETE, "MigrationComplete", "No partitions", lastStable),
        whenFalse(
            ConditionType.MIGRATION_COMPLETE,
            "MigrationInProgress",
            "migrating",
            AllConditionsTest::migrating),
        new Case(
            ConditionType.MIGRATION_COMPLETE,
            Status.UNKNOWN,
            "MigrationStateUnknown",
            "Not all Aerospike nodes have responded",
            AllConditionsTest::silent),
        whenTrue(ConditionType.DATA_AT_RISK, "NodesLost", "demo-0-2", AllConditionsTest::lost),
        whenTrue(
            ConditionType.DATA_AT_RISK,
            "RecordsUnavailable",
            "stored only on demo-0-1, demo-0-2",
            cluster -> lost(lost(cluster), "demo-0-1")),
        whenTrue(
            ConditionType.DATA_AT_RISK,
            "RecordsMayBeLost",
            "demo-0-1, demo-0-2 had stopped",
            cluster -> cluster.without("demo-0-1").without("demo-0-2")),
        whenTrue(
            ConditionType.DISRUPTION_BLOCKED,
            "PartitionsMigrating",
            "still migrating",
            cluster -> migrating(changed(cluster))),
        whenTrue(
            ConditionType.DEGRADED,
            "CRDNotInstalled",
            "CiliumNetworkPolicy",
            cluster ->
                cluster
                    .withSpec(with(cluster, "{networkPolicyConfig: {enabled: true, type: cilium}}"))
                    .unserved(ObjectKind.CILIUM_NETWORK_POLICY)),
        whenTrue(
            ConditionType.RECONCILIATION_PAUSED,
            "ReconciliationPaused",
            "spec.paused",
            AllConditionsTest::paused),
        whenFalse(ConditionType.RECONCILIATION_PAUSED, "NotPaused", "not paused", lastStable),
        whenTrue(
            ConditionType.DEGRADED,
            "CRDNotInstalled",
            "CRD for ServiceMonitor is not installed",
            cluster -> monitored(cluster, new ObjectLookup.KindUnknown())),
        whenTrue(ConditionType.RECONCILE_HEALTHY, "ReconcileSucceeded", "", lastStable),
        whenFalse(
            ConditionType.RECONCILE_HEALTHY,
            "PermanentError",
            "xdr",
            AllConditionsTest::enterprise),
        whenFalse(ConditionType.CIRCUIT_BREAKER_OPEN, "Closed", "", lastStable),
        whenTrue(
            ConditionType.CIRCUIT_BREAKER_OPEN,
            "PermanentError",
            "kubectl annotate",
            AllConditionsTest::enterprise));
  }

  private static ClusterSpec with(TestCluster cluster, String more) {
    return ClusterSpec.read(cluster.spec().document().overlaidBy(Doc.of(more)));
  }

  private static TestCluster monitored(TestCluster cluster, ObjectLookup found) {
    JsonObject monitoring =
        Doc.of("{monitoring: {enabled: true, serviceMonitor: {enabled: true, interval: 30s}}}");
    TreeMap<ObjectRef, ObjectLookup> objects = new TreeMap<>();
    objects.put(new ObjectNames(Clusters.KEY).serviceMonitor(), found);
    return cluster
        .withSpec(ClusterSpec.read(cluster.spec().document().overlaidBy(monitoring)))
        .withUnwatched(
            new UnwatchedResources(
                objects,
                new Reading.Unknown<>("not asked"),
                new TreeMap<>(),
                Map.of(),
                new Reading.Unknown<>("not queried"),
                new TreeMap<>(),
                new TreeMap<>()));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void reportsStatusReasonAndMessage(Case one) {
    TestCluster cluster = one.cluster().apply(TestCluster.stable(3));
    cluster.reconcile();
    cluster.later(Duration.ofSeconds(1)).reconcile();
    assertThat(condition(cluster.status(), one.type()))
        .satisfies(
            condition -> {
              assertThat(condition.status()).isEqualTo(one.truth());
              assertThat(condition.reason()).isEqualTo(one.reason());
              assertThat(condition.message()).contains(one.messagePart());
              assertThat(condition.observedGeneration())
                  .isEqualTo(cluster.status().observedGeneration());
            });
  }

  /** Conditions that need several steps are covered by separate tests. */
  @Test
  void everyConditionTypeIsCovered() {
    Set<ConditionType> covered = of(Status.TRUE);
    covered.addAll(
        List.of(
            ConditionType.STOP_WRITES, // See CapacityConditionTest.
            ConditionType.REVISION_PENDING,
            ConditionType.ACL_SYNCED)); // Never true.
    assertThat(covered)
        .containsExactlyInAnyOrder(ConditionType.values())
        .hasSizeLessThanOrEqualTo(18);
    assertThat(of(Status.FALSE))
        .containsAll(
            Arrays.stream(ConditionType.values())
                .filter(type -> !ABSENT_UNLESS_TRUE.contains(type))
                .toList());
  }

  /** A reason alone must show whether the condition is true. */
  @Test
  @Tag("F145")
  void trueAndFalseUseDifferentReasons() {
    assertThat(reasons(Status.TRUE))
        .isNotEmpty()
        .doesNotContainAnyElementsOf(reasons(Status.FALSE));
  }

  private static Set<String> reasons(Status truth) {
    return cases().stream()
        .filter(one -> one.truth() == truth)
        .map(one -> one.type() + " " + one.reason())
        .collect(Collectors.toSet());
  }

  private static Set<ConditionType> of(Status truth) {
    return cases().stream()
        .filter(one -> one.truth() == truth)
        .map(Case::type)
        .collect(Collectors.toSet());
  }

  @Test
  void revisionIsPendingForPodsOfAnOlderOperatorVersion() {
    TestCluster cluster = TestCluster.stable(3);
    assertThat(pending(cluster, "rev-1").orElseThrow().status()).isEqualTo(Status.TRUE);
    assertThat(pending(cluster, "rev-1").orElseThrow().message()).contains("demo-0-0");
    String made = cluster.observed().pods().getFirst().revision().name().orElseThrow();
    assertThat(pending(cluster, made)).isEmpty();
  }

  private static Optional<Condition> pending(TestCluster cluster, String revision) {
    return withRevision(cluster, revision).condition(ConditionType.REVISION_PENDING);
  }

  private static ClusterStatus withRevision(TestCluster cluster, String revision) {
    ObservedCluster view = cluster.observed();
    TreeMap<ObjectRef, ObservedObject> objects = new TreeMap<>(view.objects());
    objects.replaceAll((_, object) -> revised(object, revision));
    ObservedCluster revised =
        ObservedCluster.of(view.resource(), objects, view.pods(), view.kubernetes().seenUpTo())
            .withNodes(view.aerospike().nodes());
    return compose(revised, cluster);
  }

  private static ObservedObject revised(ObservedObject object, String revision) {
    JsonObject body = object.body();
    return body.get("status").isEmpty()
        ? object
        : new ObservedObject(
            object.ref(),
            object.uid(),
            object.version(),
            object.owner(),
            object.terminating(),
            body.with("status", body.map("status").with("updateRevision", JsonValue.of(revision))));
  }

  @Test
  void healthyClusterHasNoProblemConditions() {
    TestCluster cluster = TestCluster.stable(3);
    String current = cluster.observed().pods().getFirst().revision().name().orElseThrow();
    assertThat(withRevision(cluster, current).conditions().keySet())
        .extracting(ConditionType::text)
        .containsExactly(
            "Available",
            "Ready",
            "Reconciling",
            "ConfigApplied",
            "MigrationComplete",
            "ReconciliationPaused",
            "ReconcileHealthy",
            "CircuitBreakerOpen");
  }

  @Test
  void failedRollbackSetsPhaseConfigDegraded() {
    TestCluster cluster = drifted(TestCluster.stable(3));
    cluster.reconcile();
    cluster.later(Duration.ofSeconds(1)).reconcile();
    assertThat(cluster.status().phase()).contains(ClusterPhase.CONFIG_DEGRADED);
  }

  @Test
  void aclConditionIsAbsentWithoutAccessControl() {
    TestCluster cluster = TestCluster.stable(3);
    assertThat(compose(cluster.observed(), cluster).condition(ConditionType.ACL_SYNCED)).isEmpty();
  }

  private static TestCluster withAccessControl(TestCluster cluster) {
    JsonObject user =
        JsonObject.build()
            .put("name", "admin")
            .put("secretName", "admin-secret")
            .put("roles", JsonArray.ofTexts(List.of("sys-admin", "user-admin")))
            .build();
    JsonObject acl = JsonObject.EMPTY.with("users", JsonArray.of(user));
    return cluster.withSpec(
        ClusterSpec.read(TestCluster.spec(3).document().with("aerospikeAccessControl", acl)));
  }

  @Test
  void overdueDisruptionStaysBlocked() {
    TestCluster cluster = migrating(changed(TestCluster.stable(3)));
    cluster.reconcile();
    cluster.later(Duration.ofMinutes(29)).reconcile();
    assertThat(cluster.status().problem(Reason.DISRUPTION_OVERDUE)).isEmpty();
    cluster.later(Duration.ofMinutes(2)).reconcile();
    assertThat(cluster.status().problem(Reason.DISRUPTION_OVERDUE)).isPresent();
    assertThat(condition(cluster.status(), ConditionType.DISRUPTION_BLOCKED).status())
        .isEqualTo(Status.TRUE);
  }

  /** The transition time changes with the status, not with the message. */
  @Test
  @Tag("B074")
  void messageChangeKeepsTheTransitionTime() {
    TestCluster cluster = migrating(changed(TestCluster.stable(3)));
    cluster.reconcile();
    var since = condition(cluster.status(), ConditionType.DISRUPTION_BLOCKED).lastTransitionTime();
    cluster.pod("demo-0-0").unreachable();
    cluster.later(Duration.ofMinutes(3)).reconcile();
    assertThat(condition(cluster.status(), ConditionType.DISRUPTION_BLOCKED))
        .satisfies(
            condition -> {
              assertThat(condition.lastTransitionTime()).isEqualTo(since);
              assertThat(condition.message()).contains("demo-0-0 does not respond");
            });
  }

  private static TestCluster changed(TestCluster cluster) {
    return cluster.withSpec(TestCluster.changed(cluster.spec()));
  }

  private static TestCluster migrating(TestCluster cluster) {
    cluster.pod("demo-0-0").responses().set("statistics/migrate_partitions_remaining", "90");
    return cluster;
  }

  private static TestCluster silent(TestCluster cluster) {
    cluster.pod("demo-0-0").unreachable();
    return cluster;
  }

  private static TestCluster paused(TestCluster cluster) {
    return cluster.withUnappliedSpec(
        ClusterSpec.read(cluster.spec().document().with("paused", JsonValue.of(true))));
  }

  private static TestCluster enterprise(TestCluster cluster) {
    JsonObject config =
        cluster.spec().aerospikeConfig().orElseThrow().with("xdr", JsonObject.EMPTY);
    return cluster.withUnappliedSpec(
        ClusterSpec.read(cluster.spec().document().with("aerospikeConfig", config)));
  }

  private static TestCluster lost(TestCluster cluster) {
    return lost(cluster, "demo-0-2");
  }

  private static TestCluster lost(TestCluster cluster, String pod) {
    cluster.pod(pod).server(ServerContainerState.RUNNING);
    LostNode loss = new LostNode(new Uid("uid-" + pod), TestCluster.KEY, Clusters.NOON, false);
    return cluster.operatorState(
        cluster.operatorState().withDisruption(state -> state.withLostNodes(Map.of(pod, loss))));
  }

  private static TestCluster warned(TestCluster cluster) {
    return cluster.withSpec(
        ClusterSpec.read(
            cluster
                .spec()
                .document()
                .with("disablePDB", JsonValue.of(true))
                .with("maxUnavailable", JsonValue.of(2))));
  }

  private static TestCluster drifted(TestCluster cluster) {
    String files = "set-config:context=service;proto-fd-max=";
    cluster.pod("demo-0-1").has(files, "20000");
    TreeMap<String, SortedMap<String, String>> before = new TreeMap<>();
    before.put("demo-0-1", new TreeMap<>(Map.of(files, "15000")));
    DynamicConfigRollout rollout =
        new DynamicConfigRollout(
            "withdrawn-config-hash",
            Stage.RESTORING,
            1,
            new TreeMap<>(Map.of("demo-0-1", new Uid("uid-demo-0-1"))),
            new TreeMap<>(),
            before,
            new TreeMap<>(),
            Clusters.NOON);
    return cluster.operatorState(cluster.operatorState().withDynamicConfig(Optional.of(rollout)));
  }

  private static ClusterStatus compose(ObservedCluster view, TestCluster cluster) {
    return new StatusCalculator("test")
        .calculate(
            new StatusInput(
                StatusFacts.of(
                    view, /* specAccepted= */ true, PersistedOperatorState.EMPTY, cluster.now()),
                new ReconcileMode.Active(List.of()),
                false,
                /* removedPod= */ false,
                Optional.empty(),
                Optional.empty(),
                CircuitBreaker.NEW,
                List.of(),
                WriteRetries.NONE,
                new ComputationCache(),
                new PdbClosing.Unknown()));
  }

  private static Condition condition(ClusterStatus status, ConditionType type) {
    return status.condition(type).orElseThrow();
  }

  /** Each pod is compared with the configuration of its own rack. */
  @Test
  @Tag("F100")
  void configAppliedUsesTheConfigurationOfEachRack() {
    JsonObject racks =
        Doc.of("{racks: [{id: 1, aerospikeConfig: {service: {proto-fd-max: 20000}}}, {id: 2}]}");
    TestCluster cluster =
        TestCluster.stable(
            ClusterSpec.read(TestCluster.spec(2).document().with("rackConfig", racks)));
    cluster.later(Duration.ofSeconds(10)).reconcile();
    assertThat(cluster.status().condition(ConditionType.CONFIG_APPLIED).orElseThrow().status())
        .isEqualTo(Status.TRUE);
  }
}
