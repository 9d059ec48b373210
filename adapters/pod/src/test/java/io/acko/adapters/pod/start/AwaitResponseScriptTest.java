package io.acko.adapters.pod.start;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.manifest.MigrationAgent;
import io.acko.domain.manifest.StartScripts;
import io.acko.domain.observation.WaitingServers;
import io.acko.domain.pod.PodPaths;
import java.io.IOException;
import java.net.Socket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Runs the start script in bash, with a shorter timeout. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
@Timeout(60)
class AwaitResponseScriptTest extends AwaitResponseCases {
  /** Prints its two settings, and runs until its SIGTERM. */
  private static final String SERVER =
      """
      trap 'exit 0' TERM
      echo server $(grep -E 'min-cluster-size|replication-factor' "$0")
      while :; do sleep 0.05; done
      """;

  private Process container;

  @BeforeEach
  void startContainer() throws IOException {
    PodShell shell = new PodShell(pod);
    String script =
        shell
            .moved(StartScripts.SERVER)
            .replace(
                "timeout " + WaitingServers.RESPONSE_TIMEOUT.toSeconds() + " ", "timeout 0.3 ");
    ProcessBuilder process =
        shell.bash(script, "start", "bash", "-c", SERVER, pod.path(PodPaths.OWN_CONF).toString());
    process.environment().put(MigrationAgent.PORT_VARIABLE, String.valueOf(port.getLocalPort()));
    process.environment().put(MigrationAgent.VARIABLE, "echo agent");
    container = process.start();
    assertFirstStart();
  }

  @Override
  String nextLine() throws IOException {
    return container.inputReader(UTF_8).readLine();
  }

  @Override
  void awaitSilentRounds(int count) throws IOException {
    for (int round = 0; round < count; round++) {
      try (Socket request = port.accept()) {
        request.getInputStream().readAllBytes();
      }
    }
  }

  @AfterEach
  void stopContainer() throws InterruptedException {
    container.toHandle().destroy();
    assertThat(container.waitFor()).isZero();
  }
}
