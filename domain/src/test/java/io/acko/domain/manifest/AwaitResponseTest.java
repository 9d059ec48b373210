package io.acko.domain.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.observation.StartupFiles;
import io.acko.domain.observation.WaitingServers;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the start script beside a port that is silent, like that of a waiting server of 8.2. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
@Timeout(60)
class AwaitResponseTest {
  private static final String CONF = "service {\n}\nnamespace a {\n\treplication-factor %d\n}\n";

  /** Prints its two settings, and runs until its SIGTERM. */
  private static final String SERVER =
      """
      trap 'exit 0' TERM
      echo server $(grep -E 'min-cluster-size|replication-factor' "$0")
      while :; do sleep 0.05; done
      """;

  @TempDir Path directory;
  private ServerSocket port;
  private Process container;
  private BufferedReader log;

  @BeforeEach
  void startServerWithMinimumOfThree() throws IOException {
    Path conf = Files.writeString(directory.resolve("aerospike.conf"), CONF.formatted(2));
    Files.writeString(directory.resolve("current.conf"), CONF.formatted(2));
    Files.writeString(directory.resolve("aerospike-init.sh"), "");
    setMinimum(3);
    port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    String script =
        ServerStartScript.COMMAND
            .get(2)
            .replace("/etc/aerospike", directory.toString())
            .replace("/configmap/aerospike.conf", directory + "/current.conf")
            .replace("/configmap/", directory + "/")
            .replace("/dev/termination-log", directory + "/message")
            .replace(
                "timeout " + WaitingServers.RESPONSE_TIMEOUT.toSeconds() + " ", "timeout 0.3 ");
    ProcessBuilder shell =
        new ProcessBuilder("bash", "-c", script, "start", "bash", "-c", SERVER, conf.toString());
    shell
        .environment()
        .putAll(
            Map.of(
                "POD_NAME",
                "demo-0-0",
                MigrationAgent.PORT_VARIABLE,
                String.valueOf(port.getLocalPort()),
                MigrationAgent.VARIABLE,
                "echo agent"));
    container = shell.redirectErrorStream(true).start();
    log = container.inputReader(UTF_8);
    assertThat(log.readLine()).isEqualTo("server min-cluster-size 3 replication-factor 2");
  }

  @AfterEach
  void stop() throws Exception {
    container.toHandle().destroy();
    assertThat(container.waitFor()).isZero();
    port.close();
  }

  @Test
  void lowerMinimumStartsTheServerAgainInTheSameContainer() throws IOException {
    setMinimum(1);

    assertThat(log.readLine()).endsWith("so it starts again");
    assertThat(log.readLine()).isEqualTo("server min-cluster-size 1 replication-factor 2");
    assertThat(directory.resolve("unanswered")).exists();
  }

  @Test
  void anotherReplicationFactorStartsTheServerAgain() throws IOException {
    Files.writeString(directory.resolve("current.conf"), CONF.formatted(3));

    assertThat(log.readLine()).endsWith("so it starts again");
    assertThat(log.readLine()).isEqualTo("server min-cluster-size 3 replication-factor 3");
  }

  @Test
  void otherwiseTheServerWaitsAndItsFirstResponseEndsTheProtection() throws IOException {
    setMinimum(4);
    Files.writeString(directory.resolve("current.conf"), CONF.formatted(2) + "namespace b {\n}\n");
    for (int round = 0; round < WaitingServers.OUTDATED_ROUNDS + 2; round++) {
      try (Socket request = port.accept()) {
        request.getInputStream().readAllBytes();
      }
    }
    assertThat(directory.resolve("unanswered")).exists();
    assertThat(directory.resolve("awaiting-copies")).exists();

    Thread.startVirtualThread(this::respond);

    assertThat(log.readLine()).isEqualTo("agent");
    assertThat(directory.resolve("unanswered")).doesNotExist();
  }

  private void respond() {
    try {
      while (true) {
        port.accept().close();
      }
    } catch (IOException _) {
      // The test has closed the port.
    }
  }

  private void setMinimum(int minimum) throws IOException {
    Files.writeString(directory.resolve(StartupFiles.MIN_CLUSTER_SIZE), String.valueOf(minimum));
  }
}
