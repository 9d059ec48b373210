package io.acko.bootstrap.backupjob;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.backup.job.JobResult;
import io.acko.domain.backup.job.JobTask;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.BackupStatus;
import io.acko.domain.status.BackupSummary;
import io.acko.domain.status.UnconfirmedBackup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PvcStoreTest extends StoreContract {

  @BeforeEach
  void chooseDestination() {
    destination = new BackupDestination.Pvc("backups", "shop/demo");
  }

  @Override
  String remote(String path) {
    return runner.volume() + "/shop/demo/" + path;
  }

  @Test
  void unreadableDirectoryIsNotAnEmptyStore() throws Exception {
    // Unlike missing permissions, a loop also stops root.
    runner.shell("ln -s shop volume/shop");

    assertThat(failure(run(NEWEST))).startsWith("TRANSIENT StoreUnavailable");
  }

  @Test
  void longListingFitsIntoTheTerminationMessage() throws Exception {
    Path manifest = Path.of(remote(backUp("other", 1).id() + "/manifest.json"));
    List<BackupId> complete = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      String id = BackupId.prefix(Instant.ofEpochSecond(i), "n".repeat(253)) + "-5f0c2a9e";
      Path directory = Files.createDirectories(Path.of(remote(id)));
      Files.createFile(directory.resolve("owner.shop.nightly"));
      if (i % 2 == 1) {
        Files.copy(manifest, directory.resolve("manifest.json"));
        complete.add(new BackupId(id));
      }
    }

    JobResult.Listed listed =
        (JobResult.Listed) run(new JobTask.ListBackups("nightly", Optional.empty()));

    assertThat(listed.completeCount()).isEqualTo(100);
    assertThat(listed.complete()).isEqualTo(complete.subList(0, 30));
    var page =
        (JobResult.Described)
            run(new JobTask.Describe(Optional.of(complete.getLast()), Optional.empty()));
    assertThat(page.count()).isEqualTo(99);
    assertThat(page.rows().getFirst())
        .containsExactly(complete.get(98).text(), "shop/demo", "Good", "first", "test:100,cache:0");
  }

  @ParameterizedTest
  @CsvSource({"second,0,100,NewCluster", "first,1,100,LossReported", "first,0,66,RecordsDropped"})
  void backupsAfterALossCountOnlyOnceConfirmed(String uid, long loss, String records, String cause)
      throws Exception {
    BackupId good = backUp("nightly", 1).id();
    lineage =
        new JobTask.Lineage(new Uid(uid), Instant.ofEpochSecond(loss), Optional.empty(), List.of());
    runner.variables.putAll(Map.of("SCANNED", records, "READ", records));
    BackupId first = backUp("nightly", 2).id();
    runner.variables.clear();
    BackupId later = backUp("nightly", 3).id();

    assertThat(newestGood()).isEqualTo(good);
    assertThat(run(new JobTask.ListBackups("nightly", Optional.of(good))))
        .isEqualTo(
            new JobResult.Listed(
                1, List.of(good), Optional.of(new UnconfirmedBackup(later, cause))));
    assertThat(failure(run(new JobTask.Delete("nightly", List.of(good))))).contains("was kept");
    assertThat(run(new JobTask.ListBackups("nightly", Optional.of(first))))
        .isEqualTo(new JobResult.Listed(3, List.of(good, first, later), Optional.empty()));
    assertThat(backUp("nightly", 4).warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0,false", "1,true"})
  void newClusterContinuesTheLineOnlyFromTheLastGoodBackup(int restored, boolean continues)
      throws Exception {
    List<BackupSummary> good = List.of(backUp("nightly", 1), backUp("nightly", 2));
    Uid uid = new Uid("second");
    BackupStatus restore =
        BackupStatus.NONE
            .withBackup(good.get(restored))
            .withAttempt(uid, good.getLast().id().startedAt().plusSeconds(60));
    lineage = new JobTask.Lineage(uid, Instant.EPOCH, Optional.of(restore), List.of());

    assertThat(backUp("nightly", 3).id().equals(newestGood())).isEqualTo(continues);
  }

  @Test
  void backupOfAnotherClusterIsFoundOnlyByItsId() throws Exception {
    BackupSummary backup = backUp("nightly", 1);
    runner.variables.put("CLUSTER", "staging/demo");

    assertThat(failure(run(NEWEST))).contains("BackupNotFound", backup.id().text());
    assertThat(run(new JobTask.Find(Optional.of(backup.id()))))
        .isEqualTo(new JobResult.Found(backup));
  }

  @Test
  void confirmationPutsEarlierUnconfirmedBackupsFirstForDeletion() throws Exception {
    BackupId good = backUp("nightly", 1).id();
    runner.variables.putAll(Map.of("SCANNED", "1", "READ", "1"));
    BackupId emptied = backUp("nightly", 2).id();
    runner.variables.clear();
    BackupId repaired = backUp("nightly", 3).id();

    assertThat(run(new JobTask.ListBackups("nightly", Optional.of(repaired))))
        .isEqualTo(new JobResult.Listed(3, List.of(emptied, good, repaired), Optional.empty()));
  }

  private BackupId newestGood() throws Exception {
    return ((JobResult.Found) run(NEWEST)).backup().id();
  }

  @Test
  void confirmedBackupIsNotReplacedByOneThatContinuesAnOlderOne() throws Exception {
    BackupSummary old = backUp("nightly", 1);
    Uid uid = new Uid("second");
    lineage = new JobTask.Lineage(uid, Instant.EPOCH, Optional.empty(), List.of());
    BackupId skipped = backUp("nightly", 2).id();
    BackupStatus restore =
        BackupStatus.NONE.withBackup(old).withAttempt(uid, skipped.startedAt().plusSeconds(60));
    lineage = new JobTask.Lineage(uid, Instant.EPOCH, Optional.of(restore), List.of());
    BackupId restored = backUp("nightly", 3).id();
    JobTask confirm = new JobTask.ListBackups("nightly", Optional.of(skipped));

    assertThat(List.of(run(confirm), run(confirm)))
        .containsOnly(
            new JobResult.Listed(
                2,
                List.of(old.id(), skipped),
                Optional.of(new UnconfirmedBackup(restored, "Diverged"))));
    assertThat(failure(run(new JobTask.Delete("nightly", List.of(skipped))))).contains("was kept");

    run(new JobTask.ListBackups("nightly", Optional.of(restored)));
    assertThat(backUp("nightly", 4).id()).isEqualTo(newestGood());
  }
}
