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
  static final Duration USUAL_TIMEOUT = Duration.ofSeconds(4);

  /** Returns the key of the server's cluster, also while it migrates. */
  static final String CLUSTER_KEY = "cluster-stable:ignore-migrations=true";

  /** Returns that key only if the server has nothing to migrate. */
  static final String STABLE_KEY = "cluster-stable:ignore-migrations=false";

  private final PodPorts ports;
  private final Duration timeout;
  private Optional<PodNetwork.Connection> connection = Optional.empty();
  private boolean wasSilent;

  OwnServer(PodPorts ports, Duration timeout) {
    this.timeout = timeout;
    this.ports = ports;
  }

  InfoReply ask(String command) {
    if (connection.isEmpty()) {
      connection = Optional.of(ports.network().connect(ports.pod().ownServer(), timeout));
    }
    InfoReply reply = connection.get().ask(command, timeout);
    if (reply instanceof InfoReply.Closed) {
      close();
    }
    wasSilent |= reply instanceof InfoReply.Silence;
    return reply;
  }

  /** Returns whether a question has timed out since the last call. */
  boolean takeSilence() {
    boolean result = wasSilent;
    wasSilent = false;
    return result;
  }

  void close() {
    connection.ifPresent(PodNetwork.Connection::close);
    connection = Optional.empty();
  }
}
