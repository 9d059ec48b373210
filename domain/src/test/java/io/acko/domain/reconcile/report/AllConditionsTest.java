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
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.DynamicConfigRollout.Stage;
import io.acko.domain.status.LostNode;
import io.acko.domain.status.OperatorState;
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

/**
 * Every condition in a world in which it holds, and in the calm one or another where it does not.
 */
class AllConditionsTest {

  private static final Set<ConditionType> ABSENT_UNLESS_TRUE =
      Set.of(
          ConditionType.STALLED,
          ConditionType.SPEC_WARNINGS,
          ConditionType.CONFIG_DEGRADED,
          ConditionType.REVISION_PENDING,
          ConditionType.RESTARTING,
          ConditionType.DISRUPTION_HELD,
          ConditionType.DISRUPTION_OVERDUE,
          ConditionType.DATA_AT_RISK);

  /** A world, and what it makes of one condition. */
  private record Case(
      ConditionType type,
      Status truth,
      String reason,
      String says,
      UnaryOperator<TestCluster> world) {
    @Override
    public String toString() {
      return type + " is " + truth + " for " + reason;
    }
  }

  private static Case holds(
      ConditionType type, String reason, String says, UnaryOperator<TestCluster> world) {
    return new Case(type, Status.TRUE, reason, says, world);
  }

  private static Case fails(
      ConditionType type, String reason, String says, UnaryOperator<TestCluster> world) {
    return new Case(type, Status.FALSE, reason, says, world);
  }

  static List<Case> cases() {
    UnaryOperator<TestCluster> calm = world -> world;
    UnaryOperator<TestCluster> down =
        world -> {
          world.podNames().forEach(pod -> world.pod(pod).down("CrashLoopBackOff"));
          return world;
        };
    return List.of(
        holds(ConditionType.AVAILABLE, "ClusterAvailable", "3/3 pods ready", calm),
        fails(ConditionType.AVAILABLE, "NoPodReady", "0/3 pods ready", down),
        holds(ConditionType.READY, "AllPodsReady", "3/3 pods ready", calm),
        fails(ConditionType.READY, "InProgress", "CrashLoopBackOff", down),
        holds(ConditionType.RECONCILING, "InProgress", "CrashLoopBackOff", down),
        fails(ConditionType.RECONCILING, "Completed", "healthy and stable", calm),
        holds(ConditionType.STALLED, "PermanentError", "xdr", AllConditionsTest::enterprise),
        holds(ConditionType.CONFIG_APPLIED, "ConfigApplied", "every pod", calm),
        fails(
            ConditionType.CONFIG_APPLIED, "ConfigPending", "demo-0-1", AllConditionsTest::changed),
        holds(
            ConditionType.SPEC_WARNINGS,
            "ValidationWarning",
            "spec.maxUnavailable: is 2 and has no effect, because disablePDB is true",
            AllConditionsTest::warned),
        fails(
            ConditionType.ACL_SYNCED,
            "EditionUnsupported",
            "spec.aerospikeAccessControl",
            AllConditionsTest::withAccessControl),
        holds(
            ConditionType.CONFIG_DEGRADED,
            "RollbackFailed",
            "demo-0-1 has proto-fd-max 20000 instead of 15000",
            AllConditionsTest::drifted),
        holds(ConditionType.MIGRATION_COMPLETE, "MigrationComplete", "no partition", calm),
        fails(
            ConditionType.MIGRATION_COMPLETE,
            "MigrationInProgress",
            "migrating",
            AllConditionsTest::migrating),
        new Case(
            ConditionType.MIGRATION_COMPLETE,
            Status.UNKNOWN,
            "MigrationStateUnknown",
            "not every server has answered",
            AllConditionsTest::silent),
        holds(ConditionType.DATA_AT_RISK, "NodesLost", "demo-0-2", AllConditionsTest::lost),
        holds(
            ConditionType.DATA_AT_RISK,
            "RecordsMayBeLost",
            "demo-0-1, demo-0-2. Their number has reached the replication factor",
            world -> lost(lost(world), "demo-0-1")),
        holds(
            ConditionType.DISRUPTION_HELD,
            "PartitionsMigrating",
            "still migrates",
            world -> migrating(changed(world))),
        holds(
            ConditionType.NETWORK_POLICY_APPLIED,
            "Applied",
            "NetworkPolicy/demo-netpol",
            world -> {
              world.wanting(guarded(world)).pass();
              return world;
            }),
        fails(
            ConditionType.NETWORK_POLICY_APPLIED,
            "CRDNotInstalled",
            "CiliumNetworkPolicy",
            world ->
                world
                    .wanting(with(world, "{networkPolicyConfig: {enabled: true, type: cilium}}"))
                    .unserved(ObjectKind.CILIUM_NETWORK_POLICY)),
        holds(
            ConditionType.RECONCILIATION_PAUSED,
            "ReconciliationPaused",
            "spec.paused",
            AllConditionsTest::paused),
        fails(ConditionType.RECONCILIATION_PAUSED, "NotPaused", "not paused", calm),
        fails(
            ConditionType.MONITORING_ACTIVE,
            "CRDNotInstalled",
            "knows no ServiceMonitor",
            world -> monitored(world, new ObjectLookup.KindUnknown())),
        holds(
            ConditionType.MONITORING_ACTIVE,
            "ResourcesCreated",
            "Prometheus",
            world -> monitored(world, new ObjectLookup.Found(serviceMonitor()))),
        holds(ConditionType.RECONCILE_HEALTHY, "ReconcileSucceeded", "", calm),
        fails(
            ConditionType.RECONCILE_HEALTHY,
            "PermanentError",
            "xdr",
            AllConditionsTest::enterprise),
        fails(ConditionType.CIRCUIT_BREAKER_OPEN, "Closed", "", calm),
        holds(
            ConditionType.CIRCUIT_BREAKER_OPEN,
            "PermanentError",
            "kubectl annotate",
            AllConditionsTest::enterprise));
  }

  private static ClusterSpec guarded(TestCluster world) {
    return with(world, "{networkPolicyConfig: {enabled: true}}");
  }

  private static ClusterSpec with(TestCluster world, String more) {
    return ClusterSpec.read(world.spec().document().overlaidBy(Doc.of(more)));
  }

  private static TestCluster monitored(TestCluster world, ObjectLookup found) {
    JsonObject wish =
        Doc.of("{monitoring: {enabled: true, serviceMonitor: {enabled: true, interval: 30s}}}");
    TreeMap<ObjectRef, ObjectLookup> objects = new TreeMap<>();
    objects.put(new ObjectNames(Clusters.KEY).serviceMonitor(), found);
    return world
        .wanting(ClusterSpec.read(world.spec().document().overlaidBy(wish)))
        .surroundings(
            new UnwatchedResources(objects, new Reading.Unknown<>("not asked"), new TreeMap<>()));
  }

  private static ObservedObject serviceMonitor() {
    return new ObservedObject(
        new ObjectNames(Clusters.KEY).serviceMonitor(),
        new Uid("monitor"),
        new ResourceVersion("7"),
        Optional.of(Clusters.UID),
        false,
        JsonObject.EMPTY);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void saysWhatIsThere(Case one) {
    TestCluster world = one.world().apply(TestCluster.calm(3));
    world.pass();
    world.later(Duration.ofSeconds(1)).pass();
    assertThat(condition(world.status(), one.type()))
        .satisfies(
            condition -> {
              assertThat(condition.truth()).isEqualTo(one.truth());
              assertThat(condition.reason()).isEqualTo(one.reason());
              assertThat(condition.message()).contains(one.says());
              assertThat(condition.observedGeneration())
                  .isEqualTo(world.status().observedGeneration());
            });
  }

  /** Those that need more than one world, by the tests below. */
  @Test
  void noConditionIsLeftOut() {
    Set<ConditionType> held = of(Status.TRUE);
    held.addAll(
        List.of(
            ConditionType.DISRUPTION_OVERDUE,
            ConditionType.REVISION_PENDING,
            ConditionType.RESTARTING, // See RolloutEventsTest.
            ConditionType.ACL_SYNCED, // Never true.
            ConditionType.ADDRESSES_KNOWN));
    assertThat(held).containsExactlyInAnyOrder(ConditionType.values());
    assertThat(of(Status.FALSE))
        .containsAll(
            Arrays.stream(ConditionType.values())
                .filter(type -> !ABSENT_UNLESS_TRUE.contains(type))
                .filter(type -> type != ConditionType.ADDRESSES_KNOWN)
                .toList());
  }

  /** Whoever reads a reason alone has to know whether the condition holds. */
  @Test
  @Tag("F145")
  void noReasonStandsForYesAndForNo() {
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
  void aRevisionIsPendingWhileAPodWasMadeByAnOlderRecipe() {
    TestCluster world = TestCluster.calm(3);
    assertThat(pending(world, "rev-1").orElseThrow().truth()).isEqualTo(Status.TRUE);
    assertThat(pending(world, "rev-1").orElseThrow().message()).contains("demo-0-0");
    String made = world.view().pods().getFirst().revision().name().orElseThrow();
    assertThat(pending(world, made)).isEmpty();
  }

  private static Optional<Condition> pending(TestCluster world, String revision) {
    return withRevision(world, revision).condition(ConditionType.REVISION_PENDING);
  }

  private static ClusterStatus withRevision(TestCluster world, String revision) {
    ObservedCluster view = world.view();
    TreeMap<ObjectRef, ObservedObject> objects = new TreeMap<>(view.objects());
    objects.replaceAll((_, object) -> revised(object, revision));
    ObservedCluster revised =
        ObservedCluster.of(view.resource(), objects, view.pods(), view.kubernetes().seenUpTo())
            .withNodes(view.aerospike().nodes());
    return compose(revised, world);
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
    TestCluster world = TestCluster.calm(3);
    String current = world.view().pods().getFirst().revision().name().orElseThrow();
    assertThat(withRevision(world, current).conditions().keySet())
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
    TestCluster world = drifted(TestCluster.calm(3));
    world.pass();
    world.later(Duration.ofSeconds(1)).pass();
    assertThat(world.status().phase()).contains(ClusterPhase.CONFIG_DEGRADED);
  }

  @Test
  void aclConditionIsAbsentWithoutAccessControl() {
    TestCluster world = TestCluster.calm(3);
    assertThat(compose(world.view(), world).condition(ConditionType.ACL_SYNCED)).isEmpty();
  }

  private static TestCluster withAccessControl(TestCluster world) {
    JsonObject user =
        JsonObject.build()
            .put("name", "admin")
            .put("secretName", "admin-secret")
            .put("roles", JsonArray.ofTexts(List.of("sys-admin", "user-admin")))
            .build();
    JsonObject acl = JsonObject.EMPTY.with("users", JsonArray.of(user));
    return world.wanting(
        ClusterSpec.read(TestCluster.spec(3).document().with("aerospikeAccessControl", acl)));
  }

  @Test
  void whatIsHeldForLongIsOverdueAndGoesOnBeingHeld() {
    TestCluster world = migrating(changed(TestCluster.calm(3)));
    world.pass();
    world.later(Duration.ofMinutes(29)).pass();
    assertThat(world.status().condition(ConditionType.DISRUPTION_OVERDUE)).isEmpty();
    world.later(Duration.ofMinutes(2)).pass();
    assertThat(condition(world.status(), ConditionType.DISRUPTION_OVERDUE).truth())
        .isEqualTo(Status.TRUE);
    assertThat(condition(world.status(), ConditionType.DISRUPTION_HELD).truth())
        .isEqualTo(Status.TRUE);
  }

  /** The time moves with the truth and not with what is said of it. */
  @Test
  @Tag("B074")
  void sinceWhenIsWhenItBegan() {
    TestCluster world = migrating(changed(TestCluster.calm(3)));
    world.pass();
    var since = condition(world.status(), ConditionType.DISRUPTION_HELD).since();
    world.pod("demo-0-0").silent();
    world.later(Duration.ofMinutes(3)).pass();
    assertThat(condition(world.status(), ConditionType.DISRUPTION_HELD))
        .satisfies(
            condition -> {
              assertThat(condition.since()).isEqualTo(since);
              assertThat(condition.message()).contains("demo-0-0 does not answer");
            });
  }

  private static TestCluster changed(TestCluster world) {
    return world.wanting(TestCluster.changed(world.spec()));
  }

  private static TestCluster migrating(TestCluster world) {
    world.pod("demo-0-0").answers().set("statistics/migrate_partitions_remaining", "90");
    return world;
  }

  private static TestCluster silent(TestCluster world) {
    world.pod("demo-0-0").silent();
    return world;
  }

  private static TestCluster paused(TestCluster world) {
    return world.wantingOnly(
        ClusterSpec.read(world.spec().document().with("paused", JsonValue.of(true))));
  }

  private static TestCluster enterprise(TestCluster world) {
    JsonObject config = world.spec().aerospikeConfig().orElseThrow().with("xdr", JsonObject.EMPTY);
    return world.wantingOnly(
        ClusterSpec.read(world.spec().document().with("aerospikeConfig", config)));
  }

  private static TestCluster lost(TestCluster world) {
    return lost(world, "demo-0-2");
  }

  private static TestCluster lost(TestCluster world, String pod) {
    world.pod(pod).server(ServerContainerState.RUNNING);
    LostNode loss = new LostNode(new Uid("uid-" + pod), TestCluster.KEY, Clusters.NOON);
    return world.ledger(
        world.ledger().withDisruption(state -> state.withLostNodes(Map.of(pod, loss))));
  }

  private static TestCluster warned(TestCluster world) {
    return world.wanting(
        ClusterSpec.read(
            world
                .spec()
                .document()
                .with("disablePDB", JsonValue.of(true))
                .with("maxUnavailable", JsonValue.of(2))));
  }

  private static TestCluster drifted(TestCluster world) {
    String files = "set-config:context=service;proto-fd-max=";
    world.pod("demo-0-1").has(files, "20000");
    TreeMap<String, SortedMap<String, String>> before = new TreeMap<>();
    before.put("demo-0-1", new TreeMap<>(Map.of(files, "15000")));
    DynamicConfigRollout trial =
        new DynamicConfigRollout(
            "a wish that is gone",
            Stage.RESTORING,
            1,
            new TreeMap<>(Map.of("demo-0-1", new Uid("uid-demo-0-1"))),
            new TreeMap<>(),
            before,
            new TreeMap<>(),
            Clusters.NOON);
    return world.ledger(world.ledger().withDynamicConfig(Optional.of(trial)));
  }

  private static ClusterStatus compose(ObservedCluster view, TestCluster world) {
    return new StatusCalculator("test")
        .compose(
            new StatusInput(
                view,
                new ReconcileMode.Active(List.of()),
                false,
                CircuitBreaker.NEW,
                OperatorState.EMPTY,
                List.of(),
                world.now()));
  }

  private static Condition condition(ClusterStatus status, ConditionType type) {
    return status.condition(type).orElseThrow();
  }

  /** Each pod is held against the configuration of its own rack. */
  @Test
  @Tag("F100")
  void theConfigurationOfARackIsAppliedOnceItsPodsHaveIt() {
    JsonObject racks =
        Doc.of("{racks: [{id: 1, aerospikeConfig: {service: {proto-fd-max: 20000}}}, {id: 2}]}");
    TestCluster world =
        TestCluster.calm(
            ClusterSpec.read(TestCluster.spec(2).document().with("rackConfig", racks)));
    world.later(Duration.ofSeconds(10)).pass();
    assertThat(world.status().condition(ConditionType.CONFIG_APPLIED).orElseThrow().truth())
        .isEqualTo(Status.TRUE);
  }
}
