package io.acko.adapters.pod.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.pod.RealPod;
import io.acko.domain.manifest.MigrationAgent;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Runs the task {@code await-fill} of the migration agent in bash, with shorter pauses. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
@Timeout(60)
class AwaitFillScriptTest extends AwaitFillCases {
  private Process task;

  @Override
  void start(RealPod pod, Optional<Integer> raised) throws IOException {
    PodShell shell = new PodShell(pod);
    String script = shell.moved(MigrationAgent.SCRIPT).replace("sleep 1;", "sleep 0.01;");
    ProcessBuilder process =
        shell.bash(script, "await-fill", raised.map(String::valueOf).orElse(""));
    String port = String.valueOf(pod.ports().pod().servicePort());
    process.environment().put(MigrationAgent.PORT_VARIABLE, port);
    task = process.start();
  }

  @Override
  void awaitReadings(FillingServer server, int count) throws InterruptedException {
    server.awaitReadings(count);
  }

  @Override
  void awaitEnd() throws InterruptedException {
    assertThat(task.waitFor()).isZero();
  }

  @AfterEach
  void stop() {
    task.destroyForcibly().onExit().join();
  }
}
