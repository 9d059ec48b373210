package io.acko.application.pod.migration;

import io.acko.application.pod.PodPorts;
import io.acko.application.port.pod.PodClock;
import io.acko.application.port.pod.PodNetwork;
import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.pod.PortState;
import io.acko.domain.pod.migration.HoldRequest;
import io.acko.domain.pod.migration.MigrationSetting;
import io.acko.domain.pod.migration.ServiceSettings;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** The conversation in which a stopping pod requests a hold from one other Aerospike node. */
final class PeerHold {
  /** The hook polls all nodes together, so one silent node must not use up the hook's time. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** The time for each of the two commands that take a request back, after the hook's deadline. */
  private static final Duration LAST_TIMEOUT = Duration.ofSeconds(1);

  private static final Duration SHORTEST_TIMEOUT = Duration.ofMillis(100);

  private final PodPorts ports;
  private final String host;
  private final long fullSize;
  private final Duration deadline;

  /** The ports that are left to try. The admin port still accepts at {@code proto-fd-max}. */
  private final Deque<Integer> untriedPorts = new ArrayDeque<>();

  private Optional<Pending> pending = Optional.empty();

  private record Pending(ServerSettings peer, HoldRequest request) {}

  /**
   * Prepares a request, and sends nothing yet.
   *
   * @param deadline the end of the hook's time, on the clock {@link PodClock#elapsed}
   */
  PeerHold(PodPorts ports, String host, long fullSize, Duration deadline) {
    this.ports = ports;
    this.host = host;
    this.fullSize = fullSize;
    this.deadline = deadline;
    untriedPorts.add(ports.pod().servicePort());
    ports.pod().adminPort().ifPresent(untriedPorts::add);
  }

  /** Does what is due, and returns whether the conversation has ended. */
  boolean advance() {
    if (pending.isPresent()) {
      poll(pending.get().peer(), pending.get().request());
    } else if (!untriedPorts.isEmpty()) {
      begin(untriedPorts.remove());
    }
    return pending.isEmpty() && untriedPorts.isEmpty();
  }

  private void begin(int port) {
    PodNetwork.Connection connection =
        ports.network().connect(new HostAndPort(host, port), timeout());
    ServerSettings peer = new ServerSettings(connection, this::timeout);
    Optional<ServiceSettings> settings = peer.service();
    // A machine that does not react on one port would cost the same time again on the other port.
    if (settings.isPresent() || connection.state() == PortState.SILENT) {
      untriedPorts.clear();
    }
    settings.ifPresentOrElse(
        found -> carryOut(HoldRequest.first(fullSize, found), peer), connection::close);
  }

  private void poll(ServerSettings peer, HoldRequest request) {
    if (request.isDue(ports.clock().elapsed())) {
      carryOut(request.next(peer.service(), ports.clock().elapsed()), peer);
    }
  }

  private void carryOut(HoldRequest.Decision decision, ServerSettings peer) {
    switch (decision) {
      case HoldRequest.Send(HoldRequest request) -> {
        // A server can apply a command without confirming it in time.
        pending = Optional.of(new Pending(peer, request));
        peer.set(MigrationSetting.LIMIT, request.value());
      }
      case HoldRequest.Await(HoldRequest request) ->
          pending = Optional.of(new Pending(peer, request));
      case HoldRequest.End() -> {
        pending = Optional.empty();
        peer.connection().close();
      }
    }
  }

  /** Ends the conversation, and takes back a request that is still set. Always returns true. */
  boolean giveUp() {
    pending.ifPresent(
        open -> {
          ServerSettings peer = new ServerSettings(open.peer().connection(), () -> LAST_TIMEOUT);
          if (open.request().mustBeTakenBack(peer.service())) {
            peer.set(MigrationSetting.LIMIT, open.request().formerLimit());
          }
          carryOut(new HoldRequest.End(), peer);
        });
    return true;
  }

  private Duration timeout() {
    long left = deadline.minus(ports.clock().elapsed()).toMillis();
    return Duration.ofMillis(Math.clamp(left, SHORTEST_TIMEOUT.toMillis(), TIMEOUT.toMillis()));
  }
}
