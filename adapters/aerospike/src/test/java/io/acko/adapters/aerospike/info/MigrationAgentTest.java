package io.acko.adapters.aerospike.info;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.manifest.MigrationAgent;
import io.acko.domain.observation.AerospikeEndpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the script against servers whose cluster and clock the test sets. */
@Tag("full")
class MigrationAgentTest {
  private static final String INCOMING = MigrationRequest.INCOMING;
  private static final String THREADS = MigrationRequest.THREADS;
  private static final Duration DEADLINE = Duration.ofMinutes(5);
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration LONGEST = Duration.ofSeconds(30);

  /** No value is a default, so restoring a default fails. */
  private static final Settings OWN = new Settings(7, 3, 50, 60);

  private static final Settings HELD = new Settings(0, 0, 50, 60);

  private record Settings(int incoming, int threads, int sleepOfA, int sleepOfB) {}

  private final WireServers servers = new WireServers();
  private final Node node = new Node();
  private final Node peer = new Node();
  private final AerospikeEndpoint nodeAddress;
  private final AerospikeEndpoint peerAddress;
  private final AgentScripts scripts;

  MigrationAgentTest(@TempDir Path folder) throws IOException {
    nodeAddress = servers.startOther("demo-0-0", node::respond);
    peerAddress = servers.startOther("demo-0-1", peer::respond);
    scripts = new AgentScripts(folder, List.of(nodeAddress, peerAddress));
  }

  @BeforeEach
  void startAgent() throws IOException {
    scripts.annotate(String.valueOf(DEADLINE.toSeconds()));
    scripts.startAgent(nodeAddress);
    assertThat(node.settled()).isEqualTo(OWN);
  }

  @AfterEach
  void stop() {
    scripts.close();
    servers.close();
  }

  @Test
  void containsNothingThatTheKubeletExpands() {
    assertThat(MigrationAgent.SCRIPT).doesNotContain("$$").doesNotContainPattern("\\$\\(\\w+\\)");
  }

  @Test
  void hookEndsOnlyAfterTheOtherNodesHold() throws Exception {
    scripts.leave(peerAddress);

    assertThat(node.settings()).isEqualTo(HELD);
    assertThat(peer.writes).hasValue(0);
  }

  @ParameterizedTest
  @CsvSource({"'', 300, true", "0, 300, false", "'', '', false", "5m, '', false"})
  void annotationOverridesTheConfigMap(String annotation, String configMap, boolean holds)
      throws Exception {
    scripts.annotate(annotation);
    scripts.setInConfigMap(configMap);

    scripts.leave(peerAddress);

    assertThat(node.settled()).isEqualTo(holds ? HELD : OWN);
  }

  @Test
  void podThatLeavesDuringAMigrationGetsNoHold() throws Exception {
    peer.cluster(3, "A", 900);

    scripts.leave(peerAddress);

    assertThat(node.writes).hasValue(0);
  }

  @Test
  void peerWithoutAnAgentGetsNoLastingHold() throws Exception {
    scripts.leave(nodeAddress);

    assertThat(peer.writes).hasPositiveValue();
    assertThat(peer.settings()).isEqualTo(OWN);
  }

  @ParameterizedTest
  @CsvSource({"the pod is back, 3", "another node has failed, 1", "both at once, 2"})
  void holdEndsWhenTheClusterChangesAgain(String cause, int size) {
    holdWhileAPodIsAway();

    assertThat(node.cluster(size, "C", 900).settled()).as(cause).isEqualTo(OWN);
  }

  @ParameterizedTest
  @CsvSource({"3, B", "2, A"})
  void holdLastsWhetherTheKeyOrTheSizeChangesFirst(int size, String key) {
    assertThat(node.request(MigrationRequest.HOLD).settled()).isEqualTo(HELD);
    assertThat(node.cluster(size, key, 0).settled()).isEqualTo(HELD);
    assertThat(node.cluster(2, "B", 900).settled()).isEqualTo(HELD);
  }

  @Test
  void agentThatReplacesAKilledOneRestoresTheSettings() throws IOException {
    holdWhileAPodIsAway();

    scripts.close();
    scripts.startAgent(nodeAddress);

    assertThat(node.settled()).isEqualTo(OWN);
  }

  @Test
  void holdEndsAtItsDeadline() {
    holdWhileAPodIsAway();

    assertEndsAfter(DEADLINE);
  }

  @Test
  void newDeadlineAppliesToARunningHold() throws IOException {
    holdWhileAPodIsAway();
    scripts.annotate("3600");

    assertEndsAfter(Duration.ofHours(1));
  }

  @Test
  void holdWithoutADeadlineEndsSoon() throws IOException {
    holdWhileAPodIsAway();
    scripts.annotate("0");

    assertEndsAfter(MigrationAgent.UNCONFIRMED_HOLD);
  }

  @Test
  void holdEndsIfNoPodLeaves() {
    node.request(MigrationRequest.HOLD);

    assertEndsAfter(MigrationAgent.DEPARTURE_TIMEOUT);
  }

  @Test
  void hookRenewsAHoldThatIsAboutToEnd() throws Exception {
    assertThat(node.request(MigrationRequest.HOLD).settled()).isEqualTo(HELD);
    assertThat(node.later(MigrationAgent.DEPARTURE_TIMEOUT.minus(SECOND)).settled())
        .isEqualTo(HELD);

    scripts.leave(peerAddress);

    assertEndsAfter(MigrationAgent.DEPARTURE_TIMEOUT);
  }

  @Test
  void holdEndsOnRequestButNotForADelayedSpeed() {
    holdWhileAPodIsAway();

    assertThat(node.request(MigrationRequest.FASTER).settled()).isEqualTo(HELD);
    assertThat(node.request(MigrationRequest.RESTORE).settled()).isEqualTo(OWN);
  }

  @Test
  void holdThatComesAfterTheCopyingHasBegunIsRefused() {
    assertThat(node.cluster(2, "B", 900).request(MigrationRequest.HOLD).settled()).isEqualTo(OWN);
  }

  @Test
  void holdStillEndsAfterTheAgentHasReconnected() {
    holdWhileAPodIsAway();
    node.failNextRequest.set(true);

    assertEndsAfter(DEADLINE);
  }

  @Test
  void limitThatAUserSetsEndsTheHoldAndStays() {
    holdWhileAPodIsAway();

    assertThat(node.set(INCOMING, 9).settled()).isEqualTo(new Settings(9, 3, 50, 60));
  }

  @Test
  void threadsThatAUserSetsDuringAHoldStay() {
    holdWhileAPodIsAway();

    assertThat(node.set(THREADS, 5).later(DEADLINE).settled())
        .isEqualTo(new Settings(7, 5, 50, 60));
  }

  @ParameterizedTest
  @CsvSource({"B, 0", "C, 900"})
  void speedEndsWithItsMigration(String key, int remaining) {
    speedUp();

    assertThat(node.cluster(3, key, remaining).settled()).isEqualTo(OWN);
  }

  @Test
  void speedEndsWhenItsTimeIsUp() {
    speedUp();

    assertEndsAfter(MigrationAgent.MAX_SPEED_TIME);
  }

  @Test
  void speedEndsOnRequestAlsoAfterASecondSpeed() {
    speedUp();

    assertThat(node.request(MigrationRequest.FASTER).settled().incoming())
        .isEqualTo(MigrationRequest.FASTER.value());
    assertThat(node.request(MigrationRequest.RESTORE).settled()).isEqualTo(OWN);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 10})
  void growingWriteQueueSlowsDownTheSendersToo(int blocks) {
    peer.request(MigrationRequest.FASTEST);
    speedUp();

    node.writeQueue.set(blocks);

    assertThat(node.settled()).isEqualTo(OWN);
    await()
        .atMost(LONGEST)
        .until(() -> peer.settings().incoming() == MigrationRequest.RESTORE.value());
  }

  private void holdWhileAPodIsAway() {
    assertThat(node.request(MigrationRequest.HOLD).settled()).isEqualTo(HELD);
    assertThat(node.later(Duration.ofSeconds(20)).cluster(2, "B", 900).settled()).isEqualTo(HELD);
  }

  private void speedUp() {
    Settings fast = node.cluster(3, "B", 900).request(MigrationRequest.FASTEST).settled();
    assertThat(fast.threads()).isGreaterThan(OWN.threads());
    assertThat(List.of(fast.sleepOfA(), fast.sleepOfB())).containsOnly(0);
  }

  private void assertEndsAfter(Duration time) {
    Settings temporary = node.settled();
    assertThat(node.later(time.minus(SECOND)).settled()).isEqualTo(temporary).isNotEqualTo(OWN);
    assertThat(node.later(SECOND).settled()).isEqualTo(OWN);
  }

  /** The part of a server that the script uses. */
  private static final class Node {
    private static final String SERVICE = "service";
    private static final String SLEEP_OF_A = "namespace;namespace=a;migrate-sleep";
    private static final String SLEEP_OF_B = "namespace;namespace=b;migrate-sleep";

    /** Enough for the agent to end its current step and take two more. */
    private static final int READS_TO_SETTLE = 10;

    private final AtomicInteger reads = new AtomicInteger();
    private final AtomicInteger writes = new AtomicInteger();
    private final AtomicInteger writeQueue = new AtomicInteger();
    private final AtomicBoolean failNextRequest = new AtomicBoolean();
    private final Map<String, Integer> config =
        new TreeMap<>(
            Map.of(
                SERVICE + ";" + INCOMING,
                OWN.incoming(),
                SERVICE + ";" + THREADS,
                OWN.threads(),
                SLEEP_OF_A,
                OWN.sleepOfA(),
                SLEEP_OF_B,
                OWN.sleepOfB()));
    private int size = 3;
    private String key = "A";
    private int remaining;
    private Duration uptime = Duration.ofHours(1);

    synchronized Node cluster(int size, String key, int remaining) {
      this.size = size;
      this.key = key;
      this.remaining = remaining;
      return this;
    }

    synchronized Node later(Duration time) {
      uptime = uptime.plus(time);
      return this;
    }

    synchronized Node set(String parameter, int value) {
      config.put(SERVICE + ";" + parameter, value);
      return this;
    }

    Node request(MigrationRequest request) {
      return set(INCOMING, request.value());
    }

    synchronized Settings settings() {
      return new Settings(
          config.getOrDefault(SERVICE + ";" + INCOMING, -1),
          config.getOrDefault(SERVICE + ";" + THREADS, -1),
          config.getOrDefault(SLEEP_OF_A, -1),
          config.getOrDefault(SLEEP_OF_B, -1));
    }

    /** Returns the settings once the agent has acted on the present state. */
    Settings settled() {
      int enough = reads.get() + READS_TO_SETTLE;
      await()
          .pollInterval(Duration.ofMillis(10))
          .atMost(LONGEST)
          .until(() -> reads.get() >= enough);
      return settings();
    }

    synchronized String respond(String command) {
      if (failNextRequest.getAndSet(false)) {
        return "ERROR::timeout";
      }
      String argument = command.substring(command.indexOf('=') + 1);
      return switch (command.split(":", 2)[0]) {
        case "get-config" -> getConfig(argument);
        case "set-config" -> setConfig(argument);
        case "statistics" ->
            "cluster_size=%d;cluster_key=%s;uptime=%d;migrate_partitions_remaining=%d"
                .formatted(size, key, uptime.toSeconds(), remaining);
        case "cluster-stable" -> remaining == 0 ? key : "ERROR:7:unstable cluster";
        case "namespaces" -> "a;b";
        case "namespace/a" -> "objects=5";
        case "namespace/b" -> "objects=5;storage-engine.file[0].write_q=" + writeQueue.get();
        default -> "ERROR:4:unrecognized command";
      };
    }

    private String getConfig(String context) {
      if (context.equals(SERVICE)) {
        reads.incrementAndGet();
      }
      return config.entrySet().stream()
          .filter(entry -> entry.getKey().startsWith(context + ";"))
          .map(entry -> entry.getKey().substring(context.length() + 1) + "=" + entry.getValue())
          .collect(Collectors.joining(";"));
    }

    private String setConfig(String assignment) {
      int sign = assignment.lastIndexOf('=');
      config.put(assignment.substring(0, sign), Integer.parseInt(assignment.substring(sign + 1)));
      writes.incrementAndGet();
      return "ok";
    }
  }
}
