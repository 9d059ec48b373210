package io.acko.adapters.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.pod.PodNetwork;
import io.acko.application.port.pod.PodNetwork.Connection;
import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.pod.InfoReply;
import io.acko.domain.pod.PortState;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The contract of every {@link PodNetwork} implementation. */
public abstract class PodNetworkContract {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final Duration SHORT = Duration.ofMillis(50);
  private static final InfoReply NAMESPACES = new InfoReply.Response("test");

  /** Returns the adapter under test. */
  protected abstract PodNetwork network();

  /** Returns the address of another pod's server. Its only Aerospike namespace is "test". */
  protected abstract HostAndPort server();

  /** Returns a name that does not resolve. */
  protected abstract String unknownHost();

  /** Ends the server's process. Its pod stays. */
  protected abstract void killServer() throws Exception;

  /** Starts a new server at the same address. */
  protected abstract void startServerAgain() throws Exception;

  /** Lets the responses of the server wait until {@link #resumeServer}. */
  protected abstract void pauseServer();

  protected abstract void resumeServer();

  @Test
  void oneConnectionServesSeveralCommands() {
    try (Connection connection = network().connect(server(), LONG)) {
      assertThat(connection.state()).isEqualTo(PortState.OPEN);
      assertThat(connection.ask("namespaces", LONG)).isEqualTo(NAMESPACES);
      assertThat(connection.ask("statistics", LONG).text().orElseThrow())
          .contains("cluster_size=")
          .doesNotContain("\t", "\n");
    }
  }

  @Test
  void errorIsAResponse() {
    try (Connection connection = network().connect(server(), LONG)) {
      InfoReply reply = connection.ask("cluster-stable:size=7", LONG);

      assertThat(reply.text().orElseThrow()).startsWith("ERROR");
    }
  }

  @Test
  void unknownNameIsUnresolved() {
    assertFails(new HostAndPort(unknownHost(), server().port()), PortState.UNRESOLVED);
  }

  @Test
  void emptyNameIsUnresolved() {
    assertFails(new HostAndPort("", server().port()), PortState.UNRESOLVED);
  }

  @Test
  void podWithoutAServerRefuses() throws Exception {
    killServer();

    assertFails(server(), PortState.REFUSED);
  }

  @Test
  void closedConnectionAsksNothing() {
    Connection connection = network().connect(server(), LONG);

    connection.close();
    connection.close();

    assertThat(connection.ask("namespaces", LONG)).isEqualTo(new InfoReply.Closed());
    assertThat(connection.state()).isEqualTo(PortState.OPEN);
  }

  @Test
  void connectionNeverReachesTheNextServer() throws Exception {
    try (Connection old = network().connect(server(), LONG)) {
      assertThat(old.ask("namespaces", LONG)).isEqualTo(NAMESPACES);
      killServer();
      startServerAgain();

      assertThat(old.ask("namespaces", LONG)).isEqualTo(new InfoReply.Closed());
      assertThat(ask("namespaces")).isEqualTo(NAMESPACES);
    }
  }

  @Test
  void lateResponseIsSkipped() {
    try (Connection connection = network().connect(server(), LONG)) {
      pauseServer();
      assertThat(connection.ask("statistics", SHORT)).isEqualTo(new InfoReply.Silence());
      assertThat(connection.ask("node", SHORT)).isEqualTo(new InfoReply.Silence());
      resumeServer();

      assertThat(connection.ask("namespaces", LONG)).isEqualTo(NAMESPACES);
    }
  }

  @Test
  void parallelCallsKeepTheirOrder() {
    List<Supplier<InfoReply>> calls =
        List.of(
            () -> ask("namespaces"),
            InfoReply.Closed::new,
            () -> ask("namespaces"),
            InfoReply.Silence::new);

    assertThat(network().inParallel(calls))
        .containsExactly(NAMESPACES, new InfoReply.Closed(), NAMESPACES, new InfoReply.Silence());
    assertThat(network().inParallel(List.<Supplier<InfoReply>>of())).isEmpty();
  }

  private InfoReply ask(String command) {
    try (Connection connection = network().connect(server(), LONG)) {
      return connection.ask(command, LONG);
    }
  }

  private void assertFails(HostAndPort address, PortState expected) {
    try (Connection connection = network().connect(address, LONG)) {
      assertThat(connection.state()).isEqualTo(expected);
      assertThat(connection.ask("namespaces", LONG)).isEqualTo(new InfoReply.Closed());
    }
  }
}
