package io.acko.adapters.aerospike.info;

import static io.acko.adapters.simulation.aerospike.AgentServer.LIMIT;
import static io.acko.adapters.simulation.aerospike.AgentServer.THREADS;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.PreStopHook;
import io.acko.adapters.simulation.aerospike.SimulatedMigrationAgent;
import io.acko.adapters.simulation.kubernetes.ProjectedFiles;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.manifest.MigrationAgent;
import io.acko.domain.observation.AerospikeEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs one table of cases on the script of the migration agent and on its model. */
class MigrationAgentTest {
  private static final Map<String, String> SETTINGS = Map.of("own", "7/3/50", "held", "0/0/50");
  private static final Map<String, MigrationRequest> REQUESTS =
      Map.of(
          "RESTORE",
          MigrationRequest.RESTORE,
          "FASTER",
          MigrationRequest.FASTER,
          "FASTEST",
          MigrationRequest.FASTEST);

  @Test
  void containsNothingThatTheKubeletExpands() {
    assertThat(MigrationAgent.SCRIPT).doesNotContain("$$").doesNotContainPattern("\\$\\(\\w+\\)");
  }

  /** The agent runs beside {@code node}, and the hook beside {@code leaving}. */
  abstract static class Contract {
    final AgentNode node = new AgentNode();
    final AgentNode leaving = new AgentNode();
    boolean hasAgent = true;

    abstract void annotate(String text) throws IOException;

    abstract void setInConfigMap(String text) throws IOException;

    abstract void runHook() throws Exception;

    /** Kills the agent, and starts another one if {@link #hasAgent} is set. */
    abstract void kill() throws IOException;

    abstract void letAgentAct();

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "migration-agent-cases.csv", delimiter = '|')
    void followsTheProtocol(String name, String steps) throws Exception {
      run(steps);
    }

    void run(String steps) throws Exception {
      for (String step : steps.split("; ", -1)) {
        perform(List.of(step.split(" ", -1)));
        if (hasAgent) {
          letAgentAct();
        }
      }
    }

    private void perform(List<String> words) throws Exception {
      String argument = words.size() > 1 ? words.get(1) : "";
      switch (words.getFirst()) {
        case "is" -> assertSettings(argument);
        case "annotation" -> annotate(argument);
        case "configMap" -> setInConfigMap(argument);
        case "after" -> node.advance(Duration.ofSeconds(Long.parseLong(argument)));
        case "stable", "migrating" ->
            List.of(node, leaving)
                .forEach(
                    one ->
                        one.cluster(
                            Integer.parseInt(argument),
                            words.getLast(),
                            words.contains("migrating")));
        case "leavingPodMigrates" -> leaving.cluster(3, "A", true);
        case "limit" -> node.set(LIMIT, Integer.parseInt(argument));
        case "threads" -> node.set(THREADS, Integer.parseInt(argument));
        case "hold" ->
            node.set(LIMIT, MigrationRequest.holdUntil(Integer.parseInt(argument)).value());
        case "request" -> node.set(LIMIT, Objects.requireNonNull(REQUESTS.get(argument)).value());
        case "away" -> run("hold 3; after 20; migrating 2 B; is held");
        case "fast" -> run("migrating 3 B; request FASTEST; is 168/8/0");
        case "kill" -> kill();
        case "noAgent" -> {
          hasAgent = false;
          kill();
        }
        case "hook" -> {
          runHook();
          assertSettings(argument);
          assertThat(leaving.settings()).isEqualTo(SETTINGS.get("own"));
        }
        default -> throw new IllegalArgumentException("unknown step " + words);
      }
    }

    private void assertSettings(String expected) {
      assertThat(node.settings())
          .as("with %s", node.statistics())
          .isEqualTo(SETTINGS.getOrDefault(expected, expected));
    }
  }

  @Nested
  class InTheModel extends Contract {
    private String annotation = "unlimited";
    private Optional<String> configMap = Optional.empty();
    private final SimulatedMigrationAgent agent = new SimulatedMigrationAgent(node, this::maxHold);

    private Optional<Duration> maxHold() {
      return ProjectedFiles.migrationHold(annotation, () -> configMap);
    }

    @Override
    void annotate(String text) {
      annotation = text;
    }

    @Override
    void setInConfigMap(String text) {
      configMap = Optional.of(text);
    }

    @Override
    void runHook() {
      PreStopHook hook = new PreStopHook(leaving, List.of(node), maxHold());
      while (!hook.poll()) {
        if (hasAgent) {
          agent.step();
        }
      }
    }

    /** The script must behave as if it had not been killed, so the model just continues. */
    @Override
    void kill() {}

    @Override
    void letAgentAct() {
      agent.step();
    }
  }

  /** Also has the cases that the model cannot express. */
  @Nested
  @Tag("full")
  class InBash extends Contract {
    private final WireServers servers = new WireServers();
    private final Path folder;
    private final AerospikeEndpoint nodeAddress;
    private final AerospikeEndpoint leavingAddress;
    private final AgentScripts scripts;
    private volatile UnaryOperator<String> forgery = UnaryOperator.identity();

    InBash(@TempDir Path folder) throws IOException {
      this.folder = folder;
      nodeAddress = servers.startOther("demo-0-0", command -> forgery.apply(node.respond(command)));
      leavingAddress = servers.startOther("demo-0-1", leaving::respond);
      scripts = new AgentScripts(folder, List.of(nodeAddress, leavingAddress));
    }

    @BeforeEach
    void startAgent() throws IOException {
      annotate("unlimited");
      scripts.startAgent(nodeAddress);
      letAgentAct();
    }

    @AfterEach
    void stop() {
      scripts.close();
      servers.close();
    }

    @Override
    void annotate(String text) throws IOException {
      scripts.annotate(text);
    }

    @Override
    void setInConfigMap(String text) throws IOException {
      scripts.setInConfigMap(text);
    }

    @Override
    void runHook() throws Exception {
      scripts.leave(leavingAddress);
    }

    @Override
    void kill() throws IOException {
      scripts.close();
      if (hasAgent) {
        scripts.startAgent(nodeAddress);
      }
    }

    @Override
    void letAgentAct() {
      node.awaitScript();
    }

    @Test
    void unreadableAnnotationDoesNotEndAHold() throws Exception {
      run("configMap 0; away");

      Files.delete(folder.resolve("seconds"));

      run("after 600; is held");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void continuesWhenItIsKilledAfterAnyWrite(int writes) throws Exception {
      killAfter(writes, () -> node.set(LIMIT, MigrationRequest.holdUntil(3).value()));
      run("migrating 2 B; is held");

      killAfter(writes, () -> node.cluster(3, "C", true));
      run("is own");
    }

    private void killAfter(int writes, Runnable cause) throws IOException {
      node.failAfter(writes);
      cause.run();
      AgentNode.awaitThat(node::fails);
      kill();
      node.failAfter(Integer.MAX_VALUE);
      letAgentAct();
    }

    @ParameterizedTest
    @ValueSource(
        strings = {
          MigrationRequest.INCOMING,
          MigrationRequest.THREADS,
          "cluster_size",
          "uptime",
          "migrate_partitions_remaining"
        })
    void runsNoCommandFromAResponseAndReconnects(String field) throws Exception {
      run("hold 3");

      forgery =
          response ->
              response.replaceAll(
                  field + "=[0-9]+", Matcher.quoteReplacement(field + "=" + plantedCommand()));
      letAgentAct();
      if (MigrationRequest.PARAMETERS.contains(field)) {
        runHook();
      }
      forgery = UnaryOperator.identity();

      assertThat(folder.resolve("ran")).doesNotExist();
      run("is held; after 120; is own");
    }

    @Test
    void runsNoCommandFromItsStateFile() throws Exception {
      Files.writeString(
          folder.resolve("demo-0-0.migrations"),
          "away 7 %1$s 0 3 0\n%1$s 1 1\n".formatted(plantedCommand()));

      run("kill");

      assertThat(folder.resolve("ran")).doesNotExist();
    }

    private String plantedCommand() {
      return "a[$(>" + folder.resolve("ran") + ")]";
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 10})
    void growingWriteQueueSlowsDownTheSendersToo(int blocks) throws Exception {
      leaving.set(LIMIT, MigrationRequest.FASTEST.value());
      run("fast");

      node.writeQueue(blocks);

      run("after 1; is own");
      AgentNode.awaitThat(() -> leaving.get(LIMIT) == MigrationRequest.RESTORE.value());
    }
  }
}
