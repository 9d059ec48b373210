package io.acko.adapters.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.JobRepository;
import io.acko.domain.backup.job.BackupJob;
import io.acko.domain.backup.job.JobManifest;
import io.acko.domain.backup.job.JobTask;
import io.acko.domain.observation.ObservedJob;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupJobSettings;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.Uid;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** The contract of {@link JobRepository}. */
public abstract class JobRepositoryContract {
  private static final String NAME = "nightly-1";

  protected abstract JobRepository repository();

  protected abstract String namespace();

  /** Returns an existing resource that can own a Job. */
  protected abstract BackupJob.Owner owner();

  /** Lets the controllers run until the condition holds. */
  protected abstract void eventually(BooleanSupplier condition);

  private StepOutcome create() {
    return repository()
        .create(
            JobManifest.of(
                new BackupJob(
                    new ClusterKey(namespace(), "demo"),
                    NAME,
                    owner(),
                    new BackupDestination.Pvc("backups", ""),
                    BackupJobSettings.DEFAULT,
                    "acko",
                    /* openShift= */ false,
                    new JobTask.Find(Optional.empty()))));
  }

  private ObservedJob read() {
    return repository().read(namespace(), NAME, owner().uid()).known().orElseThrow();
  }

  private Uid uid() {
    return new Uid(read().job().flatMap(job -> job.text("metadata", "uid")).orElseThrow());
  }

  @Test
  void readsAJobImmediatelyAfterItsCreation() {
    assertThat(read()).isEqualTo(ObservedJob.NONE);
    assertThat(create()).isInstanceOf(StepOutcome.Done.class);
    assertThat(read().job()).isPresent();
  }

  @Test
  void createConflictsWithAnExistingName() {
    create();

    assertThat(create()).isInstanceOf(StepOutcome.Conflict.class);
  }

  @Test
  void readsOnlyThePodsOfTheOwner() {
    create();
    eventually(() -> read().pods().size() == 1);

    assertThat(repository().read(namespace(), "other", new Uid("other")).known())
        .contains(ObservedJob.NONE);
  }

  @Test
  void deletesTheJobWithItsPods() {
    create();
    eventually(() -> read().pods().size() == 1);
    Uid job = uid();

    assertThat(repository().delete(namespace(), NAME, job)).isInstanceOf(StepOutcome.Done.class);
    eventually(() -> read().equals(ObservedJob.NONE));
    assertThat(repository().delete(namespace(), NAME, job))
        .isInstanceOf(StepOutcome.Unchanged.class);
  }

  @Test
  void deleteSparesAJobWithAnotherUid() {
    create();
    Uid job = uid();

    assertThat(repository().delete(namespace(), NAME, new Uid("other")))
        .isInstanceOf(StepOutcome.Conflict.class);
    assertThat(uid()).isEqualTo(job);
  }
}
