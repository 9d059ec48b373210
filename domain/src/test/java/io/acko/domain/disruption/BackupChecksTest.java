package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.BackupFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.checks.BackupChecks;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.BackupSpec;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class BackupChecksTest {
  private static final BackupStatus RUNNING = BackupFixtures.status(BackupPhase.RUNNING, "");

  private final TestCluster cluster =
      TestCluster.stable(3).withSpec(TestCluster.changed(TestCluster.spec(3)));

  static List<BackupResource> running() {
    return List.of(BackupFixtures.backup("b", RUNNING), BackupFixtures.restore("r", RUNNING));
  }

  @ParameterizedTest
  @MethodSource("running")
  void restartWaitsUntilTheDeadlineOfTheJob(BackupResource job) {
    cluster.withBackups(job);

    assertThat(removesPod()).isFalse();
    Condition blocked =
        cluster.status().trueCondition(ConditionType.DISRUPTION_BLOCKED).orElseThrow();
    assertThat(blocked.reason()).isEqualTo("BackupInProgress");
    assertThat(blocked.message())
        .contains(job.metadata().name() + " is running, until 2026-06-01T18:00:00Z");

    cluster.later(Duration.ofHours(5));
    assertThat(removesPod()).isFalse();
    assertThat(cluster.status().problem(Reason.DISRUPTION_OVERDUE)).isEmpty();

    cluster.later(Duration.ofHours(1));
    assertThat(removesPod()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = "RUNNING", mode = EnumSource.Mode.EXCLUDE)
  void otherPhasesDelayNothing(BackupPhase phase) {
    cluster.withBackups(BackupFixtures.backup("b", BackupFixtures.status(phase, "")));

    assertThat(removesPod()).isTrue();
  }

  @Test
  void backupOfAnotherClusterDelaysNothing() {
    BackupSpec other = BackupSpec.read(JsonObject.of("clusterName", "other"));
    cluster.withBackups(new BackupResource.Backup(running().getFirst().metadata(), other, RUNNING));

    assertThat(removesPod()).isTrue();
  }

  @Test
  void repairDoesNotWait() {
    cluster.pod("demo-0-2").down("CrashLoopBackOff");
    cluster.joined("5EEE").withBackups(running().getFirst());

    assertThat(removesPod()).isTrue();
  }

  @Test
  void backupThatStartsBeforeTheConfirmationCancelsTheRestart() {
    cluster.reconcile();
    assertThat(cluster.operatorState().journal().current()).isPresent();

    cluster.withBackups(running().getFirst());
    assertThat(removesPod()).isFalse();
  }

  @Test
  void nextBackupWaitsForWaitingOrRecordedDisruption() {
    assertThat(BackupChecks.reasonToDelayBackup(cluster.observed().resource())).isEmpty();

    cluster.withBackups(running().getFirst()).reconcile();
    cluster.withBackups();
    assertThat(BackupChecks.reasonToDelayBackup(cluster.observed().resource())).isPresent();

    cluster.reconcile();
    assertThat(cluster.status().condition(ConditionType.DISRUPTION_BLOCKED)).isEmpty();
    assertThat(BackupChecks.reasonToDelayBackup(cluster.observed().resource())).isPresent();
  }

  /** Reconciles for longer than the confirmation of a disruption takes. */
  private boolean removesPod() {
    return IntStream.range(0, 6)
        .mapToObj(_ -> cluster.later(Duration.ofSeconds(10)).reconcile())
        .anyMatch(decision -> decision.plan().steps().stream().anyMatch(WriteStep::removesPod));
  }
}
