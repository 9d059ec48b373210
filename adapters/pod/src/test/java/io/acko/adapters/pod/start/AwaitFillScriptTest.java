package io.acko.adapters.pod.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.pod.RealPod;
import io.acko.domain.manifest.MigrationAgent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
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
  private final List<Process> processes = new ArrayList<>();

  @Override
  Job start(RealPod pod, FillingServer server, Optional<Integer> raised) throws IOException {
    PodShell shell = new PodShell(pod);
    String script = shell.moved(MigrationAgent.SCRIPT).replace("sleep 1;", "sleep 0.01;");
    ProcessBuilder process =
        shell.bash(script, "await-fill", raised.map(String::valueOf).orElse(""));
    process.environment().put(MigrationAgent.PORT_VARIABLE, String.valueOf(server.port()));
    Process task = process.start();
    processes.add(task);
    return new Job() {
      @Override
      public void awaitReadings(int count) throws InterruptedException {
        server.awaitReadings(count);
      }

      @Override
      public void awaitEnd() throws InterruptedException {
        assertThat(task.waitFor()).isZero();
      }
    };
  }

  @AfterEach
  void stop() {
    processes.forEach(task -> task.destroyForcibly().onExit().join());
  }
}
