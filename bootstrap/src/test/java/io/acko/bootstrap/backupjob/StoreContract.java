package io.acko.bootstrap.backupjob;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.aerospike.SimulatedServer;
import io.acko.adapters.testkit.cluster.RequiredPrograms;
import io.acko.adapters.testkit.controlplane.FreePort;
import io.acko.domain.backup.job.JobResult;
import io.acko.domain.backup.job.JobTask;
import io.acko.domain.backup.job.SampleJobs;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupJobSettings;
import io.acko.domain.status.BackupSummary;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the Jobs do on every kind of store. The nodes and absctl are simulated. */
@Tag("full")
abstract class StoreContract {
  static final JobTask NEWEST = new JobTask.Find(Optional.empty());

  private static final String AWKWARD = "it's \"$(POD_UID)\" $(KIND) $$ %s \\ ü\n";

  JobRunner runner;
  BackupDestination destination;

  private final List<SimulatedServer> servers = new ArrayList<>();
  private volatile String keyOfLastNode = SampleJobs.CLUSTER_KEY;

  /** Returns a path below the destination as a shell word for rclone. */
  abstract String remote(String path);

  @BeforeEach
  void startNodes(@TempDir Path home) throws Exception {
    RequiredPrograms.need("the backup scripts ARE NOT TESTED", "rclone", "busybox", "bash");
    runner = new JobRunner(home);
    try (InputStream absctl = StoreContract.class.getResourceAsStream("absctl")) {
      Files.copy(absctl, runner.programs().resolve("absctl"));
    }
    runner.shell("chmod +x bin/absctl");
    servers.add(server(() -> SampleJobs.CLUSTER_KEY));
    servers.add(server(() -> keyOfLastNode));
  }

  @AfterEach
  void stopNodes() throws Exception {
    for (SimulatedServer server : servers) {
      server.close();
    }
  }

  private static SimulatedServer server(Supplier<String> key) throws Exception {
    return SimulatedServer.start(
        new InetSocketAddress("127.0.0.1", FreePort.next()),
        command ->
            switch (command) {
              case "cluster-stable:size=2;ignore-migrations=false" -> key.get();
              case "namespace/test" -> "effective_replication_factor=2;data_used_bytes=9000000000";
              case "namespace/cache" -> "effective_replication_factor=1;data_used_bytes=0";
              case "sindex-list:b64=true", "udf-list" -> "";
              case "build" -> "8.1.1.1";
              default -> "ERROR:4:unrecognized command";
            });
  }

  private List<JobTask.Node> nodes() {
    return servers.stream()
        .map(server -> new JobTask.Node("127.0.0.1", server.address().getPort()))
        .toList();
  }

  JobResult run(JobTask task) throws Exception {
    return runner.run(SampleJobs.job(destination, BackupJobSettings.DEFAULT, task));
  }

  JobResult attempt(String schedule, int day) throws Exception {
    JsonObject spec = JsonObject.of("note", AWKWARD);
    return run(SampleJobs.backup(schedule, day, nodes(), SampleJobs.CLUSTER_KEY, spec));
  }

  BackupSummary backUp(String schedule, int day) throws Exception {
    JobResult result = attempt(schedule, day);
    assertThat(result).as("%s", result).isInstanceOf(JobResult.BackedUp.class);
    return ((JobResult.BackedUp) result).backup();
  }

  JobResult restore(BackupId id) throws Exception {
    return run(SampleJobs.restore(id, nodes(), SampleJobs.CLUSTER_KEY, false));
  }

  static String failure(JobResult result) {
    assertThat(result).as("%s", result).isInstanceOf(JobResult.Failed.class);
    var failure = ((JobResult.Failed) result).failure();
    return failure.kind() + " " + failure.reason().text() + ": " + failure.message();
  }

  private void write(String path, String content) throws Exception {
    runner.shell("echo " + content + " | rclone rcat " + remote(path));
  }

  private String files() throws Exception {
    return runner.shell("rclone lsf -R --files-only " + remote(""));
  }

  @Test
  void backsUpFindsAndRestores() throws Exception {
    BackupSummary backup = backUp("nightly", 1);

    assertThat(backup)
        .isEqualTo(
            new BackupSummary(
                backup.id(),
                "",
                "8.1.1.1",
                100,
                13,
                List.of(
                    new BackupSummary.Namespace("test", 100, 9_000_000_000L),
                    new BackupSummary.Namespace("cache", 0, 0)),
                List.of()));
    assertThat(run(NEWEST)).isEqualTo(new JobResult.Found(backup));
    assertThat(restore(backup.id()))
        .isEqualTo(
            new JobResult.Restored(
                List.of(
                    new JobResult.RestoredNamespace("test", 93, 7, 0),
                    new JobResult.RestoredNamespace("cache", 0, 0, 0)),
                List.of()));
    assertThat(runner.programs().resolve("restored")).exists();
    String text = runner.shell("rclone cat " + remote(backup.id() + "/manifest.json"));
    JsonObject manifest = JsonParser.parse(text).orElseThrow().asMap();
    assertThat(manifest.text("source", "clusterSpec", "note")).contains(AWKWARD);
    assertThat(manifest.text("files", "test/0_test_1.asb"))
        .contains(runner.shell("echo first | sha256sum | cut -c 1-64"));
  }

  @Test
  void emptyStoreHasNoBackup() throws Exception {
    assertThat(run(NEWEST)).isEqualTo(new JobResult.NoBackup());
    assertThat(failure(run(new JobTask.Find(Optional.of(SampleJobs.ID)))))
        .startsWith("TRANSIENT BackupNotFound");
  }

  @Test
  void changedClusterKeyOnOneNodeLeavesNoBackup() throws Exception {
    keyOfLastNode = "FFFF";

    assertThat(failure(attempt("nightly", 1))).startsWith("TRANSIENT ClusterChanged");
    assertThat(files()).contains(".asb");
    assertThat(run(NEWEST)).isEqualTo(new JobResult.NoBackup());
  }

  @Test
  void stoppedNodeLeavesNoManifest() throws Exception {
    servers.getLast().close();

    assertThat(failure(attempt("nightly", 1))).contains("ClusterChanged", "does not respond");
    assertThat(files()).doesNotContain("manifest");
  }

  @Test
  void recordsLostInTheFilesLeaveNoManifest() throws Exception {
    runner.variables.put("READ", "99");

    assertThat(failure(attempt("nightly", 1))).contains("99 records", "instead of 100 records");
    assertThat(files()).doesNotContain("manifest");
  }

  @Test
  void fileLostAfterValidationLeavesNoManifest() throws Exception {
    runner.before.put("read-backup", "rclone delete --include 0_test_2.asb " + remote(""));

    assertThat(failure(attempt("nightly", 1))).contains("1 of the 2 files");
    runner.before.put("write-manifest", runner.before.remove("read-backup"));
    assertThat(failure(attempt("nightly", 2))).contains("deleted after they had been verified");
    assertThat(files()).doesNotContain("manifest");
  }

  @Test
  void damagedBackupRestoresNothing() throws Exception {
    BackupId id = backUp("nightly", 1).id();

    write(id + "/test/1_test_3.asb", "third");
    assertThat(failure(restore(id))).contains("BackupDamaged", "3.asb is not in the manifest");
    runner.shell("rclone deletefile " + remote(id + "/test/0_test_2.asb"));
    assertThat(failure(restore(id))).contains("BackupDamaged", "2.asb is missing");
    write(id + "/test/0_test_1.asb", "fIrst");
    assertThat(failure(restore(id)))
        .startsWith("TRANSIENT BackupDamaged")
        .contains("1.asb does not match its checksum");
    assertThat(runner.programs().resolve("restored")).doesNotExist();
  }

  @Test
  void damagedManifestDoesNotSelectAnOlderBackup() throws Exception {
    backUp("nightly", 1);
    String manifest = remote(backUp("nightly", 2).id() + "/manifest.json");
    runner.shell(
        "rclone cat %s | sed -E 's/(: ?)100,/\\1101,/' >m; rclone copyto -I m %1$s"
            .formatted(manifest));

    assertThat(failure(run(NEWEST))).startsWith("TRANSIENT BackupDamaged");
  }

  @Test
  void restoreFailsUnlessEveryRecordIsAccountedFor() throws Exception {
    BackupId id = backUp("nightly", 1).id();

    runner.variables.put("INSERTED", "90");
    assertThat(failure(restore(id))).contains("JobFailed: Only 97 of the 100 records");
    runner.variables.put("IGNORED", "3");
    assertThat(failure(restore(id))).startsWith("PERMANENT RejectedByAerospike");
  }

  @Test
  void retentionTouchesOnlyOlderBackupsOfItsSchedule() throws Exception {
    BackupId failed = new BackupId("20260101T000000Z-nightly-1-0");
    BackupId running = new BackupId("20260109T000000Z-nightly-9-0");
    write(failed + "/owner.shop_demo_nightly", "x");
    write(failed + "/test/0_test_1.asb", "x");
    write(running + "/owner.shop_demo_weekly", "x");
    BackupId other = backUp("night", 2).id();
    BackupId old = backUp("nightly", 3).id();
    BackupSummary newest = backUp("nightly", 4);

    assertThat(run(NEWEST)).isEqualTo(new JobResult.Found(newest));
    assertThat(run(new JobTask.ListBackups("nightly", Optional.empty())))
        .isEqualTo(new JobResult.Listed(2, List.of(old, newest.id()), Optional.empty(), List.of()));
    List<BackupId> kept = List.of(other, newest.id());
    assertThat(run(new JobTask.Delete("nightly", kept))).isEqualTo(new JobResult.Deleted(kept));
    JobTask delete = new JobTask.Delete("nightly", List.of(old, running));
    assertThat(List.of(run(delete), run(delete))).containsOnly(new JobResult.Deleted(List.of()));
    assertThat(files())
        .doesNotContain(failed.text(), old.text())
        .contains(running.text(), other + "/manifest.json");
    assertThat(restore(newest.id())).isInstanceOf(JobResult.Restored.class);
  }

  @Test
  void findsPlainFilesUnlessTheyMixBackups() throws Exception {
    String header = "printf 'Version 3.1\\n# namespace test\\n' | rclone rcat ";
    runner.shell(header + remote("monday/a.asb"));
    BackupSummary found = ((JobResult.Found) run(NEWEST)).backup();
    assertThat(found.id()).isEqualTo(BackupId.PLAIN);
    assertThat(found.namespaces())
        .extracting(BackupSummary.Namespace::name)
        .containsExactly("test");
    assertThat(found.warnings()).hasSize(1);

    runner.shell(header + remote("tuesday/a.asb"));
    assertThat(failure(run(NEWEST))).startsWith("TRANSIENT BackupNotFound");
  }
}
