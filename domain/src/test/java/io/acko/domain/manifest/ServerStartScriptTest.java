package io.acko.domain.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.StartFailures;
import java.io.BufferedReader;
import java.io.IOException;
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
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the script in bash, with shell commands in place of the server. These are the cases for
 * signals, limits, locks and the log. {@code PrepareServerCases} in the module {@code adapters/pod}
 * has those for the script's decisions.
 */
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

  @BeforeEach
  void writeConfiguration() throws IOException {
    configure();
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
