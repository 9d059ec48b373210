package io.acko.adapters.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.acko.application.pod.state.AgentQuery;
import io.acko.application.port.pod.PodNetwork;
import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.observation.AgentState;
import io.acko.domain.pod.InfoReply;
import io.acko.domain.pod.PodIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateListenerTest {
  private static final Duration LONGEST = Duration.ofSeconds(20);
  private static final AgentState STATE =
      new AgentState("demo-0-0", AgentState.Server.STARTED, Optional.empty(), new TreeMap<>());

  private StateListener listener;

  @BeforeEach
  void listen() throws IOException {
    listener = StateListener.open(new InetSocketAddress(PodIdentity.LOOPBACK, 0), () -> STATE);
    Thread.ofPlatform()
        .daemon()
        .start(
            () -> {
              try {
                listener.serve();
              } catch (IOException failure) {
                throw new UncheckedIOException(failure);
              }
            });
  }

  @AfterEach
  void close() {
    listener.close();
  }

  @Test
  void respondsBehindACallerThatSendsNothing() {
    try (var _ = connect()) {
      assertThat(ask(AgentState.COMMAND)).isEqualTo(new InfoReply.Response(STATE.response()));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"set-config:context=service;migrate-threads=0", "s", "stats"})
  void acceptsNoOtherCommand(String command) {
    assertThat(ask(command)).isInstanceOf(InfoReply.Closed.class);
    assertThat(ask(AgentState.COMMAND).text()).contains(STATE.response());
  }

  @Test
  void podReadsOnlyTheAgentThatItMeans(@TempDir Path root) {
    PodIdentity identity =
        new PodIdentity("demo-0-1", 3000, Optional.empty(), Optional.of(listener.port()));
    RealPod pod =
        new RealPod(root, identity)
            .host("demo-0-0.demo", PodIdentity.LOOPBACK)
            .host("demo-0-2.demo", PodIdentity.LOOPBACK);

    assertThat(AgentQuery.ask(pod.ports(), "demo-0-0.demo")).contains(STATE);
    assertThat(AgentQuery.ask(pod.ports(), "demo-0-2.demo")).isEmpty();
  }

  @Test
  void takenPortIsAnError() {
    InetSocketAddress taken = new InetSocketAddress(PodIdentity.LOOPBACK, listener.port());

    assertThatThrownBy(() -> StateListener.open(taken, () -> STATE))
        .isInstanceOf(IOException.class);
  }

  private InfoReply ask(String command) {
    try (PodNetwork.Connection connection = connect()) {
      return connection.ask(command, LONGEST);
    }
  }

  private PodNetwork.Connection connect() {
    return new SocketNetwork()
        .connect(new HostAndPort(PodIdentity.LOOPBACK, listener.port()), LONGEST);
  }
}
