package io.acko.domain.policy.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.Statuses;
import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.AppliedSettings;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.state.dynamicconfig.DynamicSetting;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.DynamicConfigChange;
import io.acko.domain.status.DynamicConfigRollout.Stage;
import io.acko.domain.status.DynamicConfigStatus;
import io.acko.domain.status.PodStatus;
import io.acko.domain.status.RetryOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DynamicConfigPolicyTest {
  private static final String FILES = "set-config:context=service;proto-fd-max=";
  private static final String COPIES =
      "set-config:context=namespace;namespace=test;replication-factor=";
  private static final String LOG = "log-set:id=0;";
  private static final Duration SOON = Duration.ofSeconds(6);

  /** Pods that reject every set-config. */
  private final Set<String> refusing = new TreeSet<>();

  /** Pods that reject the rollback. */
  private final Set<String> stuck = new TreeSet<>();

  private final List<WriteStep> all = new ArrayList<>();

  private static ClusterSpec live(ClusterSpec spec) {
    return ClusterSpec.read(spec.document().with("enableDynamicConfigUpdate", JsonValue.of(true)));
  }

  /** Returns a stable cluster of three with proto-fd-max 15000. */
  private static TestCluster world(boolean live) {
    ClusterSpec spec = live ? live(TestCluster.spec(3)) : TestCluster.spec(3);
    TestCluster cluster = TestCluster.stable(spec);
    cluster.status(Statuses.applied(cluster.status(), spec.document()));
    cluster.podNames().forEach(pod -> cluster.pod(pod).has(FILES, "15000").has(COPIES, "2"));
    return cluster;
  }

  /** Runs reconciles and applies their set-config commands to the nodes. */
  private void runScenario(TestCluster cluster, int passes) {
    for (int i = 0; i < passes; i++) {
      ReconcileDecision decision = cluster.reconcile();
      decision.plan().steps().forEach(step -> happens(cluster, step));
      all.addAll(decision.plan().steps());
      cluster.later(SOON);
    }
  }

  private void happens(TestCluster cluster, WriteStep step) {
    if (step instanceof WriteStep.RecordSettings record) {
      cluster.pod(record.pod()).marked(record.configHash(), record.settings());
    }
    if (step instanceof WriteStep.SendInfoCommands(var _, var nodes, var orders)) {
      nodes.forEach(node -> orders.forEach(order -> execute(cluster, node.pod(), order)));
    }
  }

  private void execute(TestCluster cluster, String pod, AdminCommand order) {
    if (order instanceof AdminCommand.SetConfig(var change)) {
      boolean log = change.text().startsWith(LOG);
      int end = log ? LOG.length() : change.text().lastIndexOf('=') + 1;
      String value = change.text().substring(end);
      if (log && !value.startsWith("any=")) {
        value = cluster.pod(pod).setting(LOG) + "," + value;
      }
      boolean back = value.equals("15000") && stuck.contains(pod);
      if (!refusing.contains(pod) && !back) {
        cluster.pod(pod).has(change.text().substring(0, end), value);
      }
    }
  }

  private static TestCluster wanting(TestCluster cluster) {
    return cluster.withSpec(TestCluster.changed(cluster.spec()));
  }

  private static Condition degraded(TestCluster cluster) {
    return cluster.status().condition(ConditionType.DYNAMIC_CONFIG_DEGRADED).orElseThrow();
  }

  private static List<Optional<DynamicConfigStatus>> statuses(TestCluster cluster) {
    return cluster.status().pods().values().stream().map(PodStatus::dynamicConfigStatus).toList();
  }

  private List<WriteStep> ofKind(Class<? extends WriteStep> kind) {
    return all.stream().filter(kind::isInstance).toList();
  }

  @ParameterizedTest
  @CsvSource({"5, 4, 4", "5, 0, 1", "0, 4, 1"})
  void setsMigrateThreadsBeforeRestartOnlyToSpeedUpPendingMigrations(
      int pending, int desired, String running) {
    String threads = "set-config:context=service;migrate-threads=";
    TestCluster cluster = world(false);
    for (String pod : cluster.podNames()) {
      cluster
          .pod(pod)
          .has(threads, "1")
          .responses()
          .set("statistics/migrate_partitions_remaining", String.valueOf(pending));
    }
    JsonObject spec = cluster.spec().document();
    JsonObject config = spec.map("aerospikeConfig");
    JsonObject service = config.map("service").with("migrate-threads", JsonValue.of(desired));
    cluster.withSpec(
        ClusterSpec.read(spec.with("aerospikeConfig", config.with("service", service))));
    runScenario(cluster, 6);
    assertThat(cluster.podNames())
        .allMatch(pod -> cluster.pod(pod).setting(threads).equals(running));
    assertThat(ofKind(WriteStep.RecordSettings.class))
        .as("each pod records the value once, and still has to restart")
        .hasSize(running.equals("1") ? 0 : 3)
        .noneMatch(step -> ((WriteStep.RecordSettings) step).avoidsRestart());
  }

  @Test
  void restoresMigrationLimitsOfJoiningPodAfterRevert() {
    String threads = "set-config:context=service;migrate-threads=";
    TestCluster cluster = world(false);
    ClusterSpec original = cluster.spec();
    wanting(cluster)
        .addPod("demo-0-2", 0, TestCluster.KEY)
        .joining()
        .has(threads, "0")
        .has("set-config:context=service;migrate-max-num-incoming=", "4")
        .responses()
        .set("statistics/migrate_partitions_remaining", "5");
    runScenario(cluster.withSpec(original), 6);
    assertThat(cluster.pod("demo-0-2").setting(threads)).isEqualTo("1");
  }

  @Test
  void appliesDynamicChangeWithoutRestart() {
    TestCluster cluster = wanting(world(true));
    runScenario(cluster, 8);
    assertThat(cluster.podNames()).allMatch(pod -> cluster.pod(pod).setting(FILES).equals("20000"));
    assertThat(ofKind(WriteStep.RecordSettings.class)).hasSize(3);
    assertThat(ofKind(WriteStep.RestartPod.class)).isEmpty();
    assertThat(cluster.operatorState().dynamicConfig()).isEmpty();
    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
    assertThat(cluster.status().condition(ConditionType.DYNAMIC_CONFIG_DEGRADED)).isEmpty();
    assertThat(statuses(cluster)).containsOnly(Optional.of(DynamicConfigStatus.APPLIED));
    assertThat(cluster.observed().pods())
        .flatMap(pod -> pod.containers().appliedSettings().orElseThrow().settings())
        .containsOnly(new AppliedSettings.Setting("service", "proto-fd-max", "20000"));
  }

  @Test
  void dynamicChangeNeitherReportsNorRecordsRestart() {
    TestCluster cluster = wanting(world(true));
    List<String> waits = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      ReconcileDecision decision = cluster.reconcile();
      decision.plan().steps().forEach(step -> happens(cluster, step));
      ((ReconcileMode.Active) decision.mode())
          .waits().stream().map(WaitReason::message).forEach(waits::add);

      assertThat(cluster.status().phase()).contains(ClusterPhase.IN_PROGRESS);
      assertThat(cluster.status().phaseReason()).doesNotContainIgnoringCase("restart");
      assertThat(cluster.status().progress()).isEmpty();
      assertThat(cluster.status().pendingRestartPods()).isEmpty();
      assertThat(cluster.operatorState().journal().current()).isEmpty();
      cluster.later(SOON);
    }
    assertThat(waits)
        .containsExactly("Applying the dynamic configuration to demo-0-0, demo-0-1, demo-0-2");
  }

  @Test
  void statusListsChangedParametersAndThenStaysUnchanged() {
    TestCluster cluster = wanting(world(true));
    cluster.reconcile();
    DynamicConfigChange pending =
        new DynamicConfigChange(
            "service.proto-fd-max", "15000", "20000", DynamicConfigStatus.PENDING);
    assertThat(changes(cluster)).hasSize(3).containsOnly(List.of(pending));

    runScenario(cluster, 8);
    assertThat(changes(cluster)).hasSize(3).containsOnly(List.of(pending.applied()));
    ClusterStatus completed = cluster.status();
    runScenario(cluster, 3);
    assertThat(cluster.status()).isEqualTo(completed);
  }

  @Test
  void statusListsChangedParametersAfterLostStatusWrite() {
    TestCluster cluster = wanting(world(true));
    runScenario(cluster, 2);
    ClusterStatus applying = cluster.status();
    assertThat(applying.operatorState().dynamicConfig()).isPresent();
    runScenario(cluster, 6);
    runScenario(cluster.status(applying), 3);

    assertThat(changes(cluster))
        .allSatisfy(
            changes ->
                assertThat(changes)
                    .extracting(DynamicConfigChange::result)
                    .containsExactly(DynamicConfigStatus.APPLIED));
  }

  @Test
  void changeThatTheOpenBreakerHoldsUpHasNoProgress() {
    TestCluster cluster = wanting(world(true));
    cluster.withSpec(ClusterSpec.read(cluster.spec().document().with("size", JsonValue.of(2))));
    refusing.add("demo-0-1");
    runScenario(cluster, 12);

    assertThat(cluster.status().phase()).contains(ClusterPhase.BACKOFF_ACTIVE);
    assertThat(cluster.status().progress()).isEmpty();
  }

  @Test
  void statusListsNoParametersAfterRollback() {
    TestCluster cluster = wanting(world(true));
    refusing.add("demo-0-1");
    runScenario(cluster, 12);

    assertThat(cluster.status().phase()).contains(ClusterPhase.BACKOFF_ACTIVE);
    assertThat(changes(cluster)).containsOnly(List.of());
  }

  private static List<List<DynamicConfigChange>> changes(TestCluster cluster) {
    return cluster.status().pods().values().stream().map(PodStatus::dynamicConfigChanges).toList();
  }

  @Test
  void recordsPreviousValuesFirst() {
    TestCluster cluster = wanting(world(true));
    assertThat(cluster.reconcile().plan().steps()).isEmpty();
    assertThat(
            cluster.operatorState().dynamicConfig().orElseThrow().previousValues().get("demo-0-1"))
        .containsEntry(FILES, "15000");
    assertThat(statuses(cluster)).containsOnly(Optional.of(DynamicConfigStatus.PENDING));
    assertThat(cluster.later(SOON).reconcile().plan().steps())
        .hasOnlyElementsOfType(WriteStep.SendInfoCommands.class);
  }

  @Test
  void unsentCommandsDoNotCountAsRejected() {
    for (StepOutcome hindrance :
        List.of(
            new StepOutcome.Failed(new Failure.NoResponse(FailureReason.TIMEOUT, "the last look")),
            new StepOutcome.Deferred("no response", SOON),
            new StepOutcome.Conflict("no lease"))) {
      TestCluster cluster = wanting(world(true));
      for (int run = 0; run < 6; run++) {
        cluster.later(Duration.ofMinutes(1)).reconcile(hindrance);
      }

      runScenario(cluster, 12);

      assertThat(cluster.podNames())
          .allMatch(pod -> cluster.pod(pod).setting(FILES).equals("20000"));
    }
  }

  @Test
  @Tag("B047")
  void recordsHashOnlyAfterReadBack() {
    TestCluster cluster = wanting(world(true));
    refusing.add("demo-0-2");
    runScenario(cluster, 12);
    assertThat(ofKind(WriteStep.RecordSettings.class)).isEmpty();
  }

  @Test
  void restartsWhenDynamicUpdatesAreDisabled() {
    TestCluster cluster = wanting(world(false));
    runScenario(cluster, 4);
    assertThat(ofKind(WriteStep.SendInfoCommands.class)).isEmpty();
    assertThat(ofKind(WriteStep.RestartPod.class)).isNotEmpty();
  }

  @Test
  @Tag("B047")
  @Tag("F021")
  @Tag("F022")
  void rollsBackAllNodesAfterRejection() {
    TestCluster cluster = wanting(world(true));
    refusing.add("demo-0-1");
    runScenario(cluster, 14);
    assertThat(cluster.podNames()).allMatch(pod -> cluster.pod(pod).setting(FILES).equals("15000"));
    assertThat(cluster.operatorState().dynamicConfig().orElseThrow().stage())
        .isEqualTo(Stage.RESTORED);
    assertThat(cluster.status().breaker().opening().orElseThrow().reason())
        .isEqualTo(FailureReason.REJECTED_BY_AEROSPIKE);
    assertThat(cluster.status().breaker().message())
        .startsWith("spec.aerospikeConfig.service.proto-fd-max is 20000, which the server rejects")
        .contains("demo-0-1 did not apply proto-fd-max 20000")
        .doesNotContain("demo-0-0", "demo-0-2");
    assertThat(cluster.status().condition(ConditionType.DYNAMIC_CONFIG_DEGRADED)).isEmpty();
    assertThat(cluster.observed().configMapEntry(0, "aerospike.conf").orElseThrow())
        .doesNotContain("proto-fd-max 20000");
    assertThat(statuses(cluster))
        .containsExactly(
            Optional.empty(), Optional.of(DynamicConfigStatus.FAILED), Optional.empty());
    int output = ofKind(WriteStep.SendInfoCommands.class).size();
    runScenario(cluster, 10);
    assertThat(ofKind(WriteStep.SendInfoCommands.class)).as("not tried again").hasSize(output);
    assertThat(ofKind(WriteStep.RestartPod.class)).isEmpty();
  }

  /** The nodes have levels that a user set by hand, and one of them rejects log-set. */
  @Test
  void rollbackRestoresLogLevelsThatWereRead() {
    TestCluster cluster = loggingWorld();
    cluster.pod("demo-0-0").has(LOG, "any=info,hb=debug");
    refusing.add("demo-0-1");
    runScenario(cluster, 14);
    assertThat(cluster.podNames().stream().map(pod -> cluster.pod(pod).setting(LOG)))
        .containsExactly("any=info,hb=debug", "any=info", "any=info");
    assertThat(cluster.status().breaker().message())
        .contains("demo-0-1 did not apply log sink 0 levels any=warning,rw=debug");
    assertThat(ofKind(WriteStep.RestartPod.class)).isEmpty();
  }

  @Test
  void restartsPodOfAckoThatHasNoConsoleLog() {
    TestCluster cluster = loggingWorld();
    cluster.podNames().forEach(pod -> cluster.pod(pod).createdByAcko());
    runScenario(cluster, 6);
    assertThat(ofKind(WriteStep.SendInfoCommands.class)).isEmpty();
    assertThat(ofKind(WriteStep.RestartPod.class)).isNotEmpty();
  }

  /** Returns a cluster without {@code logging} whose spec now sets the levels of the console. */
  private static TestCluster loggingWorld() {
    TestCluster cluster = world(true);
    for (String pod : cluster.podNames()) {
      cluster.pod(pod).has(LOG, "any=info");
    }
    JsonObject console =
        JsonObject.build()
            .put("name", "console")
            .put("context", JsonArray.ofTexts(List.of("any warning", "rw debug")))
            .build();
    JsonObject spec = cluster.spec().document();
    return cluster.withSpec(
        ClusterSpec.read(
            spec.with(
                "aerospikeConfig",
                spec.map("aerospikeConfig").with("logging", JsonArray.of(console)))));
  }

  @Test
  void reportsFailedRollbackPerNode() {
    TestCluster cluster = wanting(world(true));
    refusing.add("demo-0-1");
    stuck.add("demo-0-2");
    runScenario(cluster, 14);
    assertThat(degraded(cluster))
        .satisfies(
            condition -> {
              assertThat(condition.status()).isEqualTo(Status.TRUE);
              assertThat(condition.reason()).isEqualTo("RollbackFailed");
              assertThat(condition.message())
                  .contains("demo-0-2 has proto-fd-max 20000 instead of 15000")
                  .doesNotContain("demo-0-0", "demo-0-1");
            });
    assertThat(cluster.status().phase()).contains(ClusterPhase.CONFIG_DEGRADED);
    assertThat(RetryOutcome.of(cluster.status())).isInstanceOf(RetryOutcome.Failed.class);
    stuck.clear();
    runScenario(cluster, 3);
    assertThat(cluster.pod("demo-0-2").setting(FILES)).isEqualTo("15000");
    assertThat(cluster.status().phase()).contains(ClusterPhase.BACKOFF_ACTIVE);
  }

  @Test
  void revertingRejectedChangeClearsState() {
    TestCluster cluster = world(true);
    ClusterSpec before = cluster.spec();
    refusing.add("demo-0-1");
    runScenario(wanting(cluster), 14);
    runScenario(cluster.withSpec(before), 4);
    assertThat(cluster.operatorState().dynamicConfig()).isEmpty();
    assertThat(cluster.status().condition(ConditionType.DYNAMIC_CONFIG_DEGRADED)).isEmpty();
    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
  }

  @Test
  void restartsForRejectedChangeOnRequest() {
    TestCluster cluster = world(true);
    refusing.add("demo-0-1");
    runScenario(wanting(cluster), 14);
    cluster.withSpec(
        ClusterSpec.read(
            cluster.spec().document().with("enableDynamicConfigUpdate", JsonValue.of(false))));
    runScenario(cluster, 6);
    assertThat(cluster.operatorState().dynamicConfig()).isEmpty();
    assertThat(ofKind(WriteStep.RestartPod.class)).isNotEmpty();
  }

  @Test
  void newChangeRollsBackPreviousOne() {
    TestCluster cluster = world(true);
    ClusterSpec before = cluster.spec();
    wanting(cluster);
    runScenario(cluster, 2);
    assertThat(cluster.podNames()).allMatch(pod -> cluster.pod(pod).setting(FILES).equals("20000"));
    runScenario(cluster.withSpec(before), 4);
    assertThat(cluster.podNames()).allMatch(pod -> cluster.pod(pod).setting(FILES).equals("15000"));
    assertThat(cluster.operatorState().dynamicConfig()).isEmpty();
  }

  /** Regression test: two policies set the new and the old factor alternately. */
  @Test
  void rollbackKeepsDesiredReplicationFactor() {
    TestCluster cluster = world(true);
    ClusterSpec before = cluster.spec();
    cluster.withSpec(TestCluster.withReplicationFactor(TestCluster.changed(before), 3));
    haveCopies(cluster, "3");
    runScenario(cluster, 2);
    assertThat(cluster.podNames()).allMatch(pod -> cluster.pod(pod).setting(FILES).equals("20000"));

    haveCopies(cluster.withSpec(before), "2");
    runScenario(cluster, 4);

    assertThat(cluster.podNames())
        .allMatch(pod -> cluster.pod(pod).setting(FILES).equals("15000"))
        .allMatch(pod -> cluster.pod(pod).setting(COPIES).equals("2"));
    assertThat(cluster.operatorState().dynamicConfig()).isEmpty();
  }

  private static void haveCopies(TestCluster cluster, String copies) {
    for (String pod : cluster.podNames()) {
      cluster
          .pod(pod)
          .has(COPIES, copies)
          .responses()
          .set("namespace/test/effective_replication_factor", copies);
    }
  }

  /** The operator crashed after annotating the pods and before writing the status. */
  @Test
  void keepsRecordedPodsAfterLostStatusWrite() {
    TestCluster cluster = wanting(world(true));
    runScenario(cluster, 2);
    ClusterStatus before = cluster.status();
    runScenario(cluster, 1);
    assertThat(ofKind(WriteStep.RecordSettings.class)).hasSize(3);
    runScenario(cluster.status(before), 3);
    assertThat(cluster.podNames()).allMatch(pod -> cluster.pod(pod).setting(FILES).equals("20000"));
    assertThat(cluster.operatorState().dynamicConfig()).isEmpty();
  }

  @Test
  void waitsForUnknownRuntimeValue() {
    TestCluster cluster = world(true);
    cluster.pod("demo-0-1").has("other", "");
    TestCluster silent = wanting(cluster);
    silent.pod("demo-0-1").forgets(FILES);
    runScenario(silent, 5);
    assertThat(all)
        .noneMatch(
            step ->
                step instanceof WriteStep.SendInfoCommands
                    || step instanceof WriteStep.RecordSettings);
    assertThat(silent.status().phaseReason()).contains("demo-0-1 did not report proto-fd-max");
  }

  @Test
  void restartOfAContainerNeedsNoRestartOfItsPod() {
    TestCluster cluster = wanting(world(true));
    runScenario(cluster, 8);
    cluster.pod("demo-0-1").restartContainer().has(FILES, "15000");
    cluster.pod("demo-0-1").responses().set("service/proto-fd-max", "15000");
    runScenario(cluster, 4);
    assertThat(ofKind(WriteStep.RestartPod.class)).isEmpty();
    assertThat(cluster.pod("demo-0-1").setting(FILES)).isEqualTo("20000");
  }

  @ParameterizedTest(name = "rejected: {0}")
  @ValueSource(booleans = {false, true})
  void podThatIsNotReadyGetsOnlyAnAcceptedValueRecorded(boolean rejected) {
    TestCluster cluster = wanting(world(true));
    String hash = cluster.observed().pod("demo-0-2").orElseThrow().runningHash();
    cluster.pod("demo-0-2").server(ServerContainerState.RUNNING);
    if (rejected) {
      refusing.add("demo-0-0");
    }

    runScenario(cluster, 8);

    ObservedPod pod = cluster.observed().pod("demo-0-2").orElseThrow();
    assertThat(DynamicSetting.appliedTo(pod))
        .map(DynamicSetting::value)
        .isEqualTo(rejected ? List.of() : List.of("20000"));
    assertThat(pod.hasRestartedSinceItsSettings()).as("still to be sent").isEqualTo(!rejected);
    assertThat(pod.runningHash()).isEqualTo(hash);
  }

  /** The pods have got 20000 ahead of a restart, and the spec has 15000 again. */
  @ParameterizedTest(name = "the server has {0}")
  @CsvSource({"20000, 15000, 20000", "15000, 15000, 15000", "17000, 17000, 15000"})
  void revertSetsTheValueBackAndThenRecordsThat(String running, String next, String recorded) {
    TestCluster cluster = world(false);
    String hash = cluster.observed().pods().getFirst().runningHash();
    AppliedSettings raised =
        new AppliedSettings(
            hash,
            "run-1",
            List.of(new AppliedSettings.Setting("service", "proto-fd-max", "20000")));
    TestCluster.Pod pod = cluster.pod("demo-0-0").marked(hash, raised).has(FILES, running);
    pod.responses().set("service/proto-fd-max", running);

    runScenario(cluster, 1);

    assertThat(pod.setting(FILES)).isEqualTo(next);
    assertThat(
            ofKind(WriteStep.Annotate.class).stream()
                .map(step -> ((WriteStep.Annotate) step).value())
                .findFirst()
                .orElse(raised.text()))
        .endsWith("proto-fd-max " + recorded + "\n");
  }

  @Test
  @Tag("F017")
  void appliesRackChangeOnlyToThatRack() {
    ClusterSpec spec = live(racks(15_000));
    TestCluster cluster = TestCluster.stable(spec);
    cluster.status(Statuses.applied(cluster.status(), spec.document()));
    cluster.podNames().forEach(pod -> cluster.pod(pod).has(FILES, "15000").has(COPIES, "2"));
    runScenario(cluster.withSpec(live(racks(20_000))), 8);
    assertThat(ofKind(WriteStep.RecordSettings.class))
        .extracting(step -> step.target().name())
        .allMatch(pod -> pod.startsWith("demo-2-"))
        .isNotEmpty();
    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
  }

  private static ClusterSpec racks(int files) {
    JsonObject own =
        JsonObject.EMPTY.with(
            "service", JsonObject.EMPTY.with("proto-fd-max", JsonValue.of(files)));
    JsonObject second = JsonObject.build().put("id", 2).put("aerospikeConfig", own).build();
    JsonObject racks =
        JsonObject.build()
            .put("racks", JsonArray.of(List.of(JsonObject.build().put("id", 1).build(), second)))
            .build();
    return ClusterSpec.read(TestCluster.spec(4).document().with("rackConfig", racks));
  }

  @Test
  @Tag("F018")
  void writesLargeNumberWithoutExponent() {
    TestCluster cluster = world(true);
    JsonObject config = cluster.spec().aerospikeConfig().orElseThrow();
    JsonObject service = config.map("service").with("proto-fd-max", JsonValue.of(2_000_000));
    cluster.withSpec(
        ClusterSpec.read(
            cluster.spec().document().with("aerospikeConfig", config.with("service", service))));
    runScenario(cluster, 3);
    assertThat(cluster.pod("demo-0-0").setting(FILES)).isEqualTo("2000000");
  }

  /** Applies even without dynamic updates, because different factors stall migrations. */
  @Test
  void setsReplicationFactorBeforeAnyRestart() {
    TestCluster cluster = world(false);
    cluster.withSpec(TestCluster.withReplicationFactor(cluster.spec(), 3));
    runScenario(cluster, 3);
    assertThat(cluster.podNames()).allMatch(pod -> cluster.pod(pod).setting(COPIES).equals("3"));
    assertThat(ofKind(WriteStep.RestartPod.class)).isEmpty();
    assertThat(ofKind(WriteStep.SendInfoCommands.class))
        .last()
        .satisfies(
            step ->
                assertThat(((WriteStep.SendInfoCommands) step).commands())
                    .containsExactly(new AdminCommand.Recluster()));
    assertThat(cluster.operatorState().dynamicConfig()).isEmpty();
  }

  @Test
  void imageChangeRestartsWithoutSetConfig() {
    TestCluster cluster = world(true);
    cluster.withSpec(
        ClusterSpec.read(
            TestCluster.changed(cluster.spec())
                .document()
                .with("image", JsonValue.of("aerospike:ce-8.1.2.1"))));
    runScenario(cluster, 3);
    assertThat(ofKind(WriteStep.SendInfoCommands.class)).isEmpty();
    assertThat(ofKind(WriteStep.RestartPod.class)).isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1", "2", "3"})
  void trialRestartsNoBrokenPodWithTheRejectedValue(int broken) {
    TestCluster cluster = rejected();
    cluster.podNames().stream()
        .limit(broken)
        .forEach(
            pod -> cluster.pod(pod).down("CrashLoopBackOff").server(ServerContainerState.ENDED));

    all.clear();

    runScenario(cluster.later(Duration.ofHours(1)), 12);

    assertThat(all).noneMatch(WriteStep::removesPod);
    assertThat(all.toString()).doesNotContain("proto-fd-max 20000");
    assertThat(cluster.status().breaker().message()).contains("not sent again", "demo-0-0");
    assertThat(cluster.status().breaker().opening().orElseThrow().failedTrials()).isEqualTo(1);
  }

  @Test
  void trialClosesTheBreakerOnlyAfterTheReadBack() {
    TestCluster cluster = rejected().later(Duration.ofHours(1));
    refusing.clear();

    for (int i = 0; i < 10 && !cluster.status().breaker().isClean(); i++) {
      runScenario(cluster, 1);
    }

    assertThat(cluster.status().breaker().isClean()).isTrue();
    assertThat(ofKind(WriteStep.RecordSettings.class)).hasSize(3);
  }

  @Test
  void breakerQuotesTheServerAndBlamesNoNodeThatWasNotAsked() {
    TestCluster cluster = wanting(world(true));
    for (int i = 0; i < 6; i++) {
      cluster
          .later(SOON)
          .reconcile(new StepOutcome.Deferred("too high", SOON, /* rejected= */ true));
    }

    assertThat(cluster.status().breaker().message()).endsWith("rolled back: too high");
    assertThat(statuses(cluster)).containsOnlyOnce(Optional.of(DynamicConfigStatus.FAILED));
  }

  @Test
  void rejectedValueLeavesAConfigMapThatWasWrittenAlone() {
    TestCluster cluster = rejected();
    ObjectRef configMap = cluster.observed().names().configMap(0);
    cluster.withObject(wanting(world(true)).observed().object(configMap).orElseThrow());

    assertThat(cluster.reconcile().plan().steps())
        .extracting(WriteStep::target)
        .containsExactly(configMap);
    assertThat(cluster.reconcile().plan().steps()).isEmpty();
  }

  private TestCluster rejected() {
    TestCluster cluster = wanting(world(true));
    refusing.add("demo-0-1");
    runScenario(cluster, 14);
    return cluster;
  }

  @Test
  void newMigrationSettingWaitsUntilTheTemporaryOnesHaveEnded() {
    String threads = "set-config:context=service;migrate-threads=";
    String incoming = "service/migrate-max-num-incoming";
    TestCluster cluster =
        world(true)
            .withAgents()
            .reporting(incoming, String.valueOf(MigrationRequest.FASTER.value()));
    cluster.podNames().forEach(pod -> cluster.pod(pod).has(threads, "4"));
    cluster.withSpec(
        ClusterSpec.read(
            cluster
                .spec()
                .document()
                .overlaidBy(Doc.of("{aerospikeConfig: {service: {migrate-threads: 4}}}"))));

    runScenario(cluster, 6);
    assertThat(ofKind(WriteStep.RecordSettings.class)).isEmpty();

    cluster.reporting(incoming, "4").podNames().forEach(pod -> cluster.pod(pod).has(threads, "1"));
    runScenario(cluster, 10);

    assertThat(cluster.podNames()).allMatch(pod -> cluster.pod(pod).setting(threads).equals("4"));
    assertThat(ofKind(WriteStep.RestartPod.class)).isEmpty();
  }

  @Test
  void newMigrationSettingDoesNotOverwriteTheHoldOfATerminatingPod() {
    TestCluster cluster =
        world(true)
            .withAgents()
            .reporting("service/migrate-threads", "0")
            .reporting("service/migrate-max-num-incoming", "0");
    cluster.pod("demo-0-0").terminating();
    cluster.withSpec(
        ClusterSpec.read(
            cluster
                .spec()
                .document()
                .overlaidBy(
                    Doc.of("{aerospikeConfig: {service: {migrate-max-num-incoming: 8}}}"))));

    runScenario(cluster, 3);

    assertThat(cluster.status().phaseReason()).contains("temporary migration settings");
  }
}
