package io.acko.bootstrap.backupjob;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.backup.job.JobResult;
import io.acko.domain.backup.job.JobTask;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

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
}
