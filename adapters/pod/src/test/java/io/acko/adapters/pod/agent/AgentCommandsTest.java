package io.acko.adapters.pod.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.pod.RealPod;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.manifest.AgentRuntime;
import io.acko.domain.manifest.ScriptedNode;
import io.acko.domain.pod.AgentCommand;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.refill.RefillCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands that the kubelet starts, each in a JVM of its own. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
@Timeout(60)
class AgentCommandsTest {
  @TempDir private Path directory;
  private ScriptedNode node;
  private RealPod pod;

  @BeforeEach
  void createPod() throws IOException {
    node = new ScriptedNode(1, 0);
    pod = new RealPod(directory, "demo-0-0", node.port());
  }

  @AfterEach
  void closePort() throws IOException {
    node.close();
  }

  @Test
  void initContainerWritesTheConfiguration() throws Exception {
    pod.write(PodPaths.RACK_CONF, "service {\n\tcluster-name MY_POD_NAME\n}\n");

    try (AgentContainer container = start(AgentCommand.WRITE_CONF)) {
      assertThat(container.exitCode()).as(container.log()).isZero();
    }
    assertThat(pod.read(PodPaths.OWN_CONF)).contains("cluster-name demo-0-0");
  }

  @Test
  void sigtermEndsARefillThatWaits() throws Exception {
    pod.write(PodPaths.inConfigMap(PersistedKey.REFILL_DUE.key()), "");

    try (AgentContainer container = start(AgentCommand.REFILL, "test=/a.dat")) {
      container.awaitLog("aerospike-refill: ");
      container.terminate();

      assertThat(container.exitCode()).isEqualTo(143);
    }
  }

  @Test
  void sigtermDoesNotInterruptAnErasure() throws Exception {
    pod.write("/a.dat", "records");
    pod.write("/b.dat", "records");
    node.set("cluster_size=1");
    pod.write(RefillCommand.FILE, "refill A0 false test 127.0.0.1:" + node.port());
    pod.write(MovedAgent.HANG + "truncate", "");

    try (AgentContainer container = start(AgentCommand.REFILL, "test=/a.dat", "test=/b.dat")) {
      container.awaitLog("hangs before truncate");
      container.terminate();
      container.awaitLog(MovedAgent.ENDING);
      Files.delete(pod.path(MovedAgent.HANG + "truncate"));

      assertThat(container.exitCode()).isIn(0, 143);
    }
    assertThat(pod.path("/a.dat")).isEmptyFile();
    assertThat(pod.path("/b.dat")).isEmptyFile();
  }

  @Test
  void hookRecordsTheWitness() throws Exception {
    pod.write("/test.dat", "records");
    pod.write(PodPaths.OWN_CONF, "namespace test {\nstorage-engine device {\nfile /test.dat\n}\n}");
    pod.write(
        PodPaths.RACK_CONF,
        "mesh-seed-address-port 127.0.0.2 3002\nmesh-seed-address-port 127.0.0.3 3002\n");
    ScriptedNode second = new ScriptedNode(2, node.port());
    ScriptedNode third = new ScriptedNode(3, node.port());

    try (AgentContainer hook = start(AgentCommand.LEAVE, "30")) {
      assertThat(hook.exitCode()).as(hook.log()).isZero();
    } finally {
      second.close();
      third.close();
    }
    assertThat(pod.read("/test.dat" + PersistedKey.WITNESS.key())).startsWith("demo-0-0 A0 3 ");
  }

  @Test
  void installedProgramRefusesToWatchWithoutAnOrder() throws Exception {
    Path directory = pod.path("/installed");
    assertThat(AgentInstaller.run(directory, System.err)).isZero();
    assertThat(AgentInstaller.run(directory, System.err)).as("after a reboot").isZero();
    String launcher = directory.resolve(AgentRuntime.LAUNCHER).toString();

    try (AgentContainer container =
        new AgentContainer(pod, List.of(launcher, AgentCommand.WATCH.word()))) {
      assertThat(container.exitCode()).isEqualTo(Agent.WRONG_USE);
      assertThat(container.log()).startsWith("aerospike-agent: the arguments must be");
    }
  }

  private AgentContainer start(AgentCommand command, String... arguments) throws IOException {
    return new AgentContainer(
        pod,
        Stream.concat(Stream.of(AgentContainer.launcher(pod), command.word()), Stream.of(arguments))
            .toList());
  }
}
