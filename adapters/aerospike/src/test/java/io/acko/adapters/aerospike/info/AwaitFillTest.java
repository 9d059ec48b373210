package io.acko.adapters.aerospike.info;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.AgentServer.Setting;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.StartupFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the task {@code await-fill} of the migration agent in bash. */
@Tag("full")
@Timeout(60)
class AwaitFillTest {
  private static final Setting MINIMUM =
      new Setting(Optional.empty(), ServerConfig.MIN_CLUSTER_SIZE);
  private static final int READINGS = 5;

  private final AgentNode node = new AgentNode();
  private final AtomicInteger readings = new AtomicInteger();

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                              | raised | on the server | ConfigMap | afterwards
          the pod lowers what it has raised   | 3      | 3             | 2         | 2
          the operator has set another value  | 3      | 4             | 2         | 4
          the operator still needs that value | 3      | 3             | 3         | 3
          the pod has raised nothing          | ''     | 3             | 2         | 3
          """)
  void endsTheRaisedMinimumOnlyWhenTheServerIsFilled(
      String name, String raised, int present, String inConfigMap, int expected, @TempDir Path pod)
      throws Exception {
    Path onVolume = Files.createFile(pod.resolve("test.dat.acko-unfilled"));
    Path unfilled = Files.writeString(pod.resolve("unfilled"), onVolume + "\n");
    Files.writeString(pod.resolve(StartupFiles.MIN_CLUSTER_SIZE), inConfigMap);
    node.set(MINIMUM, present);
    node.cluster(3, "A", /* migrates= */ true);
    try (WireServers servers = new WireServers()) {
      AerospikeEndpoint address = servers.startOther("demo-0-0", this::respond);
      try (AgentScripts scripts = new AgentScripts(pod, List.of(address))) {
        Process task = scripts.awaitFill(address, raised);
        AgentNode.awaitThat(() -> readings.get() > READINGS);
        assertThat(node.get(MINIMUM)).as(name).isEqualTo(present);
        assertThat(unfilled).exists();

        node.cluster(3, "A", /* migrates= */ false);
        assertThat(task.waitFor()).isZero();
      }
    }
    assertThat(node.get(MINIMUM)).as(name).isEqualTo(expected);
    assertThat(unfilled).doesNotExist();
    assertThat(onVolume).doesNotExist();
  }

  /** The second reading looks stable, as a server does just after a change of the cluster. */
  private String respond(String command) {
    boolean looksStable = command.startsWith("cluster-stable") && readings.incrementAndGet() == 2;
    return looksStable ? "A" : node.respond(command);
  }
}
