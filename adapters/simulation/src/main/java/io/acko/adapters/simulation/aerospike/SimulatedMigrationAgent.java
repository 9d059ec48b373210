package io.acko.adapters.simulation.aerospike;

import io.acko.adapters.simulation.aerospike.conf.KeyValues;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.manifest.MigrationAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Follows the rules of the task {@code agent} of {@link MigrationAgent}, but polls only while its
 * server has a request. The model has no write queue, so that never ends a higher speed.
 */
final class SimulatedMigrationAgent {
  private static final long POLL_MILLIS = 1_000;
  private static final int HOLD = MigrationRequest.HOLD.value();
  private static final int RESTORE = MigrationRequest.RESTORE.value();
  private static final int NONE = -1;

  private final Mesh mesh;
  private final Server server;
  private final Function<Instant, Duration> maxHold;
  private final List<Change> changes = new ArrayList<>();
  private int ownLimit;
  private int active = NONE;
  private boolean scheduled;
  private long sinceMillis;
  private String expectedKey = "";
  private int fullSize;
  private boolean away;

  private record Change(KeyValues context, String name, long own, long temporary) {}

  SimulatedMigrationAgent(Mesh mesh, Server server, Function<Instant, Duration> maxHold) {
    this.mesh = mesh;
    this.server = server;
    this.maxHold = maxHold;
    this.ownLimit = server.migrateMaxIncoming();
  }

  /** Sets the parameter that carries the requests. */
  static void send(Mesh mesh, Server to, int value) {
    to.settings().service().set(MigrationRequest.INCOMING, value);
    mesh.settingChanged(to, MigrationRequest.INCOMING);
  }

  /** Schedules the next poll, at the time at which the script would make it. */
  void wake() {
    if (scheduled) {
      return;
    }
    scheduled = true;
    long now = mesh.time().now();
    mesh.time().at(now + POLL_MILLIS - (now - server.started()) % POLL_MILLIS, this::poll);
  }

  private void poll() {
    if (!server.isRunning()) {
      return;
    }
    step(server.migrateMaxIncoming());
    scheduled = false;
    if (active != NONE) {
      wake();
    }
  }

  private void step(int request) {
    boolean reserved =
        request == HOLD || (request >= RESTORE && request <= MigrationRequest.FASTEST.value());
    if (request == ownLimit || !reserved) {
      ownLimit = request;
      active = NONE;
      undo();
    } else if (request == RESTORE) {
      finish();
    } else if (active == HOLD) {
      if (request != HOLD) {
        sinceMillis = away ? sinceMillis : mesh.time().now();
        send(mesh, server, HOLD);
      }
      watchHold();
    } else if (active == request) {
      watchSpeed();
    } else if (request == HOLD && server.hasMigrationsLeft()) {
      finish();
    } else {
      begin(request);
    }
  }

  private void begin(int request) {
    undo();
    change(
        server.settings().service(),
        MigrationRequest.THREADS,
        request == HOLD ? 0 : request - RESTORE + 1);
    if (request != HOLD) {
      for (NodeNamespace data : server.namespaces()) {
        change(
            server.settings().namespace(data.namespace()).orElseThrow(), MigrationRequest.SLEEP, 0);
      }
    }
    active = request;
    sinceMillis = mesh.time().now();
    expectedKey = server.clusterView().key();
    fullSize = server.clusterView().size();
    away = false;
  }

  private void watchHold() {
    int size = server.clusterView().size();
    if (!away && size == fullSize - 1) {
      away = true;
      sinceMillis = mesh.time().now();
      expectedKey = "";
    }
    if (expectedKey.isEmpty() && server.hasMigrationsLeft()) {
      expectedKey = server.clusterView().key();
    }
    boolean clusterChanged =
        size != fullSize - (away ? 1 : 0) || (server.hasMigrationsLeft() && hasOtherKey());
    if (clusterChanged || hasLasted(away ? deadline() : MigrationAgent.DEPARTURE_TIMEOUT)) {
      finish();
    }
  }

  private Duration deadline() {
    Duration told = maxHold.apply(Instant.ofEpochMilli(mesh.time().now()));
    return told.isZero() ? MigrationAgent.UNCONFIRMED_HOLD : told;
  }

  private void watchSpeed() {
    if (hasOtherKey() || !server.hasMigrationsLeft() || hasLasted(MigrationAgent.MAX_SPEED_TIME)) {
      finish();
    }
  }

  private boolean hasOtherKey() {
    return !server.clusterView().key().equals(expectedKey);
  }

  private boolean hasLasted(Duration time) {
    return mesh.time().now() - sinceMillis >= time.toMillis();
  }

  private void finish() {
    undo();
    send(mesh, server, ownLimit);
    active = NONE;
  }

  private void change(KeyValues context, String name, int value) {
    changes.add(new Change(context, name, context.number(name), value));
    context.set(name, value);
    mesh.settingChanged(server, name);
  }

  /** A value that was changed again meanwhile stays. */
  private void undo() {
    for (Change change : changes) {
      if (change.context().number(change.name()) == change.temporary()) {
        change.context().set(change.name(), change.own());
        mesh.settingChanged(server, change.name());
      }
    }
    changes.clear();
  }
}
