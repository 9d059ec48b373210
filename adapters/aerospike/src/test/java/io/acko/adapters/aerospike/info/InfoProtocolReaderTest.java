package io.acko.adapters.aerospike.info;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.aerospike.InfoResponder;
import io.acko.adapters.testkit.aerospike.ServerBehaviour;
import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InfoProtocolReaderTest {

  private static final Duration WITHIN = Duration.ofMillis(700);
  private static final Duration LONG = Duration.ofMinutes(1);

  private final AerospikeInfoReader probe = new InfoProtocolReader();
  private final WireServers servers = new WireServers();

  @BeforeEach
  void start() throws IOException {
    for (String id : List.of("A1", "A2", "A3")) {
      servers.start(id);
    }
  }

  @AfterEach
  void stop() {
    servers.close();
  }

  private Map<String, Reading<AerospikeNodeInfo>> ask() {
    return probe.read(servers.addresses(), LONG);
  }

  private static String why(Reading<AerospikeNodeInfo> reading) {
    return switch (reading) {
      case Reading.Known<AerospikeNodeInfo>(var node) -> "known: " + node;
      case Reading.Unknown<AerospikeNodeInfo>(var why) -> why;
    };
  }

  @Test
  void readsNodeAndClusterState() {
    Map<String, Reading<AerospikeNodeInfo>> readings = ask();
    assertThat(readings).containsOnlyKeys("pod-A1", "pod-A2", "pod-A3");
    AerospikeNodeInfo one = readings.get("pod-A1").known().orElseThrow();
    assertThat(one.nodeId().is("A1")).isTrue();
    assertThat(one.clusterName().is("lab")).isTrue();
    assertThat(one.build().known().orElseThrow()).matches("8\\.\\d+\\.\\d+\\.\\d+");
    assertThat(one.endpoints().is(List.of(servers.addresses().getFirst().host() + ":3000")))
        .isTrue();
    assertThat(one.namespaces().known().orElseThrow()).containsOnlyKeys("test");
  }

  @Test
  void emptyNodeListReturnsNoReadings() {
    assertThat(probe.read(List.of(), WITHIN)).isEmpty();
  }

  @Test
  @Tag("full")
  void unresponsiveNodesShareOneDeadline() throws IOException {
    servers.behave("A1", new ServerBehaviour.Mute());
    servers.behave("A2", new ServerBehaviour.Mute());
    long start = System.nanoTime();
    Map<String, Reading<AerospikeNodeInfo>> readings = probe.read(servers.addresses(), WITHIN);
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(WITHIN.multipliedBy(2));
    assertThat(why(readings.get("pod-A1"))).isEqualTo("no response within 700 ms");
    assertThat(why(readings.get("pod-A2"))).isEqualTo("no response within 700 ms");
    assertThat(readings.get("pod-A3").known()).isPresent();
  }

  @Test
  @Tag("full")
  void slowSenderStopsAtDeadline() throws IOException {
    InetAddress host = InetAddress.getByName("127.8.255.1");
    try (ServerSocket dripping = new ServerSocket(0, 5, host)) {
      Thread.ofVirtual().start(() -> drip(dripping));
      long start = System.nanoTime();
      var readings =
          probe.read(
              List.of(
                  new AerospikeEndpoint("slow", host.getHostAddress(), dripping.getLocalPort())),
              WITHIN);
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(WITHIN.multipliedBy(2));
      assertThat(why(readings.get("slow"))).isEqualTo("no response within 700 ms");
    }
  }

  private static void drip(ServerSocket listener) {
    try (Socket socket = listener.accept()) {
      OutputStream out = socket.getOutputStream();
      out.write(new byte[] {2, 1, 0, 0, 0, 0, 1, 0});
      while (true) {
        out.write('x');
        Thread.sleep(50);
      }
    } catch (IOException | InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void stoppedNodeIsUnknown() throws IOException {
    servers.behave("A2", new ServerBehaviour.Refusing());
    assertThat(why(ask().get("pod-A2"))).startsWith("connection refused");
  }

  @Test
  void serverThatEndsDuringTheQueryCountsAsStopped() throws IOException {
    InetAddress host = InetAddress.getByName("127.0.0.1");
    try (ServerSocket ending = new ServerSocket(0, 5, host)) {
      var endpoint = new AerospikeEndpoint("killed", host.getHostAddress(), ending.getLocalPort());
      Thread.ofVirtual().start(() -> endAtFirstConnection(ending));

      assertThat(why(probe.read(List.of(endpoint), LONG).get("killed")))
          .isEqualTo(AerospikeEndpoint.CONNECTION_REFUSED);
    }
  }

  private static void endAtFirstConnection(ServerSocket listener) {
    try (Socket _ = listener.accept()) {
      listener.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void unresolvableHostIsUnknown() {
    var readings =
        probe.read(List.of(new AerospikeEndpoint("lost", "no.such.invalid", 3000)), WITHIN);
    assertThat(why(readings.get("lost")))
        .containsAnyOf("unknown host", "invalid response", "no response within");
  }

  @Test
  void errorResponseIsUnknown() throws IOException {
    servers.behave("A1", new ServerBehaviour.Failing("ERROR:9:timeout"));
    AerospikeNodeInfo node = ask().get("pod-A1").known().orElseThrow();
    assertThat(node.membership().size().unknownReason())
        .contains("statistics returned ERROR:9:timeout");
    assertThat(node.nodeId().unknownReason()).contains("node returned ERROR:9:timeout");
    assertThat(node.namespaces().unknownReason()).contains("namespaces returned ERROR:9:timeout");
  }

  @Test
  void rejectsGarbageBeforeAllocating() throws IOException {
    servers.behave("A1", new ServerBehaviour.Garbage());
    assertThat(why(ask().get("pod-A1"))).isEqualTo("the response is not an info protocol frame");
  }

  @ParameterizedTest
  @CsvSource({
    "cluster_size=3, cluster_size=many",
    "cluster_size=3, cluster_size=-1",
    "cluster_size=3, other=3",
    "node-id, node-id"
  })
  void malformedStatisticIsUnknown(String from, String to) throws IOException {
    InfoResponder honest = servers.answers("A1");
    AerospikeEndpoint address =
        servers.startOther("odd", command -> honest.answer(command).replace(from, to));
    AerospikeNodeInfo node = probe.read(List.of(address), LONG).get("odd").known().orElseThrow();
    assertThat(node.membership().size().is(3)).isEqualTo(from.equals(to));
    assertThat(node.membership().member().is(true)).isTrue();
  }

  /** Compares with one node in the same run, to be independent of the machine's speed. */
  @Test
  @Tag("F152")
  @Tag("full")
  void queriesNodesInParallel() throws IOException {
    for (String id : List.of("A4", "A5", "A6", "A7", "A8")) {
      servers.start(id);
    }
    for (AerospikeEndpoint address : servers.addresses()) {
      servers.behave(
          address.pod().substring("pod-".length()),
          new ServerBehaviour.Slow(Duration.ofMillis(300)));
    }
    List<AerospikeEndpoint> eight = servers.addresses();
    Duration timeout = Duration.ofSeconds(60);
    Map<String, Reading<AerospikeNodeInfo>> warm = probe.read(eight.subList(0, 1), timeout);
    assertThat(warm.get("pod-A1").known()).isPresent();

    long start = System.nanoTime();
    assertThat(probe.read(eight.subList(0, 1), timeout).get("pod-A1").known()).isPresent();
    long one = System.nanoTime() - start;
    assertThat(probe.read(eight, timeout).values())
        .hasSize(8)
        .allMatch(reading -> reading.known().isPresent());
    long all = System.nanoTime() - start - one;

    assertThat((double) all / one).as("time for eight, in times for one").isLessThan(3);
  }

  @Test
  @Tag("full")
  void closesAllConnections() throws IOException {
    servers.behave("A1", new ServerBehaviour.Mute());
    servers.behave("A2", new ServerBehaviour.Garbage());
    probe.read(servers.addresses(), WITHIN);
    servers.behave("A2", new ServerBehaviour.Failing("ERROR:9:timeout"));
    probe.read(servers.addresses(), WITHIN);
    assertThat(servers.openedConnections()).isEqualTo(6);
    assertThat(servers.connectionsGone()).as("all connections are closed").isTrue();
  }

  @Test
  void preservesInterrupt() throws IOException {
    servers.behave("A1", new ServerBehaviour.Mute());
    Thread.currentThread().interrupt();
    Map<String, Reading<AerospikeNodeInfo>> readings = ask();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(readings).hasSize(3);
    assertThat(why(readings.get("pod-A1"))).isEqualTo("interrupted");
  }
}
