package io.acko.application.pod.witness;

import io.acko.application.pod.PodPorts;
import io.acko.application.port.pod.PodNetwork;
import io.acko.domain.pod.InfoReply;
import java.time.Duration;
import java.util.Optional;

/**
 * The connection to the pod's own server. It stays open, also to a slow server, because that may
 * have no room for a new one. After the server has closed it, the next question opens another.
 */
final class OwnServer {
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  private final PodPorts ports;
  private Optional<PodNetwork.Connection> connection = Optional.empty();

  OwnServer(PodPorts ports) {
    this.ports = ports;
  }

  InfoReply ask(String command) {
    if (connection.isEmpty()) {
      connection = Optional.of(ports.network().connect(ports.pod().ownServer(), TIMEOUT));
    }
    InfoReply reply = connection.get().ask(command, TIMEOUT);
    if (reply instanceof InfoReply.Closed) {
      close();
    }
    return reply;
  }

  void close() {
    connection.ifPresent(PodNetwork.Connection::close);
    connection = Optional.empty();
  }
}
