package io.acko.adapters.simulation.aerospike;

import static io.acko.adapters.simulation.aerospike.AgentServer.LIMIT;
import static io.acko.adapters.simulation.aerospike.AgentServer.THREADS;

import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.manifest.MigrationAgent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Simulates one run of a pod's preStop hook, which is the task {@code leave} of {@link
 * MigrationAgent}. The hook requests a hold (a pause of migrations) from the other Aerospike nodes.
 *
 * <p>To send the request, the hook sets a node's {@code migrate-max-num-incoming} ({@code LIMIT})
 * to a reserved value. That node's agent confirms by setting both this limit and {@code
 * migrate-threads} to 0. The agent refuses by restoring the previous limit.
 */
public final class PreStopHook {
  /** The time between two calls of {@link #poll}. */
  static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final AgentServer leaving;
  private final int request;
  private final List<Peer> unconfirmed = new ArrayList<>();
  private Duration elapsed = Duration.ZERO;

  /**
   * Creates the hook of a pod that is being deleted.
   *
   * @param maxHold how long a hold may last: zero forbids holds, and empty means no deadline
   */
  public PreStopHook(AgentServer leaving, List<AgentServer> peers, Optional<Duration> maxHold) {
    this.leaving = leaving;
    this.request = MigrationRequest.holdUntil(leaving.statistics().size()).value();
    if (maxHold.filter(Duration::isZero).isEmpty() && leaving.isStable()) {
      peers.forEach(peer -> unconfirmed.add(new Peer(peer)));
    }
  }

  /**
   * Requests a hold from the other nodes. Returns true once they hold migrations, or on timeout.
   */
  public boolean poll() {
    if (!leaving.isRunning()) {
      return true;
    }
    unconfirmed.removeIf(Peer::isDone);
    if (elapsed.compareTo(MigrationAgent.HOOK_TIMEOUT) >= 0) {
      unconfirmed.forEach(Peer::takeRequestBack);
      return true;
    }
    unconfirmed.forEach(Peer::ask);
    elapsed = elapsed.plus(POLL_INTERVAL);
    return unconfirmed.isEmpty();
  }

  /** Requests the hold from one other node, like the script's task {@code hold}. */
  private final class Peer {
    private final AgentServer server;
    private boolean asked;
    private Duration askAt = Duration.ZERO;
    private int formerLimit;

    Peer(AgentServer server) {
      this.server = server;
    }

    boolean isDone() {
      return !server.isRunning() || (asked && server.get(LIMIT) == 0 && server.get(THREADS) == 0);
    }

    /** Sends the request when it is due. If the node has refused it, schedules a retry. */
    void ask() {
      if (asked && server.get(LIMIT) != request) {
        asked = false;
        askAt = elapsed.plus(MigrationAgent.HOOK_RETRY);
      } else if (!asked && elapsed.compareTo(askAt) >= 0) {
        asked = true;
        formerLimit = server.get(LIMIT);
        server.set(LIMIT, request);
      }
    }

    void takeRequestBack() {
      if (server.get(LIMIT) == request) {
        server.set(LIMIT, formerLimit);
      }
    }
  }
}
