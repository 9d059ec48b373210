package io.acko.adapters.aerospike.info;

import static io.acko.domain.pod.migration.MigrationSetting.LIMIT;
import static io.acko.domain.pod.migration.MigrationSetting.THREADS;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.pod.RealPod;
import io.acko.adapters.testkit.aerospike.SimulatedServer;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.migration.ControlMigrations;
import io.acko.application.pod.migration.RequestHolds;
import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.PodIdentity;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.migration.HoldDeadline;
import io.acko.domain.pod.migration.MigrationSetting;
import io.acko.domain.pod.migration.MigrationTimes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs one table of cases on the use cases that hold and speed up migrations. */
class MigrationAgentTest {
  private static final String STATE_FILE = "/etc/aerospike/demo-0-0.migrations";
  private static final Map<String, String> SETTINGS =
      Map.of("own", "7/3/50", "held", "0/0/50", "default", "4/1/1");
  private static final Map<String, MigrationRequest> REQUESTS =
      Map.of("RESTORE", MigrationRequest.RESTORE, "FASTER", MigrationRequest.FASTER);

  /** The agent runs beside {@code node}, and the hook beside {@code leaving}. */
  abstract static class Contract {
    final AgentNode node = new AgentNode("A0");
    final AgentNode leaving = new AgentNode("A1");
    boolean hasAgent = true;
    volatile UnaryOperator<String> forgery = UnaryOperator.identity();

    String respond(String command) {
      return forgery.apply(node.respond(command));
    }

    abstract void annotate(String text) throws IOException;

    abstract void setInConfigMap(String text) throws IOException;

    abstract void runHook() throws Exception;

    /** Kills the agent, and starts another one if {@link #hasAgent} is set. */
    abstract void kill() throws IOException;

    abstract void letAgentAct();

    /** Lets the agent act, and fails unless that makes the condition true. */
    abstract void awaitThat(Callable<Boolean> condition) throws Exception;

    abstract void removeAnnotationFile() throws IOException;

    abstract String readStateFile() throws IOException;

    abstract void writeStateFile(String text) throws IOException;

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "migration-agent-cases.csv", delimiter = '|')
    void followsTheProtocol(String name, String steps) throws Exception {
      run(steps);
    }

    @Test
    void unreadableAnnotationDoesNotEndAHold() throws Exception {
      run("configMap 0; away");

      removeAnnotationFile();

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

    private void killAfter(int writes, Runnable cause) throws Exception {
      node.failAfter(writes);
      cause.run();
      awaitThat(node::fails);
      kill();
      node.failAfter(Integer.MAX_VALUE);
      letAgentAct();
    }

    @ParameterizedTest
    @ValueSource(strings = {MigrationRequest.THREADS, "cluster_size", "cluster_key", "uptime"})
    void malformedResponseEndsNoHold(String field) throws Exception {
      run("away");

      forgery = response -> response.replaceAll(field + "=[0-9A-F]+", field + "=x");
      run("migrating 3 C; is held");
      forgery = UnaryOperator.identity();

      run("after 1; is own");
    }

    @Test
    void writesTheStateFileInTheStoredFormat() throws Exception {
      run("fast");
      assertThat(readStateFile()).startsWith("fast 4 163 3600 0 B\n").endsWith("\n");
      assertThat(readStateFile().lines().skip(1))
          .containsExactlyInAnyOrder(
              "service;migrate-threads 1 1",
              "namespace;namespace=a;migrate-sleep 1 1",
              "namespace;namespace=b;migrate-sleep 1 1");

      run("migrating 2 B; hold 3; after 5");
      assertThat(readStateFile()).isEqualTo("away 4 0 3600 3 B\nservice;migrate-threads 1 0\n");

      run("stable 3 C");
      assertThat(readStateFile()).isEqualTo("idle 4 4 3605 3 B\n");
    }

    @ParameterizedTest
    @CsvSource({"restoring 9 0 10 3 0, 9/5/50", "idle 0 0 0 0 0, 0/5/50", "away 9 0 10 4 0, held"})
    void continuesFromAStoredStateFile(String state, String settings) throws Exception {
      run("noAgent; limit 0; threads 0");
      writeStateFile(state + "\nservice;migrate-threads 5 0\n");
      hasAgent = true;

      run("kill; is " + settings);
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
        case "defaults" -> node.useDefaults();
        case "fast" -> run("defaults; migrating 2 B; is 163/1/1");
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

  /** Also has the cases that need an exact order of events. */
  @Nested
  class InMemory extends Contract {
    private final InMemoryPod pod = new InMemoryPod("demo-0-0", this::respond);
    private final InMemoryPod leavingPod = new InMemoryPod("demo-0-1", leaving::respond);
    private ControlMigrations agent;

    InMemory() {
      pod.addPeer("demo-0-1.demo", InMemoryPod.SERVICE_PORT, leaving::respond);
      leavingPod.addPeer("demo-0-0.demo", InMemoryPod.SERVICE_PORT, this::respond);
      annotate("unlimited");
      agent = new ControlMigrations(pod.ports());
      letAgentAct();
    }

    @Override
    void annotate(String text) {
      List.of(pod, leavingPod).forEach(one -> one.files.put(HoldDeadline.ANNOTATION_FILE, text));
    }

    @Override
    void removeAnnotationFile() {
      pod.files.remove(HoldDeadline.ANNOTATION_FILE);
    }

    @Override
    void setInConfigMap(String text) {
      String path = PodPaths.inConfigMap(StartupFiles.MIGRATION_HOLD);
      List.of(pod, leavingPod).forEach(one -> one.files.put(path, text));
    }

    @Override
    String readStateFile() {
      return pod.read(STATE_FILE).orElseThrow();
    }

    @Override
    void writeStateFile(String text) {
      pod.files.put(STATE_FILE, text);
    }

    @Override
    void runHook() {
      leavingPod.run(new RequestHolds(leavingPod.ports()), this::letAgentAct);
      assertThat(leavingPod.openConnections).isZero();
    }

    @Override
    void kill() {
      agent = new ControlMigrations(pod.ports());
    }

    @Override
    void letAgentAct() {
      if (hasAgent) {
        agent.step();
      }
    }

    @Override
    void awaitThat(Callable<Boolean> condition) throws Exception {
      letAgentAct();
      assertThat(condition.call()).isTrue();
    }

    @Test
    void isIdleOnlyWhileTheServerHasItsOwnSettings() throws Exception {
      assertThat(agent.step()).isInstanceOf(PodTask.Idle.class);
      run("away");
      assertThat(agent.step()).isInstanceOf(PodTask.Wait.class);
      run("migrating 3 C");
      assertThat(agent.step()).isInstanceOf(PodTask.Idle.class);

      assertThat(pod.openConnections).isOne();
      assertThat(pod.log)
          .containsExactly(
              "aerospike-migrations: holding migrations while a pod is away",
              "aerospike-migrations: restored the migration settings, because the cluster has 3 nodes");
    }

    @Test
    void writeQueueOfAnotherMemberEndsTheHigherSpeedOfItsSender() throws Exception {
      run("fast");
      letSecondsPass(2);
      run("is 163/2/0");

      leaving.writeQueue(2);

      run("after 0; is 163/1/1; stable 2 B; is default");
      assertThat(pod.log)
          .contains(
              "aerospike-migrations: migrating with 1 thread, because a write queue has grown");
      assertThat(pod.openConnections).isOne();
    }

    @Test
    void sleepThatAnAdministratorSetsEndsTheHigherSpeedAndStays() throws Exception {
      run("fast");
      letSecondsPass(2);

      node.namespaces().forEach(name -> node.set(MigrationSetting.sleepOf(name), 900));

      letSecondsPass(60);
      run("is 4/1/900");
    }

    @Test
    void speedStaysWhileAMemberIsUnknown() throws Exception {
      run("defaults; migrating 3 B");

      letSecondsPass(60);

      run("is 163/1/1");
    }

    @Test
    void configMapCanForbidAHigherSpeed() throws Exception {
      run("fast");

      pod.files.put(PodPaths.inConfigMap(StartupFiles.MIGRATION_SPEED), "Unchanged");

      run("after 0; is default; migrating 3 C; is default");
    }

    private void letSecondsPass(int seconds) {
      for (int second = 0; second < seconds; second++) {
        pod.advance(Duration.ofSeconds(1));
        letAgentAct();
      }
    }

    @Test
    void fullDiskDoesNotStopTheAgent() throws Exception {
      pod.isDiskFull = true;

      run("away; migrating 3 C; is own; defaults; migrating 2 B; is default");
    }

    @Test
    void hookAsksNothingIfItsServerHasNeverResponded() throws Exception {
      leavingPod.files.put(PersistedKey.UNANSWERED.key(), "");

      run("hook own");
    }

    @Test
    void hookUsesTheAdminPortIfTheServicePortFails() throws Exception {
      leavingPod.servers.remove(new HostAndPort("demo-0-0.demo", InMemoryPod.SERVICE_PORT));
      leavingPod.servers.put(
          new HostAndPort("demo-0-0.demo", InMemoryPod.ADMIN_PORT), this::respond);

      run("hook held");
    }

    @Test
    void hookRepeatsARefusedRequestWhileAnotherNodeIsSilent() {
      leavingPod.addSeed("demo-0-2.demo");
      leavingPod.silentHosts.add("demo-0-2.demo");
      node.cluster(3, "A", /* migrates= */ true);

      leavingPod.run(
          new RequestHolds(leavingPod.ports()),
          () -> {
            letAgentAct();
            node.cluster(3, "A", /* migrates= */ false);
          });

      assertThat(node.settings()).isEqualTo(SETTINGS.get("held"));
      assertThat(leavingPod.elapsed())
          .isBetween(MigrationTimes.HOOK_RETRY.plusSeconds(2), MigrationTimes.HOOK_TIMEOUT);
    }

    @Test
    void hookWithoutAnAnswerEndsOnTime() throws Exception {
      run("noAgent; hook own");

      assertThat(leavingPod.elapsed()).isEqualTo(MigrationTimes.HOOK_TIMEOUT);
    }
  }

  /** Runs the use cases on real files and sockets. */
  @Nested
  @Tag("full")
  class OnRealPorts extends Contract {
    private final SimulatedServer server;
    private final SimulatedServer leavingServer;
    private final RealPod pod;
    private final RealPod leavingPod;
    private ControlMigrations agent;

    OnRealPorts(@TempDir Path folder) throws IOException {
      // A pod assumes its own port for the other servers.
      int port = freePort();
      server = SimulatedServer.start(new InetSocketAddress("127.0.0.2", port), this::respond);
      leavingServer =
          SimulatedServer.start(new InetSocketAddress("127.0.0.3", port), leaving::respond);
      AerospikeEndpoint nodeAddress = new AerospikeEndpoint("demo-0-0", "127.0.0.2", port);
      AerospikeEndpoint leavingAddress = new AerospikeEndpoint("demo-0-1", "127.0.0.3", port);
      pod = podBetween(folder, nodeAddress, leavingAddress);
      leavingPod = podBetween(folder, leavingAddress, nodeAddress);
      annotate("unlimited");
      agent = new ControlMigrations(pod.ports());
      letAgentAct();
    }

    private static int freePort() throws IOException {
      try (ServerSocket socket = new ServerSocket()) {
        socket.bind(new InetSocketAddress("127.0.0.2", 0));
        return socket.getLocalPort();
      }
    }

    private static RealPod podBetween(Path folder, AerospikeEndpoint own, AerospikeEndpoint peer)
        throws IOException {
      RealPod created =
          new RealPod(folder.resolve(own.pod()), own.pod(), own.port())
              .host(PodIdentity.LOOPBACK, own.host())
              .host(own.pod() + ".demo", own.host())
              .host(peer.pod() + ".demo", peer.host());
      created.write(
          PodPaths.RACK_CONF,
          "mesh-seed-address-port demo-0-0.demo 3002\nmesh-seed-address-port demo-0-1.demo 3002\n");
      return created;
    }

    @AfterEach
    void stop() throws IOException {
      server.close();
      leavingServer.close();
    }

    @Override
    void annotate(String text) throws IOException {
      pod.write(HoldDeadline.ANNOTATION_FILE, text);
      leavingPod.write(HoldDeadline.ANNOTATION_FILE, text);
    }

    @Override
    void removeAnnotationFile() throws IOException {
      Files.delete(pod.path(HoldDeadline.ANNOTATION_FILE));
    }

    @Override
    void setInConfigMap(String text) throws IOException {
      pod.write(PodPaths.inConfigMap(StartupFiles.MIGRATION_HOLD), text);
      leavingPod.write(PodPaths.inConfigMap(StartupFiles.MIGRATION_HOLD), text);
    }

    @Override
    String readStateFile() {
      return pod.read(STATE_FILE);
    }

    @Override
    void writeStateFile(String text) throws IOException {
      pod.write(STATE_FILE, text);
    }

    @Override
    void runHook() {
      RealPod.Job<Boolean> hook = leavingPod.start(new RequestHolds(leavingPod.ports()));
      while (hook.step().isEmpty()) {
        letAgentAct();
      }
    }

    @Override
    void kill() {
      agent = new ControlMigrations(pod.ports());
    }

    @Override
    void letAgentAct() {
      if (hasAgent) {
        agent.step();
      }
    }

    @Override
    void awaitThat(Callable<Boolean> condition) throws Exception {
      letAgentAct();
      assertThat(condition.call()).isTrue();
    }
  }
}
