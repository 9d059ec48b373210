package io.acko.domain.policy.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.BackupFixtures;
import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.disruption.checks.BackupChecks;
import io.acko.domain.failure.Failure;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.BootstrapState;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupStatus;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.JobAttempts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class BootstrapPolicyTest {
  private static final ObjectRef RESTORE = new ObjectNames(Clusters.KEY).bootstrapRestore();
  private static final BackupStatus RESTORED =
      BackupFixtures.completed(Clusters.UID, Clusters.NOON);
  private static final BackupStatus RUNNING =
      BackupFixtures.status(BackupPhase.RUNNING, "Writing records");
  private static final BackupStatus FAILED =
      BackupFixtures.status(BackupPhase.FAILED, "Namespace test is not empty.");

  private final TestCluster cluster = TestCluster.stable(spec());

  @Test
  void firstReconcileCreatesTheRestoreAndThePods() {
    List<WriteStep> steps =
        new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT)
            .plan(Clusters.bare(Clusters.resource(spec())), Clusters.NOON)
            .plan()
            .steps();

    assertThat(steps)
        .extracting(step -> step.target().kind())
        .contains(ObjectKind.STATEFUL_SET, ObjectKind.AEROSPIKE_RESTORE);
    assertThat(manifest().map("spec"))
        .isEqualTo(
            Doc.of("{clusterName: demo, source: {s3: {bucket: backups}}, allowNoBackup: true}"));
  }

  @ParameterizedTest
  @EnumSource(names = {"PENDING", "RUNNING"})
  void clusterIsNotReadyBeforeTheRestoreEnds(BackupPhase phase) {
    observe(BackupFixtures.status(phase, "The store does not respond"));

    assertThat(cluster.status().phase()).contains(ClusterPhase.IN_PROGRESS);
    assertThat(cluster.status().phaseReason()).contains("s3://backups", "does not respond");
    assertUnfinished("Restoring");
    assertThat(cluster.status().appliedSpec()).isPresent();
    assertThat(cluster.reconcile().plan().steps()).isEmpty();
  }

  @Test
  void completedRestoreMakesTheClusterReady() {
    observe(RUNNING);
    cluster.withBackups(BackupFixtures.restore(manifest(), RESTORED)).reconcile();

    assertThat(cluster.lastResult().events())
        .extracting(ClusterEvent::reason)
        .contains("Bootstrapped");
    settle();
    assertEnded("Restored");
    assertThat(bootstrapped().message()).contains("7 records", BackupFixtures.LOCATION);
    assertThat(restoreSteps()).isEmpty();
  }

  @Test
  void clusterStartsEmptyWithoutBackup() {
    observe(BackupFixtures.status(BackupPhase.COMPLETED, ""));

    assertEnded("NoBackupFound");
  }

  @Test
  void failedRestoreStallsTheClusterButNotItsBreaker() {
    observe(FAILED);

    assertUnfinished("BootstrapFailed");
    assertThat(cluster.status().phase()).contains(ClusterPhase.ERROR);
    assertThat(cluster.status().trueCondition(ConditionType.STALLED).orElseThrow().message())
        .contains("test is not empty");
    assertThat(cluster.status().problems().toString()).contains("acko.io/skip-bootstrap=uid-demo");
    assertThat(cluster.status().failedReconcileCount()).isZero();
  }

  @Test
  void trialOfTheRestoreDoesNotEndTheFailure() {
    CircuitBreakerConfig config = CircuitBreakerConfig.DEFAULT;
    CircuitBreaker breaker = CircuitBreaker.NEW;
    for (int i = 0; i < config.threshold(); i++) {
      breaker =
          breaker
              .failed(breaker.input(), new Failure.Unexpected("down"), Clusters.NOON, config)
              .next();
    }
    CircuitBreaker trial = breaker.opening().orElseThrow().trial(breaker).breaker();

    observe(
        new BackupStatus(
            RUNNING.phase(),
            RUNNING.observedGeneration(),
            RUNNING.conditions(),
            new JobAttempts(11, Optional.of("job"), trial),
            RUNNING.clusterUid(),
            RUNNING.startTime(),
            RUNNING.completionTime(),
            RUNNING.backup(),
            false));

    assertUnfinished("BootstrapFailed");
    assertThat(cluster.status().phaseReason()).contains("is being retried: Writing records");
  }

  @Test
  void skipAnnotationEndsTheBootstrapAndDeletesTheRestore() {
    observe(FAILED);
    cluster.annotate(BootstrapState.SKIP, "uid-of-a-former-cluster");
    settle();
    assertUnfinished("BootstrapFailed");

    cluster.annotate(BootstrapState.SKIP, Clusters.UID.text());
    assertThat(restoreSteps()).singleElement().isInstanceOf(WriteStep.Delete.class);
    cluster.withBackups();
    settle();
    assertEnded("BootstrapSkipped");
    assertThat(restoreSteps()).isEmpty();
  }

  @Test
  void removingTheFieldCancelsTheRestore() {
    observe(RUNNING);
    cluster.withUnappliedSpec(TestCluster.spec(3));

    assertThat(restoreSteps()).singleElement().isInstanceOf(WriteStep.Delete.class);
    cluster.withBackups();
    settle();
    assertThat(cluster.status().condition(ConditionType.BOOTSTRAPPED)).isEmpty();
    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
  }

  @Test
  void invalidSpecWithoutTheFieldDoesNotEndTheBootstrap() {
    observe(RUNNING);
    cluster.withUnappliedSpec(Clusters.spec(99));
    settle();

    assertUnfinished("Restoring");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"{restoreFrom: {s3: {bucket: other}}}", "{backupId: 20260101T000000Z-a-b}"})
  void anotherSourceReplacesTheRestore(String change) {
    observe(FAILED);
    changeBootstrap(change);
    cluster
        .podNames()
        .forEach(pod -> cluster.pod(pod).responses().set("namespace/test/objects", "0"));

    assertThat(restoreSteps()).singleElement().isInstanceOf(WriteStep.Delete.class);
    cluster.withBackups();
    JsonObject created = ((WriteStep.Apply) restoreSteps().getFirst()).manifest().body();
    assertThat(created.map("spec").isTrue("allowNoBackup")).isEqualTo(!change.contains("backupId"));
    cluster.withBackups(BackupFixtures.restore(created, RUNNING));
    assertThat(restoreSteps()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void halfRestoredClusterCannotStartEmpty(boolean unreachable) {
    observe(RUNNING);
    cluster.withBackups();
    if (unreachable) {
      cluster.podNames().forEach(pod -> cluster.pod(pod).unreachable());
    }

    JsonObject created = ((WriteStep.Apply) restoreSteps().getFirst()).manifest().body();
    assertThat(created.text("spec", "allowNoBackup")).contains("false");
  }

  @Test
  void configMapCopiedFromFormerClusterDoesNotEndTheBootstrap() {
    ObservedObject map =
        cluster.observed().object(new ObjectNames(Clusters.KEY).configMap(0)).orElseThrow();
    JsonObject mark =
        JsonObject.of("annotations", JsonObject.of("acko.io/bootstrap-ended", "former"));
    JsonObject copy = map.body().overlaidBy(JsonObject.of("metadata", mark));
    cluster.withObject(
        new ObservedObject(map.ref(), map.uid(), map.version(), map.owner(), false, copy));
    settle();

    assertUnfinished("Restoring");
  }

  @Test
  void changedJobSettingsAreAppliedToTheRestore() {
    observe(FAILED);
    changeBootstrap("{job: {parallel: 4}}");

    assertThat(restoreSteps())
        .singleElement()
        .isInstanceOfSatisfying(
            WriteStep.Apply.class,
            apply -> {
              assertThat(apply.expected()).contains(new Uid("uid-job"));
              assertThat(apply.manifest().body().text("spec", "job", "parallel")).contains("4");
            });
  }

  @Test
  void keepsTheFieldsThatTheUserAddsToTheRestore() {
    observe(FAILED);
    JsonObject edited = manifest().overlaidBy(Doc.of("{spec: {existingRecords: Overwrite}}"));
    cluster.withBackups(BackupFixtures.restore(edited, FAILED));

    assertThat(restoreSteps()).isEmpty();
  }

  @Test
  void deletedUnfinishedRestoreIsCreatedAgain() {
    observe(RUNNING);
    cluster.withBackups();

    assertThat(restoreSteps()).singleElement().isInstanceOf(WriteStep.Apply.class);
    settle();
    assertUnfinished("Restoring");
  }

  @Test
  void lostStatusAndRestoreDoNotEndTheBootstrap() {
    observe(RUNNING);
    cluster.withBackups().status(ClusterStatus.NONE);

    assertThat(BackupChecks.reasonToDelayBackup(cluster.observed().resource())).isPresent();
    assertThat(restoreSteps()).singleElement().isInstanceOf(WriteStep.Apply.class);
    settle();
    assertUnfinished("Restoring");
  }

  @Test
  void lostStatusAndRestoreDoNotRepeatTheBootstrap() {
    observe(RESTORED);
    cluster.withBackups().status(ClusterStatus.NONE);

    assertThat(restoreSteps()).isEmpty();
    settle();
    assertEnded("ExistingCluster");
  }

  @Test
  void fieldAddedToRunningClusterRestoresNothing() {
    TestCluster running = TestCluster.stable(3);
    running.reconcile();
    running.withUnappliedSpec(spec());

    assertThat(running.reconcile().plan().steps())
        .extracting(step -> step.target().kind())
        .containsExactly(ObjectKind.CONFIG_MAP);
    running.reconcile();
    assertThat(running.status().trueCondition(ConditionType.READY)).isPresent();
  }

  @Test
  void restoreOfFormerClusterDoesNotCount() {
    JsonObject former =
        JsonObject.of(
            "metadata",
            JsonObject.of("labels", JsonObject.of(ObjectNames.CLUSTER_UID_LABEL, "former")));
    cluster.withBackups(BackupFixtures.restore(manifest().overlaidBy(former), RESTORED));
    settle();

    assertUnfinished("Restoring");
    assertThat(bootstrapped().message()).contains("not created by this cluster");
    assertThat(restoreSteps()).isEmpty();
  }

  private static ClusterSpec spec() {
    JsonObject bootstrap = Doc.of("{restoreFrom: {s3: {bucket: backups}}}");
    return ClusterSpec.read(TestCluster.spec(3).document().with("bootstrap", bootstrap));
  }

  private void changeBootstrap(String change) {
    JsonObject patch = JsonObject.of("bootstrap", Doc.of(change));
    cluster.withUnappliedSpec(ClusterSpec.read(cluster.spec().document().overlaidBy(patch)));
  }

  private static JsonObject manifest() {
    ReconcileContext fresh =
        new ReconcileContext(Clusters.bare(Clusters.resource(spec())), Clusters.NOON);
    return ((WriteStep.Apply) steps(fresh).getFirst()).manifest().body();
  }

  /** The operator observes restores only as backup resources, never among the other objects. */
  private List<WriteStep> restoreSteps() {
    return steps(cluster.withoutObject(RESTORE).context());
  }

  private static List<WriteStep> steps(ReconcileContext context) {
    return new BootstrapPolicy().evaluate(context) instanceof PolicyResult.Apply apply
        ? apply.steps()
        : List.of();
  }

  private void observe(BackupStatus restore) {
    cluster.withBackups(BackupFixtures.restore(manifest(), restore));
    settle();
  }

  private void settle() {
    for (int i = 0; i < 3; i++) {
      cluster.withoutObject(RESTORE).later(Duration.ofMinutes(1)).reconcile();
    }
  }

  private Condition bootstrapped() {
    return cluster.status().condition(ConditionType.BOOTSTRAPPED).orElseThrow();
  }

  private void assertUnfinished(String reason) {
    assertThat(bootstrapped().reason()).isEqualTo(reason);
    assertThat(bootstrapped().status()).isEqualTo(Condition.Status.FALSE);
    assertThat(cluster.status().trueCondition(ConditionType.READY)).isEmpty();
    assertThat(BackupChecks.reasonToDelayBackup(cluster.observed().resource())).isPresent();
  }

  private void assertEnded(String reason) {
    assertThat(bootstrapped().reason()).isEqualTo(reason);
    assertThat(bootstrapped().status()).isEqualTo(Condition.Status.TRUE);
    assertThat(cluster.status().trueCondition(ConditionType.READY)).isPresent();
    assertThat(cluster.status().condition(ConditionType.STALLED)).isEmpty();
    assertThat(BackupChecks.reasonToDelayBackup(cluster.observed().resource())).isEmpty();
  }
}
