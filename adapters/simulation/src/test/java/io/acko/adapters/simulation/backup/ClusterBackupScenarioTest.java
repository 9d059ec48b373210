package io.acko.adapters.simulation.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.operator.CrashPlan.CrashPoint;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.SpecBuilder;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.observation.BootstrapState;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.ClusterStatus;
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
class ClusterBackupScenarioTest {
  private static final ObjectKey CLUSTER = ObjectKey.of(SimulationEnvironment.CLUSTER);
  private static final ObjectKey RESTORE =
      new ObjectKey(BackupKind.RESTORE.kind(), CLUSTER.namespace(), "demo-bootstrap");

  private BackupFixture fixture = withBackup();

  @Test
  @Tag("full")
  void scheduleResumesOnlyAfterTheBootstrapHasOutlastedAnOutage() {
    fixture.store.setOutage(Optional.of(FailureReason.STORE_UNAVAILABLE));
    recreateWithBootstrap();
    fixture.schedule();
    fixture.engine.run(Duration.ofMinutes(70));
    assertThat(isReady()).isFalse();
    assertThat(fixture.objects.list(BackupKind.BACKUP.kind()))
        .extracting(backup -> fixture.status(backup.key(), "phase"))
        .containsExactly("Pending");

    fixture.store.setOutage(Optional.empty());
    awaitRestored();
    fixture.await(() -> status().lastBackup().isPresent());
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
    fixture.engine.run(Duration.ofMinutes(2));
    assertThat(fixture.changesWithin(Duration.ofMinutes(10))).isZero();

    fixture.delete(RESTORE);
    fixture.env.user().wipeStatus();
    fixture.await(this::isReady);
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

    String uid = fixture.env.user().cluster().orElseThrow().uid().text();
    fixture.patch(
        CLUSTER,
        "{\"metadata\":{\"annotations\":{\"%s\":\"%s\"}}}".formatted(BootstrapState.SKIP, uid));
    fixture.await(fixture.backup("one"), BackupPhase.COMPLETED);
    assertThat(isReady()).isTrue();
    assertThat(fixture.objects.get(RESTORE)).isEmpty();
    assertThat(fixture.read("key-7")).contains("early");
  }

  @Test
  void restartWaitsForTheRunningBackup() {
    fixture = BackupFixture.withRecords(UnaryOperator.identity());
    List<StoredObject> pods = fixture.env.user().pods();
    ObjectKey backup = fixture.backup("one");
    fixture.await(backup, BackupPhase.RUNNING);
    fixture.env.user().spec().operation("PodRestart", "now", "demo-0-1");
    fixture.env.user().applySpec();

    fixture.env.user().allowDataLoss(List.of("test"));
    fixture.await(() -> reason(ConditionType.DISRUPTION_BLOCKED).equals("BackupInProgress"));
    fixture.await(backup, BackupPhase.COMPLETED);
    assertThat(fixture.env.user().pods()).isEqualTo(pods);
    fixture.await(() -> !status().restarts().isEmpty());
    assertThat(fixture.status(backup, "attempts")).isEqualTo("1");
    assertThat(status().lastBackup().map(LastBackup::name)).contains("one");
  }

  /** Returns the number of writes of the cluster's reconcile. */
  private int bootstrap(int crashAt, CrashPoint moment) {
    fixture = withBackup();
    recreateWithBootstrap();
    AtomicInteger writes = new AtomicInteger();
    fixture
        .env
        .operator()
        .setCrashPlan(_ -> writes.incrementAndGet() == crashAt ? moment : CrashPoint.NOT_NOW);
    awaitRestored();
    return writes.get();
  }

  private void failOnRecordOfEarlyClient() {
    fixture.store.setOutage(Optional.of(FailureReason.STORE_UNAVAILABLE));
    recreateWithBootstrap();
    fixture.await(() -> status().appliedSpec().isPresent());
    fixture.write("key-7", "early");
    fixture.store.setOutage(Optional.empty());
    fixture.await(() -> reason(ConditionType.STALLED).equals("BootstrapFailed"));
    assertThat(isReady()).isFalse();
  }

  /** The records must be there at the first moment at which the cluster is Ready. */
  private void awaitRestored() {
    fixture.await(this::isReady);
    assertThat(reason(ConditionType.BOOTSTRAPPED)).isEqualTo("Restored");
    assertThat(BackupFixture.KEYS).allSatisfy(key -> assertThat(fixture.read(key)).contains(key));
    assertThat(fixture.violations).isEmpty();
  }

  private void recreateWithBootstrap() {
    fixture.env.user().deleteCluster();
    fixture.await(() -> fixture.objects.list(Kinds.POD).isEmpty());
    SpecBuilder spec = fixture.env.user().spec();
    JsonObject bootstrap =
        JsonObject.of("restoreFrom", JsonParser.parse(BackupFixture.DESTINATION).orElseThrow());
    spec.override(spec.build().with("bootstrap", bootstrap));
    fixture.env.user().applySpec();
  }

  private static BackupFixture withBackup() {
    return BackupFixture.withBackup(UnaryOperator.identity());
  }

  private boolean isReady() {
    return status().trueCondition(ConditionType.READY).isPresent();
  }

  private String reason(ConditionType type) {
    return status().condition(type).map(Condition::reason).orElse("");
  }

  private ClusterStatus status() {
    return fixture.env.user().cluster().orElseThrow().clusterStatus();
  }
}
