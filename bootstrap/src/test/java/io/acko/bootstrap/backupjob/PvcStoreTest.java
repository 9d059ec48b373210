package io.acko.bootstrap.backupjob;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.backup.job.JobResult;
import io.acko.domain.backup.job.JobTask;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupId;
import io.acko.domain.status.BackupSummary;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
  void fetchesOnlyTheHeadsThatMayHoldDefinitions() throws Exception {
    runner.shell(
        "mkdir -p %s; cd %1$s; mkdir test cache; touch test/0.asb test/metadata_0.asb; seq -f cache/%%g.asb 10 26 | xargs touch"
            .formatted(remote("")));

    restore(BackupId.PLAIN);

    assertThat(runner.shell("cat pod*/scratch/facts/heads"))
        .hasLineCount(17)
        .endsWith("cache/25.asb\ntest/metadata_0.asb");
  }

  @Test
  void confirmationIsWrittenToTheStore() throws Exception {
    BackupId good = backUp("nightly", 1).id();
    runner.variables.putAll(Map.of("SCANNED", "1", "READ", "1"));
    BackupId emptied = backUp("nightly", 2).id();
    assertThat(((JobResult.Found) run(NEWEST)).backup().id()).isEqualTo(good);

    assertThat(run(new JobTask.ListBackups("nightly", Optional.of(emptied))))
        .isEqualTo(new JobResult.Listed(2, List.of(good, emptied), Optional.empty(), List.of()));
    assertThat(((JobResult.Found) run(NEWEST)).backup().id()).isEqualTo(emptied);
  }

  @Test
  void warnsOfWhatItCannotDelete() throws Exception {
    String failed = "20251231T000000Z-nightly-0-0";
    runner.shell("mkdir -p %s; touch %1$sowner.shop_demo_nightly".formatted(remote(failed + "/")));
    runner.shell(
        "printf '#!/bin/sh\\n[ $1 != delete ] && exec %s \"$@\"' $(command -v rclone) >bin/rclone; chmod +x bin/rclone");

    assertThat(String.join("\n", backUp("nightly", 1).warnings()))
        .contains(failed + " cannot be deleted");
  }

  /** Only two of these lines are nil bins. The others are parts of a string, a key or a name. */
  @Test
  void findsNilBinsInTheLastOfManyRecords() throws Exception {
    String lines =
        """
        - S text 14 a\\0000
        - N first
        b
        + k S 7 k
        - N x
        - S a\\\\ 1 7 v
        - N y
        - I a\\\\
        - N\\\\ z 1
        - N payload
        - S empty 1\s

        - N my\\\\ vector
        """;
    runner.variables.putAll(Map.of("SCANNED", "20000", "READ", "20000", "LAST_BINS", lines));

    BackupSummary backup = ((JobResult.BinsMissing) attempt("nightly", 1)).backup();

    assertThat(backup.warnings().getFirst())
        .contains("lacks 2 bins of namespace test, such as \"payload\", \"my?vector\",");
    assertThat(run(new JobTask.Find(Optional.of(backup.id()))))
        .isEqualTo(new JobResult.Found(backup));
  }

  /** 60 of 100 records are gone. Only those whose time of expiry has passed are no loss. */
  @ParameterizedTest
  @CsvSource({"2020-01-01T00:00:00Z, 0", "2070-01-01T00:00:00Z, 1"})
  void countsWhenTheRecordsExpire(Instant expiry, int warnings) throws Exception {
    long time = Duration.between(Instant.parse("2010-01-01T00:00:00Z"), expiry).toSeconds();
    String inAString = "- S text 7 a\n+ t 1\n".repeat(60);
    runner.variables.put(
        "LAST_BINS", "+ t 0\n".repeat(40) + ("+ t " + time + "\n").repeat(60) + inAString);
    backUp("nightly", 1);
    runner.variables.putAll(Map.of("SCANNED", "40", "READ", "40", "LAST_BINS", ""));

    assertThat(backUp("nightly", 2).warnings())
        .hasSize(warnings)
        .allMatch(warning -> warning.contains("40 records of namespace test, and an earlier"));
  }

  @Test
  void backupWhoseBinsCannotBeCheckedIsRetried() throws Exception {
    runner.variables.put("PRINT_ERROR", "timeout");

    assertThat(failure(attempt("nightly", 1)))
        .isEqualTo("TRANSIENT JobFailed: Cannot check the bins of namespace test: timeout");
  }

  @Test
  void azureKeyReachesAbsctlThroughNoArgumentOrFile() throws Exception {
    destination = new BackupDestination.Azure("backups", "", "https://blob.example", "keys");
    runner.secret.putAll(Map.of("AZURE_STORAGE_ACCOUNT", "shop", "AZURE_STORAGE_KEY", "c2VjcmV0*"));
    Files.writeString(runner.programs().resolve("rclone"), "#!/bin/sh\n");
    Files.writeString(
        runner.programs().resolve("absctl"),
        "#!/bin/sh\necho \"$* has $(grep -c c2VjcmV0 $3) key\" >&2; exit 1");
    runner.shell("chmod +x bin/rclone");

    assertThat(failure(attempt("nightly", 1))).endsWith("backup --config /dev/stdin has 1 key");
    runner.shell("! grep -r c2VjcmV0 pod*");
  }

  @Test
  void longListingFitsIntoTheTerminationMessage() throws Exception {
    Path manifest = Path.of(remote(backUp("other", 1).id() + "/manifest.json"));
    List<BackupId> complete = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      String id = BackupId.prefix(Instant.ofEpochSecond(i), "n".repeat(253)) + "-5f0c2a9e";
      Path directory = Files.createDirectories(Path.of(remote(id)));
      Files.createFile(directory.resolve("owner.shop_demo_nightly"));
      if (i % 2 == 1) {
        Files.copy(manifest, directory.resolve("manifest.json"));
        complete.add(new BackupId(id));
      }
    }

    JobResult.Listed listed =
        (JobResult.Listed) run(new JobTask.ListBackups("nightly", Optional.empty()));

    assertThat(listed.completeCount()).isEqualTo(100);
    assertThat(listed.complete()).isEqualTo(complete.subList(0, 17));
    var page =
        (JobResult.Described)
            run(new JobTask.Describe(Optional.of(complete.getLast()), Optional.empty()));
    assertThat(page.count()).isEqualTo(99);
    assertThat(page.rows().getFirst())
        .containsExactly(complete.get(98).text(), "shop/demo", "Good", "first", "test:100,cache:0");
  }
}
