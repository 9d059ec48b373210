package io.acko.adapters.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.contracts.PodNetworkContract;
import io.acko.application.port.pod.PodNetwork;
import io.acko.application.port.pod.PodNetwork.Connection;
import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.manifest.ScriptedNode;
import io.acko.domain.pod.InfoReply;
import io.acko.domain.pod.PodIdentity;
import io.acko.domain.pod.PortState;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
@Timeout(60)
class SocketNetworkTest extends PodNetworkContract {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final Duration SHORT = Duration.ofMillis(50);

  private final PodNetwork network = new SocketNetwork();
  private ScriptedNode node;
  private int port;

  @BeforeEach
  @Override
  protected void startServerAgain() throws IOException {
    node = new ScriptedNode(1, port);
    node.set("cluster-stable=ERROR::cluster-not-specified-size");
    port = node.port();
  }

  @AfterEach
  @Override
  protected void killServer() throws IOException {
    node.close();
  }

  @Override
  protected PodNetwork network() {
    return network;
  }

  @Override
  protected HostAndPort server() {
    return new HostAndPort(PodIdentity.LOOPBACK, port);
  }

  /** The JDK rejects this name without a question to DNS. */
  @Override
  protected String unknownHost() {
    return "[no address]";
  }

  @Override
  protected void pauseServer() {
    node.pause();
  }

  @Override
  protected void resumeServer() {
    node.resume();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3, 8, 11})
  void skipsALateResponseToTheSameCommandAlsoIfAPartOfItWasInTime(int inTime) throws IOException {
    byte[] late = ScriptedNode.message("node", "old");
    try (ServerSocket listener = listen();
        Connection connection = network.connect(addressOf(listener), LONG);
        Socket server = listener.accept()) {
      OutputStream out = server.getOutputStream();
      out.write(late, 0, inTime);
      assertThat(connection.ask("node", SHORT)).isEqualTo(new InfoReply.Silence());

      out.write(late, inTime, late.length - inTime);
      out.write(ScriptedNode.message("node", "new"));

      assertThat(connection.ask("node", LONG)).isEqualTo(new InfoReply.Response("new"));
      assertThat(server.getInputStream().readNBytes(13))
          .isEqualTo("\2\1\0\0\0\0\0\5node\n".getBytes(UTF_8));
    }
  }

  @Test
  void acceptsAResponseUpToTheLimit() {
    String value = "x".repeat(InfoConnection.MAX_RESPONSE_BYTES - "sets\t\n".length());
    node.set("sets=" + value + ";bins=x" + value);

    try (Connection connection = network.connect(server(), LONG)) {
      assertThat(connection.ask("sets", LONG).text().map(String::length)).contains(value.length());
      assertThat(connection.ask("bins", LONG)).isEqualTo(new InfoReply.Closed());
      assertThat(connection.ask("node", LONG)).isEqualTo(new InfoReply.Closed());
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {0x0201_FFFF_FFFF_FFFFL, 0x0203_0000_0000_0001L, 0, -1})
  void headerOfAnotherProtocolEndsTheConnection(long header) throws IOException {
    assertThat(replyAfter(ByteBuffer.allocate(Long.BYTES).putLong(header).array()))
        .isEqualTo(new InfoReply.Closed());
  }

  @Test
  void responseToAnotherCommandIsNone() throws IOException {
    assertThat(replyAfter(ScriptedNode.message("nodes", "A1"))).isEqualTo(new InfoReply.Silence());
  }

  private InfoReply replyAfter(byte[] received) throws IOException {
    try (ServerSocket listener = listen();
        Connection connection = network.connect(addressOf(listener), LONG);
        Socket server = listener.accept()) {
      server.getOutputStream().write(received);
      return connection.ask("node", LONG);
    }
  }

  /** Linux drops an attempt to connect while the queue of the listener is full. */
  @Test
  void portThatNeitherAcceptsNorRefusesIsSilent() throws IOException {
    List<Connection> attempts = new ArrayList<>();
    try (ServerSocket listener = listen()) {
      for (int i = 0; i < 4; i++) {
        attempts.add(network.connect(addressOf(listener), SHORT.multipliedBy(4)));
      }

      assertThat(attempts.getLast().state()).isEqualTo(PortState.SILENT);
    } finally {
      attempts.forEach(Connection::close);
    }
  }

  @Test
  void parallelCallsOverlap() {
    CompletableFuture<Boolean> second = new CompletableFuture<>();
    List<Supplier<Boolean>> calls = List.of(second::join, () -> second.complete(true));

    assertThat(network.inParallel(calls)).containsExactly(true, true);
  }

  /** The policy of the cache belongs to the JVM, so this needs a new one. A file is its DNS. */
  @Test
  @Tag("full")
  void cachesNoAnswerOfDns(@TempDir Path directory) throws IOException {
    Process agent =
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-Djdk.net.hosts.file=" + directory.resolve("hosts"),
                "-cp",
                System.getProperty("java.class.path"),
                ChangingName.class.getName(),
                String.valueOf(port))
            .start();

    assertThat(agent.inputReader().lines()).containsExactly("UNRESOLVED", "OPEN", "UNRESOLVED");
  }

  /** Connects to a pod before it exists, while it does, and afterwards. */
  static final class ChangingName {
    private ChangingName() {}

    static void main(String[] port) throws IOException {
      PodNetwork network = new SocketNetwork();
      HostAndPort peer = new HostAndPort("demo-0-0.demo", Integer.parseInt(port[0]));
      for (String hosts : List.of("", "127.0.0.1 demo-0-0.demo\n", "")) {
        Files.writeString(Path.of(System.getProperty("jdk.net.hosts.file")), hosts);
        try (Connection connection = network.connect(peer, LONG)) {
          System.out.println(connection.state());
        }
      }
    }
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 1, InetAddress.ofLiteral(PodIdentity.LOOPBACK));
  }

  private static HostAndPort addressOf(ServerSocket listener) {
    return new HostAndPort(PodIdentity.LOOPBACK, listener.getLocalPort());
  }
}
