package io.acko.adapters.simulation.aerospike.server;

import io.acko.domain.pod.PortState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The small faults of a busy cluster. They change no membership, and end by themselves. All times
 * are in milliseconds.
 */
public final class Disturbances {
  private final Mesh mesh;
  private final List<Slowness> slow = new ArrayList<>();
  private PortState failure = PortState.OPEN;
  private long failsUntil = Long.MIN_VALUE;

  private record Slowness(Server server, long until) {}

  Disturbances(Mesh mesh) {
    this.mesh = mesh;
  }

  /**
   * Stops a server's process for less than the heartbeat timeout. It handles the waiting requests
   * afterwards, so a write that needs it times out, and still takes effect.
   */
  public void stall(Server server, long until) {
    server.stall(until);
    delayResponses(server, until);
  }

  /** Lets the info requests of pods to a server wait. */
  public void delayResponses(Server server, long until) {
    slow.removeIf(one -> one.until() <= mesh.time().now());
    slow.add(new Slowness(server, until));
    mesh.notifyListeners(listener -> listener.disturbed(until));
  }

  /** Lets each connection that an agent opens to another pod end in this state. */
  public void failConnections(PortState state, long until) {
    failure = state;
    failsUntil = until;
    mesh.notifyListeners(listener -> listener.disturbed(until));
  }

  /**
   * Returns how an agent's attempt to connect to another pod fails after this delay, if it does.
   */
  public Optional<PortState> connectionFailureIn(Duration delay) {
    return Optional.of(failure).filter(_ -> mesh.time().now() + delay.toMillis() < failsUntil);
  }

  /** Returns how long a request that is sent now waits for the server. */
  public Duration delayOf(Server server) {
    long now = mesh.time().now();
    long until = now;
    for (Slowness one : slow) {
      until = one.server() == server ? Math.max(until, one.until()) : until;
    }
    return Duration.ofMillis(until - now);
  }
}
