package io.acko.adapters.pod.agent;

import static io.acko.adapters.pod.agent.AgentContainer.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.pod.RealPod;
import io.acko.application.pod.witness.UnwatchedMarks;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.manifest.ScriptedNode;
import io.acko.domain.manifest.SupervisorScript;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.StartFailures;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.LockResult;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.witness.MissedWrites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the supervisor in bash, with the agent's JVM and stand-ins for the server and its port. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SupervisorTest {
  /** Prints its minimum, and runs until its SIGTERM. */
  private static final String SERVER =
      """
      trap 'echo server stops; exit 0' TERM
      echo server starts with $(grep min-cluster-size "$2")
      while :; do sleep 0.05; done
      """;

  @TempDir private Path directory;
  private ScriptedNode port;
  private RealPod pod;
  private String dataFile;

  @BeforeEach
  void createMemberWithData() throws IOException {
    port = new ScriptedNode(1, 0);
    pod = new RealPod(directory, "demo-0-0", port.port());
    dataFile = pod.path("/data/test.dat").toString();
    String conf =
        "service {\n}\nnamespace test {\n\tstorage-engine device {\n\t\tfile %s\n\t}\n}\n"
            .formatted(dataFile);
    pod.write(dataFile, "records");
    pod.write(PodPaths.OWN_CONF, conf);
    pod.write(PodPaths.RACK_CONF, conf);
    pod.write(PodPaths.inConfigMap(StartupFiles.MEMBERS), "demo-0-0.demo 3000\n");
    pod.write(PodPaths.inConfigMap(StartupFiles.MEMBERS_HAVE_DATA), dataFile + "\n");
    pod.write(PodPaths.inConfigMap(StartupFiles.MIN_CLUSTER_SIZE), "3");
  }

  @AfterEach
  void closePort() throws IOException {
    port.close();
    pod.close();
  }

  @Test
  void killedAgentStartsAgainBesideTheSameServer() throws Exception {
    try (AgentContainer container = start(SERVER)) {
      await(this::isWatched);
      assertThat(exists(PersistedKey.UNANSWERED)).isFalse();

      container.jvms().forEach(ProcessHandle::destroyForcibly);
      container.awaitLog("the agent has ended with the exit code 137");
      Files.delete(pod.path(PersistedKey.LAST_MINIMUM.key()));
      await(() -> exists(PersistedKey.LAST_MINIMUM));

      assertThat(container.log()).containsOnlyOnce("server starts").doesNotContain("server stops");
      assertThat(pod.ports().storage().lock(dataFile)).isInstanceOf(LockResult.InUse.class);
      container.terminate();
      assertThat(container.exitCode()).isZero();
      assertThat(pod.ports().storage().lock(dataFile)).isInstanceOf(LockResult.Held.class);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"KILL", "STOP"})
  void dataIsMarkedUntilAnAgentWatchesAgain(String signal) throws Exception {
    UnwatchedMarks marks = new UnwatchedMarks(pod.ports());
    try (AgentContainer container = start(SERVER)) {
      await(this::isWatched);
      pod.write(MovedAgent.HANG + "watch", "");
      ProcessHandle agent = container.jvms().getFirst();

      signal(agent, signal);
      await(() -> marks.isSet(dataFile));

      container.awaitLog("hangs before watch");
      assertThat(marks.isSet(dataFile)).isTrue();
      Files.delete(pod.path(MovedAgent.HANG + "watch"));
      await(() -> !marks.isSet(dataFile));
      assertThat(container.log()).containsOnlyOnce("server starts").doesNotContain("server stops");
    }
  }

  @Test
  void dataIsMarkedIfTheServerEndsAfterItsAgentHasFrozen() throws Exception {
    UnwatchedMarks marks = new UnwatchedMarks(pod.ports());
    // The server's shutdown takes less time than a silence.
    Path frozen = directory.resolve("frozen");
    String shutdown = "until [ -e %s ]; do sleep 0.05; done; sleep 3; exit 0".formatted(frozen);
    try (AgentContainer container = start(SERVER.replace("exit 0", shutdown))) {
      await(this::isWatched);
      container.terminate();
      container.awaitLog("server stops");

      signal(container.jvms().getFirst(), "STOP");
      Files.createFile(frozen);

      assertThat(container.exitCode()).isZero();
      assertThat(marks.isSet(dataFile)).isTrue();
    }
  }

  @Test
  void dataIsMarkedWhileTheAgentHangsOnAVolume() throws Exception {
    try (AgentContainer container = start(SERVER)) {
      await(this::isWatched);
      pod.write(MovedAgent.HANG + "write", "");

      port.set("client_delete_timeout=1");

      await(() -> !isWatched());
      assertThat(container.log()).contains("hangs before write").doesNotContain("agent has ended");
    }
  }

  @Test
  void dataIsMarkedIfTheLastCheckFails() throws Exception {
    try (AgentContainer container = start(SERVER)) {
      await(this::isWatched);
      pod.write(MovedAgent.HANG + "write", "");
      port.set("client_delete_timeout=1");

      container.terminate();

      assertThat(container.exitCode()).isZero();
      assertThat(isWatched()).isFalse();
    }
  }

  @Test
  void lastCheckNeedsNoNewJvm() throws Exception {
    try (AgentContainer container = start(SERVER)) {
      await(this::isWatched);
      pod.write("/launcher", "#!/bin/sh\nexit 1\n");

      container.terminate();

      assertThat(container.exitCode()).isZero();
      assertThat(isWatched()).as(container.log()).isTrue();
    }
  }

  @Test
  void sigtermToEveryProcessLeavesNoMark() throws Exception {
    String slowServer = SERVER.replace("echo server stops", "trap \"\" TERM; sleep 1");
    try (AgentContainer container = start(slowServer)) {
      await(this::isWatched);

      container.terminateAll();

      assertThat(container.exitCode()).isZero();
      assertThat(isWatched()).as(container.log()).isTrue();
    }
  }

  @Test
  void sighupToEveryProcessEndsNoWatch() throws Exception {
    // Like a real server, this one survives the signal.
    try (AgentContainer container = start("trap '' HUP; " + SERVER)) {
      await(this::isWatched);
      for (ProcessHandle process : container.descendants()) {
        signal(process, "HUP");
      }

      container.terminate();

      assertThat(container.exitCode()).isZero();
      assertThat(isWatched()).as(container.log()).isTrue();
    }
  }

  private boolean isWatched() {
    return Files.exists(Path.of(dataFile + ".acko-unwatched"))
        && !new UnwatchedMarks(pod.ports()).isSet(dataFile);
  }

  @Test
  void rejectedWriteMarksTheServerWithoutAnAgent() throws Exception {
    port.values.put("namespaces", "other;test");
    pod.write(MovedAgent.HANG + "watch", "");
    try (AgentContainer container =
        start("echo 'WARNING (storage): {test} replica write fail'; " + SERVER)) {
      container.awaitLog("hangs before watch");

      assertThat(port.changes.take()).isEqualTo(MissedWrites.markCommand("test"));
    }
  }

  @Test
  void rejectedWriteMarksTheServerWhileItsVolumeStalls() throws Exception {
    port.values.put("namespaces", "test");
    Path stalled = directory.resolve("stalled");
    String reject = "until [ -e %s ]; do sleep 0.05; done; echo '{test} out of space'; ";
    try (AgentContainer container = start(reject.formatted(stalled) + SERVER)) {
      await(this::isWatched);
      // A write to a pipe without a reader waits, as it does on a stalled volume.
      Path mark = Path.of(dataFile + ".acko-unwatched");
      Files.delete(mark);
      assertThat(new ProcessBuilder("mkfifo", mark.toString()).start().waitFor()).isZero();
      container.jvms().forEach(ProcessHandle::destroyForcibly);
      await(() -> container.runs("dd"));

      Files.createFile(stalled);

      assertThat(port.changes.take()).isEqualTo(MissedWrites.markCommand("test"));
    }
  }

  private static void signal(ProcessHandle process, String name) throws Exception {
    new ProcessBuilder("bash", "-c", "kill -" + name + " " + process.pid()).start().waitFor();
  }

  @Test
  void frozenAgentHindersNeitherTheProbesNorTheStop() throws Exception {
    pod.write(MovedAgent.HANG + "watch", "");
    try (AgentContainer container = start(SERVER)) {
      container.awaitLog("server starts");
      container.awaitLog("hangs before watch");
      ProcessHandle agent = container.jvms().getFirst();
      assertThat(new ProcessBuilder("bash", "-c", "kill -STOP " + agent.pid()).start().waitFor())
          .isZero();
      await(() -> !exists(PersistedKey.UNANSWERED));

      container.terminate();

      assertThat(container.exitCode()).isZero();
      assertThat(container.log()).contains("server stops");
      assertThat(agent.isAlive()).isFalse();
    }
  }

  @Test
  void orderlyShutdownOfAnUnfilledServerIsRecorded() throws Exception {
    String marker = dataFile + PersistedKey.UNFILLED_DATA_FILE.key();
    pod.write(marker, "");
    port.pause();
    try (AgentContainer container = start(SERVER)) {
      container.awaitLog("server starts");
      assertThat(pod.path(marker)).hasContent("started");

      container.terminate();

      assertThat(container.exitCode()).isZero();
      assertThat(pod.path(marker)).isEmptyFile();
    }
  }

  @Test
  void waitingServerStartsAgainWithALowerMinimum() throws Exception {
    pod.write(MovedAgent.SHORT_TIMEOUTS, "");
    port.pause();
    try (AgentContainer container = start(SERVER)) {
      container.awaitLog("server starts with min-cluster-size 3");

      pod.write(PodPaths.inConfigMap(StartupFiles.MIN_CLUSTER_SIZE), "2");

      container.awaitLog("server starts with min-cluster-size 2");
      assertThat(container.log()).contains("so it starts again").containsOnlyOnce("server stops");
      assertThat(exists(PersistedKey.UNANSWERED)).isTrue();
      container.terminate();
      assertThat(container.exitCode()).isZero();
    }
  }

  @Test
  void noServerStartsIfTheAgentIsKilledWhileItPrepares() throws Exception {
    pod.write(MovedAgent.HANG + "replace", "");
    try (AgentContainer container = start(SERVER)) {
      container.awaitLog("hangs before replace");

      container.jvms().forEach(ProcessHandle::destroyForcibly);

      assertThat(container.exitCode()).isOne();
      assertThat(container.log()).contains("exit code 137, so no server starts");
      assertThat(container.log()).doesNotContain("server starts with");
    }
  }

  @Test
  void sigtermEndsAContainerThatStillPrepares() throws Exception {
    pod.write(MovedAgent.HANG + "replace", "");
    try (AgentContainer container = start(SERVER)) {
      container.awaitLog("hangs before replace");

      container.terminate();

      assertThat(container.exitCode()).isEqualTo(143);
      assertThat(container.log()).doesNotContain("server starts with");
    }
  }

  @Test
  void missingDataFileEndsTheContainerWithAReport() throws Exception {
    Files.delete(Path.of(dataFile));
    try (AgentContainer container = start(SERVER)) {
      assertThat(container.exitCode()).isZero();
      assertThat(pod.read(PodPaths.TERMINATION_LOG))
          .isEqualTo(PodProblem.DATA_MISSING + " " + dataFile + "\n");
      assertThat(container.log()).doesNotContain("server starts");
    }
  }

  @Test
  void noServerStartsOnAFileThatIsInUse() throws Exception {
    assertThat(pod.ports().storage().lock(dataFile)).isInstanceOf(LockResult.Held.class);
    try (AgentContainer container = start(SERVER)) {
      assertThat(container.exitCode()).isOne();
      assertThat(container.log())
          .contains(StartFailures.FILE_IN_USE + " " + dataFile)
          .doesNotContain("server starts");
    }
  }

  @Test
  void failedServerGivesItsExitCodeAndItsCause() throws Exception {
    String server = "echo '{test} out of space'; echo 'CRITICAL (config): wrong'; exit 7";
    try (AgentContainer container = start(server)) {
      assertThat(container.exitCode()).isEqualTo(7);
      assertThat(pod.read(PodPaths.TERMINATION_LOG))
          .isEqualTo(PodProblem.NEVER_STARTED + "\nCRITICAL (config): wrong\n");
      assertThat(pod.read(PersistedKey.MISSED_WRITES.key())).isEqualTo("{test} out of space\n");
    }
  }

  @Test
  void failureAfterAnEarlierStartIsNoFailureToStart() throws Exception {
    try (AgentContainer container = start("echo 'INFO (as): service ready'")) {
      assertThat(container.exitCode()).isZero();
    }
    String abort =
        "echo 'WARNING (socket): cannot bind'; echo 'CRITICAL (service): no socket'; exit 134";
    try (AgentContainer container = start(abort)) {
      assertThat(container.exitCode()).isEqualTo(134);
      assertThat(pod.read(PodPaths.TERMINATION_LOG))
          .isEqualTo("WARNING (socket): cannot bind\nCRITICAL (service): no socket\n");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "echo flock: No locks available >&2; return 71", // util-linux
        "echo flock: No locks available >&2; return 1", // BusyBox
        "return 124" // timed out
      })
  void serverStartsIfLocksDoNotWork(String flock) throws Exception {
    String failing = "timeout() { if [[ $2 == flock ]]; then %s; fi; command timeout \"$@\"; }\n";
    try (AgentContainer container = start(failing.formatted(flock), "exit 5")) {
      assertThat(container.exitCode()).isEqualTo(5);
      assertThat(container.log()).contains("continuing without a lock");
    }
  }

  @Test
  void raisesTheSoftLimitOfOpenFiles() throws Exception {
    try (AgentContainer container = start("ulimit -Sn 256\n", "(($(ulimit -Sn) > 256))")) {
      assertThat(container.exitCode()).isZero();
    }
  }

  /** A signal that arrived in this moment once left the server running without its supervisor. */
  @Test
  void sigtermBeforeThePidIsKnownStillStopsTheServer() throws Exception {
    Path started = directory.resolve("server-started");
    String signal =
        "trap '[[ $BASH_COMMAND != server=?! ]] || { until [ -e %s ]; do sleep 0.01; done; stop; }' DEBUG\n";
    String server = SERVER.replace("while", "true > " + started + "; while");
    try (AgentContainer container = start(signal.formatted(started), server)) {
      assertThat(container.exitCode()).isZero();
      assertThat(container.log()).contains("server stops");
    }
  }

  private AgentContainer start(String server) throws IOException {
    return start("", server);
  }

  /** The preamble runs in the supervisor's shell. */
  private AgentContainer start(String preamble, String server) throws IOException {
    String script =
        preamble
            + SupervisorScript.text(AgentContainer.launcher(pod))
                .replaceAll("/(etc/aerospike|dev/termination-log)", directory + "$0");
    String movedServer = server.replace("\"$2\"", "\"" + directory + "$2\"");
    return new AgentContainer(
        pod,
        List.of(
            "bash",
            Files.writeString(pod.path("/supervisor"), script).toString(),
            "bash",
            "-c",
            movedServer,
            "asd"));
  }

  private boolean exists(PersistedKey file) {
    return Files.exists(pod.path(file.key()));
  }
}
