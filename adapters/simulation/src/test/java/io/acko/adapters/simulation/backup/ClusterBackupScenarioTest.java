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

  private BackupFixture world = withBackup();

  @Test
  void scheduleResumesOnlyAfterTheBootstrapHasOutlastedAnOutage() {
    world.store.setOutage(Optional.of(FailureReason.STORE_UNAVAILABLE));
    recreateWithBootstrap();
    world.schedule();
    world.engine.run(Duration.ofMinutes(70));
    assertThat(isReady()).isFalse();
    assertThat(world.objects.list(BackupKind.BACKUP.kind()))
        .extracting(backup -> world.status(backup.key(), "phase"))
        .containsExactly("Pending");

    world.store.setOutage(Optional.empty());
    awaitRestored();
    world.await(() -> status().lastBackup().isPresent());
    world.checkStore();
    assertThat(world.violations).isEmpty();
  }

  @Tag("slow")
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
  void endedBootstrapIsIdleAndSurvivesTheLossOfItsRecords() {
    recreateWithBootstrap();
    awaitRestored();
    world.engine.run(Duration.ofMinutes(2));
    assertThat(world.changesWithin(Duration.ofMinutes(10))).isZero();

    world.delete(RESTORE);
    world.env.user().wipeStatus();
    world.await(this::isReady);
    assertThat(world.objects.get(RESTORE)).isEmpty();
  }

  @Test
  void recordsOfAnEarlyClientNeedOverwrite() {
    failOnRecordOfEarlyClient();

    world.patch(RESTORE, "{\"spec\":{\"overwrite\":true}}");
    awaitRestored();
  }

  @Test
  void skippedBootstrapKeepsThePresentDataAndAllowsBackups() {
    failOnRecordOfEarlyClient();

    String uid = world.env.user().cluster().orElseThrow().uid().text();
    world.patch(
        CLUSTER,
        "{\"metadata\":{\"annotations\":{\"%s\":\"%s\"}}}".formatted(BootstrapState.SKIP, uid));
    world.await(world.backup("one"), BackupPhase.COMPLETED);
    assertThat(isReady()).isTrue();
    assertThat(world.objects.get(RESTORE)).isEmpty();
    assertThat(world.read("key-7")).contains("early");
  }

  @Test
  void restartWaitsForTheRunningBackup() {
    world = BackupFixture.withRecords(UnaryOperator.identity());
    List<StoredObject> pods = world.env.user().pods();
    ObjectKey backup = world.backup("one");
    world.await(backup, BackupPhase.RUNNING);
    world.env.user().spec().operation("PodRestart", "now", "demo-0-1");
    world.env.user().applySpec();

    world.env.user().allowDataLoss(List.of("test"));
    world.await(() -> reason(ConditionType.DISRUPTION_BLOCKED).equals("BackupInProgress"));
    world.await(backup, BackupPhase.COMPLETED);
    assertThat(world.env.user().pods()).isEqualTo(pods);
    world.await(() -> !status().restarts().isEmpty());
    assertThat(world.status(backup, "attempts")).isEqualTo("1");
    assertThat(status().lastBackup().map(LastBackup::name)).contains("one");
  }

  /** Returns the number of writes of the cluster's reconcile. */
  private int bootstrap(int crashAt, CrashPoint moment) {
    world = withBackup();
    recreateWithBootstrap();
    AtomicInteger writes = new AtomicInteger();
    world
        .env
        .operator()
        .setCrashPlan(_ -> writes.incrementAndGet() == crashAt ? moment : CrashPoint.NOT_NOW);
    awaitRestored();
    return writes.get();
  }

  private void failOnRecordOfEarlyClient() {
    world.store.setOutage(Optional.of(FailureReason.STORE_UNAVAILABLE));
    recreateWithBootstrap();
    world.await(() -> status().appliedSpec().isPresent());
    world.write("key-7", "early");
    world.store.setOutage(Optional.empty());
    world.await(() -> reason(ConditionType.STALLED).equals("BootstrapFailed"));
    assertThat(isReady()).isFalse();
  }

  /** The records must be there at the first moment at which the cluster is Ready. */
  private void awaitRestored() {
    world.await(this::isReady);
    assertThat(reason(ConditionType.BOOTSTRAPPED)).isEqualTo("Restored");
    assertThat(BackupFixture.KEYS).allSatisfy(key -> assertThat(world.read(key)).contains(key));
    assertThat(world.violations).isEmpty();
  }

  private void recreateWithBootstrap() {
    world.env.user().deleteCluster();
    world.await(() -> world.objects.list(Kinds.POD).isEmpty());
    SpecBuilder spec = world.env.user().spec();
    JsonObject bootstrap =
        JsonObject.of("restoreFrom", JsonParser.parse(BackupFixture.DESTINATION).orElseThrow());
    spec.override(spec.build().with("bootstrap", bootstrap));
    world.env.user().applySpec();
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
    return world.env.user().cluster().orElseThrow().clusterStatus();
  }
}
