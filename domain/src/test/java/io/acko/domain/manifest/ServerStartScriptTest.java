package io.acko.domain.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.StartFailures;
import io.acko.domain.observation.StartupFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the script in bash, with shell commands in place of the server. */
@EnabledOnOs(OS.LINUX)
@Timeout(60)
class ServerStartScriptTest {
  private static final String SCRIPT = ServerStartScript.COMMAND.get(2);
  private static final String ABORT =
      """
      echo 'WARNING (socket): cannot bind' >&2
      echo 'INFO (service): unrelated' >&2
      echo 'CRITICAL (service): no socket' >&2
      for i in {1..500}; do echo "WARNING (as): stacktrace: memory $i" >&2; done
      exit 134
      """;

  @TempDir Path directory;
  private String surplusScript = "";

  /** The init script ends with 9 where it would wait. */
  @BeforeEach
  void writeFilesOfPod() throws IOException {
    Files.writeString(directory.resolve("aerospike.conf"), "");
    Files.writeString(
        directory.resolve("aerospike-init.sh"),
        InitContainerScript.TEXT
            .replace("/configmap/", directory + "/")
            .replace("sleep 2", "exit 9"));
  }

  @Test
  void reportsCauseOfAbortAndKeepsLogAndExitCode() throws Exception {
    Process server = start(ABORT);

    assertThat(server.inputReader(UTF_8).lines()).hasSize(503);
    assertThat(server.waitFor()).isEqualTo(134);
    assertThat(message())
        .containsExactly(
            PodProblem.NEVER_STARTED,
            "WARNING (socket): cannot bind",
            "CRITICAL (service): no socket");
  }

  @Test
  void resolvesConflictsByTimeInTheListedNamespaces() throws Exception {
    Path conf =
        Files.writeString(
            directory.resolve("aerospike.conf"), "namespace a {\n}\nnamespace b {\n}\n");
    Files.writeString(directory.resolve(StartupFiles.BY_TIME_NAMESPACES), "b\n");

    assertThat(start("exit 0").waitFor()).isZero();

    assertThat(Files.readString(conf).split("namespace b", -1))
        .satisfiesExactly(
            a -> assertThat(a).doesNotContain("conflict-resolution-policy"),
            b -> assertThat(b).containsOnlyOnce("conflict-resolution-policy last-update-time"));
  }

  @Test
  void notesEachKindOfRejectedWriteOnceAndForOneRun() throws Exception {
    String rejections =
        """
        echo 'WARNING (drv_ssd): {test} out of space' >&2
        echo 'WARNING (drv_ssd): (repeated:9) {test} out of space' >&2
        echo 'WARNING (storage): {test} write fail: queue too deep' >&2
        echo 'WARNING (storage): {other} replica write fail: queue too deep' >&2
        """;

    assertThat(start(rejections).waitFor()).isZero();
    assertThat(directory.resolve("missed-writes"))
        .hasContent("{test} out of space\n{other} replica write fail");

    assertThat(start("true").waitFor()).isZero();
    assertThat(directory.resolve("missed-writes")).doesNotExist();
  }

  @Test
  void remembersThatAnEarlierRunStarted() throws Exception {
    assertThat(start("echo 'INFO (as): service ready'").waitFor()).isZero();
    start(ABORT).waitFor();

    assertThat(message())
        .containsExactly("WARNING (socket): cannot bind", "CRITICAL (service): no socket");
  }

  @Test
  void eachStartTakesReplicationFactorsButNoOtherNamespaceSettingFromConfigMap() throws Exception {
    String file =
        "namespace a {\n%s\tnsup-period %d\n}\nnamespace b {\n%s}\nnamespace %s {\n\treplication-factor 4\n}\n";
    String three = "\treplication-factor 3\n";
    Path conf = directory.resolve("aerospike.conf");
    String original = file.formatted("", 1, three, "removed");
    Files.writeString(conf, original);
    Files.writeString(directory.resolve("current.conf"), file.formatted(three, 2, "", "added"));

    // Every write to /dev/full fails as on a full disk.
    Path rewritten =
        Files.createSymbolicLink(directory.resolve("aerospike.conf.new"), Path.of("/dev/full"));
    start("true").waitFor();
    assertThat(Files.isSymbolicLink(conf)).isFalse();
    assertThat(conf).hasContent(original);
    Files.delete(rewritten);

    start("true").waitFor();
    assertThat(conf).hasContent(file.formatted(three, 1, "\treplication-factor 2\n", "removed"));
  }

  @Test
  void eachStartTakesMinClusterSizeFromConfigMap() throws Exception {
    String file = "service {\n\tmin-cluster-size %d\n}\n";
    Path conf = Files.writeString(directory.resolve("aerospike.conf"), file.formatted(5));
    Files.writeString(directory.resolve("current.conf"), "service {\n}\n");
    Files.writeString(directory.resolve(StartupFiles.REQUIRED_MEMBERS), "2");
    Path minimum = Files.writeString(directory.resolve(StartupFiles.MIN_CLUSTER_SIZE), "2");
    Path members =
        Files.writeString(directory.resolve(StartupFiles.MEMBERS), "demo-0-1.demo/3002\n");

    start("true").waitFor();
    assertThat(conf).hasContent(file.formatted(2));

    try (ServerSocket heartbeat = new ServerSocket(0)) {
      Files.writeString(members, ("127.0.0.1/" + heartbeat.getLocalPort() + "\n").repeat(2));
      start("true").waitFor();
    }
    assertThat(conf).as("a pod without the records").hasContent(file.formatted(3));

    Files.writeString(members, "demo-0-1.demo/3002\n");
    Files.writeString(directory.resolve(StartupFiles.REQUIRED_MEMBERS), "1");
    start("true").waitFor();
    assertThat(conf).as("the only pod with the records").hasContent(file.formatted(1));

    Files.delete(minimum);
    start("true").waitFor();
    assertThat(conf).hasContent("service {\n}\n");
  }

  @ParameterizedTest
  @CsvSource({"'', '', 3", "min-cluster-size 1, '', 1", "'', 2, 2"})
  void restartKeepsTheLastMinimumUnlessTheConfigMapHasOne(String line, String entry, int minimum)
      throws Exception {
    Path conf = Files.writeString(directory.resolve("aerospike.conf"), "service {\n}\n");
    Files.writeString(directory.resolve("current.conf"), "service {\n" + line + "\n}\n");
    Files.writeString(directory.resolve(StartupFiles.MIN_CLUSTER_SIZE), entry);
    Files.writeString(directory.resolve("last-minimum"), "3\n");

    start("true").waitFor();

    assertThat(conf).hasContent("service {\n\tmin-cluster-size " + minimum + "\n}\n");
  }

  @Test
  void eachStartTakesTheSettingsThatWereAppliedToItsFile() throws Exception {
    String original =
        """
        # service {
        logging {
        \tfile /log {
        \t\tcontext any info
        \t}
        \tconsole {
        \t\tcontext any info
        \t}
        }
        namespace a.$b {
        \tdefault-ttl 1
        \tset s {
        \t\tdefault-ttl 2
        \t}
        \tstorage-engine device {
        \t\tfile /data/*
        \t}
        }
        """;
    Path conf = Files.writeString(directory.resolve("aerospike.conf"), original);
    Files.writeString(
        directory.resolve(ServerStartScript.SETTINGS_FILE),
        """
        file 5eed
        logging/1 context any=warning,hb=debug
        namespace/a.$b default-ttl 60
        namespace/a.$b/storage-engine evict-used-pct 60
        namespace/a.$b/storage-engine file /etc/passwd
        namespace/a.$b/geo2dsphere-within max-cells 9
        """);

    Files.writeString(directory.resolve("aerospike.conf.hash"), "newer\n");
    start("true").waitFor();
    assertThat(conf).as("another file").hasContent(original);

    Files.writeString(directory.resolve("aerospike.conf.hash"), "5eed\n");
    for (int run = 0; run < 2; run++) {
      start("true").waitFor();
      assertThat(conf)
          .hasContent(
              """
              # service {
              logging {
              \tfile /log {
              \t\tcontext any info
              \t}
              \tconsole {
              \t\tcontext any warning
              \t\tcontext hb debug
              \t}
              }
              namespace a.$b {
              \tdefault-ttl 60
              \tset s {
              \t\tdefault-ttl 2
              \t}
              \tstorage-engine device {
              \t\tevict-used-pct 60
              \t\tfile /data/*
              \t}
              \tgeo2dsphere-within {
              \t\tmax-cells 9
              \t}
              }
              """);
    }
  }

  @Test
  void podThatIsNotListedWaitsAtEveryStartAlthoughItHasItsData() throws Exception {
    assertThat(start("exit 5").waitFor()).isEqualTo(5);

    Files.writeString(directory.resolve(StartupFiles.MEMBERS), "127.0.0.1/1\n");

    assertThat(start("exit 5").waitFor()).isEqualTo(9);
  }

  @Test
  void serverWithoutAMinimumLooksForItsPeersAtEveryStart() throws Exception {
    // These names are malformed, so they fail without a request to a name server.
    String seeds = "mesh-seed-address-port demo-0-0..none 1\n";
    Path conf = Files.writeString(directory.resolve("aerospike.conf"), seeds);
    Files.writeString(directory.resolve("current.conf"), seeds);
    assertThat(start("exit 5").waitFor()).as("without DNS").isEqualTo(9);

    try (ServerSocket heartbeat = new ServerSocket(0)) {
      Files.writeString(
          conf, seeds + "mesh-seed-address-port 127.0.0.1 " + heartbeat.getLocalPort() + "\n");
      assertThat(start("exit 5").waitFor()).as("with a peer").isEqualTo(5);
    }

    Files.writeString(conf, seeds);
    Files.writeString(directory.resolve(StartupFiles.MIN_CLUSTER_SIZE), "1");
    assertThat(start("exit 5").waitFor()).as("with a value in the spec").isEqualTo(5);
  }

  /** {@code StartScriptCasesTest} in the simulation has the cases for each kind of storage. */
  @Test
  void memberWithoutItsDataFileReportsThatAndStartsOnlyAfterTheOthers() throws Exception {
    Path data = loseDataFile();

    assertThat(start("exit 5").waitFor()).isZero();
    assertThat(message()).containsExactly(PodProblem.DATA_MISSING + " " + data);
    assertThat(start("exit 5").waitFor()).as("the next run waits").isEqualTo(9);
    assertThat(start("exit 5").waitFor()).as("a later run reports again").isZero();

    try (ServerSocket heartbeat = new ServerSocket(0)) {
      Files.writeString(
          directory.resolve(StartupFiles.MEMBERS),
          "demo-0-1.demo/1\n127.0.0.1/" + heartbeat.getLocalPort());
      assertThat(start("exit 5").waitFor()).isEqualTo(5);
    }
  }

  @ParameterizedTest(name = "{0} of 3 members are required")
  @CsvSource({"2, 3", "3, 3"})
  void memberThatStartsEmptyDoesNotMakeUpTheMinimumUntilItIsFilled(int required, int minimum)
      throws Exception {
    Path data = loseDataFile();
    Path conf = directory.resolve("aerospike.conf");
    Files.writeString(conf, "service {\n}\n" + Files.readString(conf));
    Files.writeString(directory.resolve("current.conf"), "");
    Files.writeString(directory.resolve(StartupFiles.REQUIRED_MEMBERS), String.valueOf(required));
    Files.writeString(directory.resolve(StartupFiles.MIN_CLUSTER_SIZE), String.valueOf(required));
    assertThat(start("exit 5").waitFor()).as("reports").isZero();
    try (ServerSocket heartbeat = new ServerSocket(0)) {
      Files.writeString(
          directory.resolve(StartupFiles.MEMBERS),
          "demo-0-1.demo/1\n" + ("127.0.0.1/" + heartbeat.getLocalPort() + "\n").repeat(2));
      assertThat(start("exit 5").waitFor()).isEqualTo(5);
    }
    assertThat(conf).content().contains("min-cluster-size " + minimum);

    Files.writeString(data, "some records");
    start("true").waitFor();
    assertThat(conf).as("after a crash").content().contains("min-cluster-size " + minimum);

    Files.delete(directory.resolve("unfilled"));
    start("true").waitFor();
    assertThat(conf).as("in the next pod").content().contains("min-cluster-size " + minimum);

    Files.delete(Path.of(Files.readString(directory.resolve("unfilled")).strip()));
    Files.delete(directory.resolve("unfilled"));
    start("true").waitFor();
    assertThat(conf).as("filled").content().contains("min-cluster-size " + required);
  }

  @Test
  void serverAfterAnInterruptedFillDoesNotMakeUpTheMinimum() throws Exception {
    Path data = loseDataFile();
    Files.writeString(data, "surplus records");
    Path conf = directory.resolve("aerospike.conf");
    Files.writeString(conf, "service {\n}\n" + Files.readString(conf));
    Files.writeString(directory.resolve("current.conf"), "");
    Files.writeString(directory.resolve(StartupFiles.MEMBERS), "demo-0-1.demo/1\nb/1\nc/1\n");
    Files.writeString(directory.resolve(StartupFiles.REQUIRED_MEMBERS), "2");
    Files.writeString(directory.resolve(StartupFiles.MIN_CLUSTER_SIZE), "2");
    surplusScript = "[ $0 != decide ] || echo test > " + directory.resolve("emptied-namespaces");

    start("true").waitFor();
    assertThat(directory.resolve("unfilled")).as("after an orderly shutdown").doesNotExist();
    start("exit 137").waitFor();
    assertThat(conf).as("after the erasure").content().contains("min-cluster-size 2");

    surplusScript = "";
    Files.delete(directory.resolve("unfilled"));
    Process next = start("true");
    assertThat(next.inputReader(UTF_8).lines())
        .anyMatch(line -> line.contains("0 of 2 required members answer"));
    next.waitFor();
    assertThat(conf).as("in the next pod").content().contains("min-cluster-size 3");
  }

  @Test
  void onlyMemberWaitsTooBecauseItsServerWouldServeAloneWithoutARecord() throws Exception {
    loseDataFile();
    Files.writeString(directory.resolve(StartupFiles.MEMBERS), "demo-0-1.demo/1\n");

    assertThat(start("exit 5").waitFor()).as("reports").isZero();
    assertThat(start("exit 5").waitFor()).as("waits").isEqualTo(9);
  }

  @Test
  void podThatTheOperatorKnowsToBeEmptyWaitsWithoutAReport() throws Exception {
    loseDataFile();
    Path refill = Files.writeString(directory.resolve(".refill"), ObservedRefill.EMPTIED);
    assertThat(start("exit 5").waitFor()).as("after a refill").isEqualTo(9);

    Files.delete(refill);
    Files.writeString(directory.resolve(StartupFiles.MEMBERS), "127.0.0.1/1\n");
    assertThat(start("exit 5").waitFor()).as("not a member").isEqualTo(9);
  }

  @Test
  void withoutARequirementTheMemberReportsButDoesNotWait() throws Exception {
    loseDataFile();
    Files.delete(directory.resolve(StartupFiles.REQUIRED_MEMBERS));

    assertThat(start("exit 5").waitFor()).as("reports").isZero();
    assertThat(start("exit 5").waitFor()).isEqualTo(5);
  }

  @Test
  void testsOnlyThePathsOfItsOwnConfiguration() throws Exception {
    Path data = loseDataFile();
    Files.writeString(directory.resolve(StartupFiles.MEMBERS_HAVE_DATA), "true\n" + data + "2\n");

    assertThat(start("exit 5").waitFor()).isEqualTo(5);
  }

  /** Makes the pod a member that lacks its data file. */
  private Path loseDataFile() throws IOException {
    Path data = directory.resolve("test.dat");
    Files.writeString(
        directory.resolve("aerospike.conf"), "\t\tdirect-files true\n\t\tfile " + data + "\n");
    Files.writeString(directory.resolve(StartupFiles.MEMBERS), "demo-0-1.demo/1\n127.0.0.1/1\n");
    Files.writeString(directory.resolve(StartupFiles.MEMBERS_HAVE_DATA), data + "\n");
    Files.writeString(directory.resolve(StartupFiles.REQUIRED_MEMBERS), "1");
    return data;
  }

  @Test
  @Tag("full")
  void doesNotStartOnAFileOrShadowFileThatAnotherServerUses() throws Exception {
    Path data = directory.resolve("test.dat");
    Path shadow = directory.resolve("shadow.dat");
    configure("file " + data + " " + shadow);

    for (Path used : List.of(data, shadow)) {
      try (var _ = new LockHolder(used)) {
        assertThat(start("exit 5").waitFor()).isEqualTo(1);
        assertThat(message())
            .containsExactly(PodProblem.NEVER_STARTED, StartFailures.FILE_IN_USE + " " + used);
      }
    }
    assertThat(start("exit 5").waitFor()).isEqualTo(5);
    assertThat(data).as("a lock does not hide missing data").doesNotExist();
    assertThat(Files.getPosixFilePermissions(directory.resolve("test.dat.acko-lock")))
        .contains(PosixFilePermission.OTHERS_READ, PosixFilePermission.OTHERS_WRITE);
  }

  @Test
  @Tag("full")
  void lockLastsWhileTheServerReplacesItsFileAndEndsWithTheServer() throws Exception {
    Path data = Files.writeString(directory.resolve("test.dat"), "records");
    configure("file " + data);
    // The server empties its file as for cold-start-empty, and then stops the start script, so that
    // the script and its other children outlive the server.
    Process first =
        start("rm %s; : > %s; kill -STOP $PPID; echo $$; kill -STOP $$".formatted(data, data));
    String server = first.inputReader(UTF_8).readLine();
    try {
      assertThat(start("exit 5").waitFor()).isEqualTo(1);

      String killAndAwaitLock = "kill -KILL %s; flock -w 20 %s.acko-lock true";
      assertThat(shell(killAndAwaitLock.formatted(server, data))).isZero();
      assertThat(start("exit 5").waitFor()).isEqualTo(5);
    } finally {
      shell("kill -KILL %s; kill -CONT %d".formatted(server, first.pid()));
      first.waitFor();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "echo flock: No locks available >&2; exit 71", // util-linux
        "echo flock: No locks available >&2; exit 1", // BusyBox
        "echo flock: not found >&2; exit 127",
        "exit 124" // timed out
      })
  @Tag("full")
  void startsIfLocksDoNotWork(String flock) throws Exception {
    configure("file " + directory.resolve("test.dat"));
    Path program = Files.writeString(directory.resolve("flock"), "#!/bin/sh\n" + flock);
    assertThat(program.toFile().setExecutable(true)).isTrue();

    Process server = start("exit 5");

    assertThat(server.inputReader(UTF_8).readLine()).startsWith("continuing without a lock");
    assertThat(server.waitFor()).isEqualTo(5);
  }

  @Test
  @Tag("full")
  void leavesLogFilesDevicesAndWrongPathsToTheServer() throws Exception {
    Path shared = directory.resolve("shared");
    String twice = "file " + directory.resolve("twice");
    configure("file " + shared + " {", "device " + shared, twice, twice, "file /absent/test.dat");

    try (var _ = new LockHolder(shared)) {
      assertThat(start("exit 5").waitFor()).isEqualTo(5);
    }
  }

  private void configure(String... lines) throws IOException {
    Files.write(directory.resolve("aerospike.conf"), List.of(lines));
  }

  private static int shell(String commands) throws IOException, InterruptedException {
    return new ProcessBuilder("bash", "-c", commands).start().waitFor();
  }

  @Test
  void forwardsSigtermAndWaitsForTheServer() throws Exception {
    Process server =
        start("trap 'echo flushed; exit 7' TERM; echo up; while :; do sleep 0.1; done");
    BufferedReader log = server.inputReader(UTF_8);
    assertThat(log.readLine()).isEqualTo("up");

    server.toHandle().destroy();

    assertThat(log.readLine()).isEqualTo("flushed");
    assertThat(server.waitFor()).isEqualTo(7);
  }

  @Test
  void raisesSoftLimitOfOpenFiles() throws Exception {
    assertThat(Long.parseLong(start("ulimit -Sn").inputReader(UTF_8).readLine()))
        .isGreaterThan(256);
  }

  @Test
  void containsNothingThatTheKubeletExpands() {
    assertThat(SCRIPT).doesNotContain("$$", "$(");
  }

  private Process start(String server) throws IOException {
    String script =
        SCRIPT
            .replace("/etc/aerospike", directory.toString())
            .replace("/configmap/aerospike.conf", directory + "/current.conf")
            .replace("/configmap/", directory + "/")
            .replace(MigrationAgent.DIRECTORY, directory.toString())
            .replace("/dev/termination-log", directory + "/message");
    return new ProcessBuilder(
            "env",
            SurplusScript.VARIABLE + "=" + surplusScript,
            "bash",
            "-c",
            "ulimit -Sn 256; export POD_NAME=demo-0-1; PATH=" + directory + ":$PATH\n" + script,
            "start",
            "bash",
            "-c",
            server)
        .redirectErrorStream(true)
        .start();
  }

  private List<String> message() throws IOException {
    return Files.readAllLines(directory.resolve("message"));
  }
}
