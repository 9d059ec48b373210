package io.acko.adapters.simulation.aerospike;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.manifest.MigrationAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** One run of the task {@code leave} of {@link MigrationAgent}, in a pod that was told to hold. */
final class PreStopHook {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final int RENEW = MigrationRequest.FASTEST.value();

  private final SimulationEngine engine;
  private final Mesh mesh;
  private final Server leaving;
  private final Instant deadline;
  private final List<Peer> unconfirmed = new ArrayList<>();

  private record Peer(Server server, int formerLimit) {}

  PreStopHook(SimulationEngine engine, Mesh mesh, Server leaving) {
    this.engine = engine;
    this.mesh = mesh;
    this.leaving = leaving;
    this.deadline = engine.now().plus(MigrationAgent.HOOK_TIMEOUT);
  }

  /** Asks the other nodes to hold migrations, and continues once they do or the time is up. */
  void run(Runnable then) {
    if (leaving.isStableMemberOf(leaving.clusterView().size()) && mesh.resolvesNames()) {
      mesh.running().stream()
          .filter(
              other ->
                  other != leaving
                      && other.isOpen()
                      && !other.isCutOff()
                      && other.isPeerOf(leaving))
          .forEach(other -> unconfirmed.add(new Peer(other, other.migrateMaxIncoming())));
    }
    // An earlier hold may be about to end. The agent renews it when it corrects another request.
    unconfirmed.stream()
        .map(Peer::server)
        .filter(Server::holdsMigrations)
        .forEach(peer -> SimulatedMigrationAgent.send(mesh, peer, RENEW));
    poll(then);
  }

  private void poll(Runnable then) {
    mesh.advance(engine.now().toEpochMilli());
    unconfirmed.removeIf(peer -> !peer.server().isRunning() || peer.server().holdsMigrations());
    if (unconfirmed.isEmpty() || !leaving.isRunning()) {
      then.run();
    } else if (engine.now().isBefore(deadline)) {
      unconfirmed.stream()
          .map(Peer::server)
          .filter(peer -> peer.migrateThreads() > 0 || peer.migrateMaxIncoming() != RENEW)
          .forEach(peer -> SimulatedMigrationAgent.send(mesh, peer, MigrationRequest.HOLD.value()));
      engine.after(POLL_INTERVAL, () -> poll(then));
    } else {
      unconfirmed.forEach(
          peer -> SimulatedMigrationAgent.send(mesh, peer.server(), peer.formerLimit()));
      then.run();
    }
  }
}
