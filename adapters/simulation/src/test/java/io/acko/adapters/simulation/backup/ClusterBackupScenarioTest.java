package io.acko.adapters.simulation.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.operator.CrashPlan.CrashPoint;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.observation.BootstrapState;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.LastBackup;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The reconcile of a cluster together with that of its backups and restores. */
@SimulationTest
class ClusterBackupScenarioTest {
  private static final ObjectKey CLUSTER = ObjectKey.of(SimulationEnvironment.CLUSTER);
  private static final ObjectKey RESTORE =
      new ObjectKey(BackupKind.RESTORE.kind(), CLUSTER.namespace(), "demo-bootstrap");

  private WhiteBoxCluster cluster = BackupFixture.newCluster();
  private BackupFixture fixture = BackupFixture.withBackup(cluster, UnaryOperator.identity());

  @Test
  @Tag("full")
  void scheduleResumesOnlyAfterTheBootstrapHasOutlastedAnOutage() {
    fixture.store.setOutage(Optional.of(FailureReason.STORE_UNAVAILABLE));
    recreateWithBootstrap();
    fixture.schedule();
    cluster.advance(Duration.ofMinutes(70));
    assertThat(isReady()).isFalse();
    assertThat(fixture.objects.list(BackupKind.BACKUP.kind()))
        .extracting(backup -> fixture.status(backup.key(), "phase"))
        .containsExactly("Pending");

    fixture.store.setOutage(Optional.empty());
    awaitRestored();
    cluster.await(() -> cluster.status().lastBackup().isPresent());
    fixture.checkStore();
    assertThat(fixture.violations).isEmpty();
  }

  @Tag("full")
  @Test
  void restoresWhateverWriteTheOperatorCrashesAt() {
    int writes = bootstrap(0, CrashPoint.NOT_NOW);
    assertThat(writes).isGreaterThan(8);
    for (int write = 1; write <= writes; write++) {
      bootstrap(write, CrashPoint.BEFORE);
      bootstrap(write, CrashPoint.AFTER);
    }
  }

  @Test
  @Tag("full")
  void endedBootstrapIsIdleAndSurvivesTheLossOfItsRecords() {
    recreateWithBootstrap();
    awaitRestored();
    cluster.advance(Duration.ofMinutes(2));
    assertThat(fixture.changesWithin(Duration.ofMinutes(10))).isZero();

    fixture.delete(RESTORE);
    cluster.env().user().wipeStatus();
    cluster.await(this::isReady);
    assertThat(fixture.objects.get(RESTORE)).isEmpty();
  }

  @Test
  @Tag("full")
  void recordsOfAnEarlyClientNeedOverwrite() {
    failOnRecordOfEarlyClient();

    fixture.patch(RESTORE, "{\"spec\":{\"existingRecords\":\"Overwrite\"}}");
    awaitRestored();
  }

  @Test
  void skippedBootstrapKeepsThePresentDataAndAllowsBackups() {
    failOnRecordOfEarlyClient();

    String uid = cluster.env().user().cluster().orElseThrow().uid().text();
    fixture.patch(
        CLUSTER,
        "{\"metadata\":{\"annotations\":{\"%s\":\"%s\"}}}".formatted(BootstrapState.SKIP, uid));
    fixture.await(fixture.backup("one"), BackupPhase.COMPLETED);
    assertThat(isReady()).isTrue();
    assertThat(fixture.objects.get(RESTORE)).isEmpty();
    assertThat(fixture.read("key-7")).contains("early");
  }

  @Test
  void skippedBootstrapWritesNothingWhileTheClusterIsPaused() {
    fixture.store.setOutage(Optional.of(FailureReason.STORE_UNAVAILABLE));
    recreateWithBootstrap();
    cluster.advance(Duration.ofMinutes(4));
    fixture.patch(
        CLUSTER,
        "{\"metadata\":{\"annotations\":{\"%s\":\"%s\"}},\"spec\":{\"paused\":true}}"
            .formatted(
                BootstrapState.SKIP, cluster.env().user().cluster().orElseThrow().uid().text()));

    fixture.store.setOutage(Optional.empty());
    cluster.advance(Duration.ofMinutes(10));

    assertThat(fixture.read("key-7")).isEmpty();
    assertThat(fixture.ready(RESTORE)).contains("its bootstrap was skipped or removed");
  }

  @Test
  void restartWaitsForTheRunningBackup() {
    cluster = BackupFixture.newCluster();
    fixture = BackupFixture.withRecords(cluster, UnaryOperator.identity());
    List<StoredObject> pods = cluster.env().user().pods();
    ObjectKey backup = fixture.backup("one");
    fixture.await(backup, BackupPhase.RUNNING);
    cluster.edit(spec -> spec.operation("PodRestart", "now", "demo-0-1"));

    cluster.acceptDataLoss("test");
    cluster.await(() -> reason(ConditionType.DISRUPTION_BLOCKED).equals("BackupInProgress"));
    fixture.await(backup, BackupPhase.COMPLETED);
    assertThat(cluster.env().user().pods()).isEqualTo(pods);
    cluster.await(() -> !cluster.status().restarts().isEmpty());
    assertThat(fixture.status(backup, "attempts")).isEqualTo("1");
    assertThat(cluster.status().lastBackup().map(LastBackup::name)).contains("one");
  }

  /** Returns the number of writes of the cluster's reconcile. */
  private int bootstrap(int crashAt, CrashPoint moment) {
    cluster = BackupFixture.newCluster();
    fixture = BackupFixture.withBackup(cluster, UnaryOperator.identity());
    recreateWithBootstrap();
    AtomicInteger writes = new AtomicInteger();
    cluster
        .env()
        .operator()
        .setCrashPlan(_ -> writes.incrementAndGet() == crashAt ? moment : CrashPoint.NOT_NOW);
    cluster.run(_ -> awaitRestored());
    return writes.get();
  }

  private void failOnRecordOfEarlyClient() {
    fixture.store.setOutage(Optional.of(FailureReason.STORE_UNAVAILABLE));
    recreateWithBootstrap();
    cluster.await(() -> cluster.status().appliedSpec().isPresent());
    fixture.write("key-7", "early");
    fixture.store.setOutage(Optional.empty());
    cluster.await(() -> reason(ConditionType.STALLED).equals("BootstrapFailed"));
    assertThat(isReady()).isFalse();
  }

  /** The records must be there at the first moment at which the cluster is Ready. */
  private void awaitRestored() {
    cluster.await(this::isReady);
    assertThat(reason(ConditionType.BOOTSTRAPPED)).isEqualTo("Restored");
    assertThat(BackupFixture.KEYS).allSatisfy(key -> assertThat(fixture.read(key)).contains(key));
    assertThat(fixture.violations).isEmpty();
  }

  private void recreateWithBootstrap() {
    cluster.env().user().deleteCluster();
    cluster.await(() -> fixture.objects.list(Kinds.POD).isEmpty());
    JsonObject bootstrap =
        JsonObject.of("restoreFrom", JsonParser.parse(BackupFixture.DESTINATION).orElseThrow());
    cluster.edit(spec -> spec.override(spec.build().with("bootstrap", bootstrap)));
  }

  private boolean isReady() {
    return cluster.isTrue(ConditionType.READY);
  }

  private String reason(ConditionType type) {
    return cluster.condition(type).map(Condition::reason).orElse("");
  }
}
