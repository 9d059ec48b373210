package io.acko.adapters.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.BackupRepository;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.BackupMetadata;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.BackupScheduleSpec;
import io.acko.domain.spec.BackupSpec;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupStatus;
import io.acko.domain.status.BackupSummary;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.JobAttempts;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The contract of {@link BackupRepository}. */
public abstract class BackupRepositoryContract {
  private static final Instant TIME = Instant.parse("2026-01-31T02:00:00Z");
  private static final BackupSpec SPEC =
      BackupSpec.read(
          JsonObject.of("clusterName", "demo")
              .with("destination", JsonObject.of("pvc", JsonObject.of("claimName", "backups"))));
  private static final BackupStatus COMPLETED =
      new BackupStatus(
          BackupPhase.COMPLETED,
          1,
          List.of(
              new Condition(
                  ConditionType.READY, Condition.Status.TRUE, "Completed", "Done.", 1, TIME)),
          new JobAttempts(2, Optional.of("job"), CircuitBreaker.NEW),
          Optional.of(new Uid("cluster")),
          Optional.of(TIME),
          Optional.of(TIME.plusSeconds(9)),
          Optional.of(
              new BackupSummary(
                  new BackupId("20260131T020000Z-a-b"),
                  "pvc://backups/a",
                  "8.1.2.0",
                  5_000_000_000L,
                  6_000_000_000L,
                  List.of(new BackupSummary.Namespace("test", 7, 8)),
                  List.of())),
          /* awaitsFormerJob= */ true);

  protected abstract BackupRepository repository();

  protected abstract String namespace();

  /** Sets an annotation as a user. */
  protected abstract void annotate(BackupKey key, String annotation, String value);

  /** Returns the reasons of a resource's Events. */
  protected abstract List<String> eventReasons(BackupKey key);

  /** Waits until the caches have caught up and the condition holds. */
  protected abstract void eventually(BooleanSupplier condition);

  private BackupKey key() {
    return new BackupKey(BackupKind.BACKUP, namespace(), "nightly-1");
  }

  /** Waits until the backup exists and matches the condition, and returns the backup. */
  private BackupResource.Backup read(Predicate<BackupResource.Backup> condition) {
    Supplier<Optional<BackupResource.Backup>> read =
        () ->
            repository()
                .read(key())
                .found()
                .map(BackupResource.Backup.class::cast)
                .filter(condition);
    eventually(() -> read.get().isPresent());
    return read.get().orElseThrow();
  }

  private BackupResource.Backup create() {
    assertThat(repository().createBackup(key(), Map.of(BackupScheduleSpec.LABEL, "nightly"), SPEC))
        .isInstanceOf(StepOutcome.Done.class);
    return read(_ -> true);
  }

  /** Sets the force-reconcile annotation (the retry token), and returns the updated backup. */
  private BackupResource.Backup force(String value) {
    annotate(key(), ForceRetryAnnotation.ANNOTATION, value);
    return read(backup -> backup.metadata().annotations().containsValue(value));
  }

  private static BackupResource completed(BackupResource.Backup backup) {
    return new BackupResource.Backup(backup.metadata(), backup.spec(), COMPLETED);
  }

  @Test
  void readsAndListsACreatedBackup() {
    BackupResource.Backup backup = create();

    assertThat(backup.spec()).isEqualTo(SPEC);
    assertThat(backup.scheduleName()).contains("nightly");
    assertThat(backup.status()).isEqualTo(BackupStatus.NONE);
    assertThat(repository().list(namespace()).known()).contains(List.of(backup));
    assertThat(repository().read(new BackupKey(BackupKind.RESTORE, namespace(), key().name())))
        .isInstanceOf(ReadResult.NotFound.class);
  }

  @Test
  void createConflictsWithAnExistingName() {
    create();

    assertThat(repository().createBackup(key(), Map.of(), SPEC))
        .isInstanceOf(StepOutcome.Conflict.class);
  }

  @Test
  void storesEveryFieldOfTheStatus() {
    assertThat(repository().updateStatus(completed(create()))).isInstanceOf(StepOutcome.Done.class);

    assertThat(read(backup -> backup.status().phase() == BackupPhase.COMPLETED).status())
        .isEqualTo(COMPLETED);
  }

  @Test
  void writesFromAStaleVersionConflict() {
    BackupResource.Backup stale = create();
    force("true");

    assertThat(repository().updateStatus(completed(stale)))
        .isInstanceOf(StepOutcome.Conflict.class);
    assertThat(repository().deleteBackup(stale.metadata()))
        .isInstanceOf(StepOutcome.Conflict.class);
  }

  @Test
  void removesOnlyTheRetryTokenThatWasRead() {
    create();
    BackupMetadata first = force("first").metadata();
    BackupMetadata second = force("second").metadata();

    assertThat(repository().removeRetryTokens(first)).isInstanceOf(StepOutcome.Conflict.class);
    assertThat(repository().removeRetryTokens(second)).isInstanceOf(StepOutcome.Done.class);
    read(backup -> backup.metadata().retryTokens().isEmpty());
  }

  @Test
  void deletesABackupOnce() {
    BackupResource.Backup backup = create();

    assertThat(repository().deleteBackup(backup.metadata())).isInstanceOf(StepOutcome.Done.class);
    eventually(() -> repository().read(key()) instanceof ReadResult.NotFound);
    assertThat(repository().deleteBackup(backup.metadata()))
        .isInstanceOf(StepOutcome.Unchanged.class);
    assertThat(repository().updateStatus(completed(backup)))
        .isInstanceOf(StepOutcome.Conflict.class);
  }

  @Test
  void recordsAnEventOncePerKey() {
    BackupMetadata backup = create().metadata();
    ClusterEvent event = new ClusterEvent(ClusterEvent.Severity.NORMAL, "Started", "Started.", "1");

    repository().record(backup, event);
    repository().record(backup, event);

    assertThat(eventReasons(key())).containsExactly("Started");
  }

  @Test
  void annotatesOnlyTheVersionThatWasRead() {
    BackupMetadata read = create().metadata();

    assertThat(repository().annotate(read, "acko.io/note", ""))
        .isInstanceOf(StepOutcome.Done.class);
    assertThat(repository().annotate(read, "acko.io/note", "b"))
        .isInstanceOf(StepOutcome.Conflict.class);
    read(backup -> "".equals(backup.metadata().annotations().get("acko.io/note")));
  }
}
