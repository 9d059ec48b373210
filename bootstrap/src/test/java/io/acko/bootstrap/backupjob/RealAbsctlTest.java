package io.acko.bootstrap.backupjob;

import static io.acko.bootstrap.backupjob.StoreContract.failure;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.acko.adapters.testkit.controlplane.ChildProcess;
import io.acko.adapters.testkit.controlplane.FreePort;
import io.acko.domain.backup.job.JobResult;
import io.acko.domain.backup.job.JobResult.RestoredNamespace;
import io.acko.domain.backup.job.JobTask;
import io.acko.domain.backup.job.SampleJobs;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.ShellScript;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupJobSettings;
import io.acko.domain.status.BackupSummary;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the Jobs with the binaries in {@code ABSCTL} (the default version) and {@code
 * AEROSPIKE_SERVER}.
 */
@Tag("full")
class RealAbsctlTest {
  private static final Instant AEROSPIKE_EPOCH = Instant.parse("2010-01-01T00:00:00Z");
  private static final String CONF =
      """
      service {
        cluster-name backup
        node-id a1
        work-directory .
        proto-fd-max 1024
      }
      logging {
        console {
          context any warning
        }
      }
      network {
        service {
          address 127.0.0.1
          port %d
        }
        heartbeat {
          mode mesh
          address 127.0.0.1
          port %d
        }
        fabric {
          address 127.0.0.1
          port %d
        }
      }
      mod-lua {
        user-path lua
      }
      """;
  private static final String NAMESPACE =
      """
      namespace %s {
        replication-factor 2
        nsup-period %d
        storage-engine memory {
          data-size 512M
        }
      }
      """;

  private static SeaweedFs store;

  private final List<ChildProcess> servers = new ArrayList<>();
  private Path home;
  private JobRunner runner;
  private BackupDestination destination = SampleJobs.PVC;
  private int port;

  @BeforeAll
  static void startStore(@TempDir Path home) throws Exception {
    assumeTrue(
        System.getenv("ABSCTL") != null && System.getenv("AEROSPIKE_SERVER") != null,
        "ABSCTL or AEROSPIKE_SERVER is not set; skipping the test with the real absctl");
    store = new SeaweedFs(home);
  }

  @AfterAll
  static void stopStore() {
    if (store != null) {
      store.close();
    }
  }

  @BeforeEach
  void startSource(@TempDir Path home) throws Exception {
    this.home = home;
    runner = new JobRunner(home);
    runner.secret.putAll(SeaweedFs.ADMIN);
    runner.shell("ln -s \"$ABSCTL\" bin/absctl");
    replaceServer(120);
  }

  @AfterEach
  void stopServers() {
    servers.forEach(ChildProcess::kill);
  }

  private void replaceServer(int nsupPeriod) throws Exception {
    stopServers();
    port = FreePort.next();
    Path directory = Files.createTempDirectory(home, "server");
    Files.createDirectory(directory.resolve("smd"));
    Files.createDirectory(directory.resolve("lua"));
    Files.writeString(
        directory.resolve("aerospike.conf"),
        CONF.formatted(port, FreePort.next(), FreePort.next())
            + NAMESPACE.formatted("test", nsupPeriod)
            + NAMESPACE.formatted("cache", nsupPeriod));
    ChildProcess server =
        ChildProcess.start(
            Path.of(System.getenv("AEROSPIKE_SERVER")),
            List.of("--config-file", "aerospike.conf", "--foreground"),
            directory);
    servers.add(server);
    await()
        .atMost(Duration.ofMinutes(1))
        .failFast(() -> server.check(directory))
        .untilAsserted(() -> assertThat(info("partition-generation")).matches("\\d+"));
  }

  private String info(String command) throws Exception {
    Files.writeString(
        home.resolve("info"),
        ShellScript.INFO_FUNCTION
            + "read_timeout=4; exec 3<>\"/dev/tcp/$2/$1\" && info \"$3\" && echo \"$value\"");
    return runner.shell("bash info %d 127.0.0.1 '%s'".formatted(port, command));
  }

  /** Writes records, of which every tenth has a TTL, through a file in absctl's format. */
  private void load(int records, Duration ttl, String metadata) throws Exception {
    long expiry = Duration.between(AEROSPIKE_EPOCH, Instant.now().plus(ttl)).toSeconds();
    Random random = new Random(1);
    try (Writer file = Files.newBufferedWriter(home.resolve("seed.asb"))) {
      file.write("Version 3.1\n# namespace test\n# first-file\n" + metadata);
      for (int i = 0; i < records; i++) {
        byte[] digest = MessageDigest.getInstance("SHA-1").digest(("key" + i).getBytes(UTF_8));
        byte[] bytes = new byte[150];
        random.nextBytes(bytes);
        file.write(
            "+ n test\n+ d %s\n+ s items\n+ g 1\n+ t %d\n+ b 2\n- I n %d\n- S text 200 %s\n"
                .formatted(
                    Base64.getEncoder().encodeToString(digest),
                    i % 10 == 0 ? expiry : 0,
                    i,
                    Base64.getEncoder().encodeToString(bytes)));
      }
    }
    runner.shell("bin/absctl restore -n test -i seed.asb -h 127.0.0.1:" + port);
  }

  private JobResult run(JobTask task) throws Exception {
    JsonObject limits =
        JsonObject.ofTexts(
            Map.of(
                "recordsPerSecond", "9000000", "bandwidthMiBPerSecond", "9000", "parallel", "2"));
    return runner.run(SampleJobs.job(destination, BackupJobSettings.read(limits), task));
  }

  private List<JobTask.Node> nodes() {
    return List.of(new JobTask.Node("127.0.0.1", port));
  }

  private JobTask backup() throws Exception {
    return SampleJobs.backup("nightly", 1, nodes(), info("cluster-stable"), JsonObject.EMPTY);
  }

  private BackupSummary backUp() throws Exception {
    JobResult result = run(backup());
    assertThat(result).as("%s", result).isInstanceOf(JobResult.BackedUp.class);
    return ((JobResult.BackedUp) result).backup();
  }

  private static JobResult restored(long written, long expired, long existed) {
    return new JobResult.Restored(
        List.of(
            new RestoredNamespace("test", written, expired, existed),
            new RestoredNamespace("cache", 0, 0, 0)),
        List.of());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void restoresRecordsIndexesAndUdfs(boolean s3) throws Exception {
    destination = s3 ? store.destination("backups", "shop/demo") : SampleJobs.PVC;
    load(1000, Duration.ofDays(1), "* i test items by-n N 1 n N\n* u L one.lua 8 return 1\n");
    BackupSummary backup = backUp();
    replaceServer(120);

    assertThat(backup.namespaces().getFirst().dataBytes()).isBetween(200_000L, 400_000L);

    String directory = s3 ? store.remote("shop/demo") : runner.volume().toString();
    assertThat(runner.shell("rclone cat --include manifest.json " + directory))
        .containsPattern("\"indexes\": ?1,");
    assertThat(runner.shell("rclone size --json --include '*.asb' " + directory))
        .contains("\"bytes\":" + backup.sizeBytes() + ",");
    assertThat(run(new JobTask.Find(Optional.empty()))).isEqualTo(new JobResult.Found(backup));
    assertThat(run(SampleJobs.restore(backup.id(), nodes(), info("cluster-stable"), false)))
        .isEqualTo(restored(1000, 0, 0));
    assertThat(info("namespace/test")).contains(";master_objects=1000;");
    assertThat(info("sindex-list:")).contains("indexname=by-n");
    assertThat(info("udf-list")).contains("one.lua");
    assertThat(run(SampleJobs.restore(backup.id(), nodes(), info("cluster-stable"), false)))
        .isEqualTo(restored(0, 0, 1000));
    assertThat(run(SampleJobs.restore(backup.id(), nodes(), info("cluster-stable"), true)))
        .isEqualTo(restored(1000, 0, 0));
  }

  /** In the last case the definitions precede the records, in a file that exceeds its head. */
  @ParameterizedTest
  @CsvSource({
    "-d volume/old, 10",
    "-z ZSTD -d volume/test, 10",
    "-z ZSTD -o volume/test/all.asb, 60000"
  })
  void restoresPlainFiles(String output, int records) throws Exception {
    load(
        records,
        Duration.ofDays(1),
        "* i test items by-n N 1 n N\n* i test  nested L 1 m S kiEB\n");
    String notUtf8 = Base64.getEncoder().encodeToString(new byte[] {'-', '-', (byte) 0xff});
    info("udf-put:filename=one.lua;content-len=4;content=" + notUtf8);
    await().untilAsserted(() -> assertThat(info("udf-list")).contains("one.lua"));
    runner.shell(
        "mkdir volume/test; bin/absctl backup -n test " + output + " -h 127.0.0.1:" + port);
    writePlainFile("cache", "");
    replaceServer(120);

    assertThat(restorePlainFiles()).isEqualTo(restored(records, 0, 0));
    assertThat(info("sindex-list:b64=true")).contains("indexname=by-n", "context=kiEB");
    assertThat(info("udf-get:filename=one.lua")).contains("content=" + notUtf8);
  }

  @ParameterizedTest
  @ValueSource(strings = {"* u L %s.lua 8 return 1\n", "* i cache items %s N 1 n N\n"})
  void forgedFileRunsNoCommand(String entry) throws Exception {
    String forged = entry.replace("%s", "a\\\ntruncate-namespace:namespace=test\\\nb");
    String record = "+ n cache\n+ d " + "A".repeat(27) + "=\n+ g 1\n+ t 0\n+ b 1\n- I n 1\n";
    load(10, Duration.ofDays(1), "");
    writePlainFile("test", "");

    writePlainFile("cache", forged + record);
    assertThat(failure(restorePlainFiles())).startsWith("PERMANENT InvalidName");
    assertThat(info("namespace/cache")).contains(";master_objects=0;");

    // Behind a record, only absctl sees the entry.
    writePlainFile("cache", record + forged);
    assertThat(failure(restorePlainFiles())).contains("0 of the 1");
    assertThat(info("namespace/test")).contains(";truncate_lut=0;", ";master_objects=10;");

    // The same file does erase the other namespace if absctl restores all of it.
    runner.shell(
        "timeout -s KILL 20 bin/absctl restore -n cache -d volume/cache --retry-max-attempts 1 -h 127.0.0.1:%d || true"
            .formatted(port));
    await().untilAsserted(() -> assertThat(info("namespace/test")).contains(";master_objects=0;"));
  }

  private void writePlainFile(String namespace, String entries) throws Exception {
    Path directory = Files.createDirectories(runner.volume().resolve(namespace));
    Files.writeString(
        directory.resolve("a.asb"),
        "Version 3.1\n# namespace " + namespace + "\n# first-file\n" + entries);
  }

  private JobResult restorePlainFiles() throws Exception {
    return run(SampleJobs.restore(BackupId.PLAIN, nodes(), info("cluster-stable"), false));
  }

  @Test
  void backsUpAnEmptyCluster() throws Exception {
    assertThat(run(SampleJobs.restore(backUp().id(), nodes(), info("cluster-stable"), false)))
        .isEqualTo(restored(0, 0, 0));
  }

  @Test
  void countsExpiredRecords() throws Exception {
    load(100, Duration.ofSeconds(10), "");
    BackupSummary backup = backUp();
    replaceServer(120);

    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofSeconds(2))
        .untilAsserted(
            () ->
                assertThat(
                        run(SampleJobs.restore(backup.id(), nodes(), info("cluster-stable"), true)))
                    .isEqualTo(restored(90, 10, 0)));
  }

  @Test
  void rejectedRecordsFailTheRestore() throws Exception {
    load(100, Duration.ofDays(1), "");
    BackupSummary backup = backUp();
    replaceServer(0);

    assertThat(
            failure(run(SampleJobs.restore(backup.id(), nodes(), info("cluster-stable"), false))))
        .startsWith("PERMANENT RejectedByAerospike: Namespace test rejected 10 of 100");
  }

  /** The default absctl lists the indexes even with {@code --no-indexes}, and fails on this one. */
  @Test
  void setIndexFailsTheBackupUntilTheAdviceIsFollowed() throws Exception {
    load(10, Duration.ofDays(1), "* i test items by-n N 1 n N\n");
    assumeTrue(
        info("sindex-create:namespace=test;set=items;indexname=all;indextype=set")
            .equalsIgnoreCase("ok"),
        "the server has no set indexes");
    await().untilAsserted(() -> assertThat(info("sindex-list:")).contains("indexname=all"));

    assertThat(failure(run(backup())))
        .startsWith("TRANSIENT JobFailed: Cannot back up namespace test")
        .contains("sindex-delete", "enable-index: true");

    assertThat(info("sindex-delete:namespace=test;indexname=all")).isEqualToIgnoringCase("ok");
    await().untilAsserted(() -> assertThat(info("sets/test/items")).contains("enable-index=false"));
    info("set-config:context=namespace;namespace=test;set=items;enable-index=true");
    assertThat(info("sets/test/items")).contains("enable-index=true");
    BackupSummary backup = backUp();
    replaceServer(120);

    assertThat(run(SampleJobs.restore(backup.id(), nodes(), info("cluster-stable"), false)))
        .isEqualTo(restored(10, 0, 0));
    assertThat(info("sindex-list:")).contains("indexname=by-n");
  }

  @Test
  void restoresOnlyTheSelectedSet() throws Exception {
    load(10, Duration.ofDays(1), "");
    BackupId id = backUp().id();
    replaceServer(120);
    String key = info("cluster-stable");

    assertThat(run(SampleJobs.restore(id, nodes(), key, false, "other set")))
        .isEqualTo(restored(0, 0, 0));
    assertThat(run(SampleJobs.restore(id, nodes(), key, false, "other", "items")))
        .isEqualTo(restored(10, 0, 0));
  }

  @Test
  void restartedServerFailsTheBackup() throws Exception {
    String key = info("cluster-stable");
    replaceServer(120);

    assertThat(failure(run(SampleJobs.backup("nightly", 1, nodes(), key, JsonObject.EMPTY))))
        .startsWith("TRANSIENT ClusterChanged");
  }

  @Test
  void stoppedServerIsTransient() throws Exception {
    JobTask backup = backup();
    stopServers();

    assertThat(failure(run(backup)))
        .startsWith("TRANSIENT JobFailed: Cannot back up namespace test: backup initialization");
  }
}
