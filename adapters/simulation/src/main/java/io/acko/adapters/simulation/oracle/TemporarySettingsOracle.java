package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.manifest.MigrationAgent;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that a hold or a higher speed of migrations ends when its cause does, whatever the state
 * of the operator, and that a user's speed is not raised. {@link RuntimeConfigOracle} checks the
 * values that are restored.
 */
public final class TemporarySettingsOracle implements Oracle, MeshListener {
  /** A request that has no cause in more consecutive checks is a violation. */
  private static final int TOLERATED_CHECKS = 4;

  private static final long CHECK_MILLIS = 1_000;

  private final Mesh mesh;
  private final OracleViolations violations;
  private final List<Request> requests = new ArrayList<>();
  private Duration longestDeadline = MigrationAgent.UNCONFIRMED_HOLD;
  private boolean holdCutShort;

  /** The time during which a server has a reserved value. */
  private static final class Request {
    private final Server server;
    private final int ownThreads;
    private long sinceMillis;
    private int fullSize;
    private boolean held;
    private int checksWithoutCause;

    Request(Server server, long nowMillis) {
      this.server = server;
      this.ownThreads = server.migrateThreads();
      this.sinceMillis = nowMillis;
      this.fullSize = server.clusterView().size();
    }
  }

  public TemporarySettingsOracle(Mesh mesh, OracleViolations violations) {
    this.mesh = mesh;
    this.violations = violations;
  }

  /** Returns whether a hold has ended at its deadline or with a second failure. */
  boolean wasHoldCutShort() {
    return holdCutShort;
  }

  @Override
  public void changed(StoreChange change) {
    Optional<String> seconds =
        change.isOf(ObjectKind.CONFIG_MAP.kind())
            ? change.after().body().text("data", StartupFiles.MIGRATION_HOLD)
            : change.after().annotation(ObjectNames.MIGRATION_HOLD);
    if (seconds.isPresent()) {
      longestDeadline =
          Collections.max(List.of(longestDeadline, ObservedPod.parseHold(seconds.get())));
    }
  }

  @Override
  public void failed(Server server) {
    holdCutShort |= requests.stream().anyMatch(request -> request.held);
  }

  @Override
  public void reconfigured(Server server, String parameter) {
    boolean temporary =
        Stream.of(MigrationRequest.values())
            .anyMatch(one -> one.value() == server.migrateMaxIncoming());
    Request request =
        requests.stream().filter(one -> one.server == server).findFirst().orElse(null);
    if (request == null) {
      if (temporary) {
        requests.add(new Request(server, mesh.time().now()));
        check(requests.getLast());
      }
    } else if (!temporary) {
      holdCutShort |=
          request.held
              && (server.clusterView().size() < request.fullSize - 1
                  || (isOnePodAway(request) && isPastDeadline(server)));
      requests.remove(request);
    } else if (parameter.equals(MigrationRequest.THREADS)) {
      threadsChanged(request);
    } else if (server.migrateMaxIncoming() != MigrationRequest.HOLD.value()) {
      // Another request renews a hold that still waits for its pod to leave.
      request.sinceMillis = mesh.time().now();
    }
  }

  private void threadsChanged(Request request) {
    Server server = request.server;
    request.sinceMillis = mesh.time().now();
    if (server.holdsMigrations()) {
      request.held = true;
      request.fullSize = server.clusterView().size();
    } else if (server.migrateMaxIncoming() > 0
        && request.ownThreads != 1
        && server.migrateThreads() > request.ownThreads) {
      violations.report(this, "the user's migrate-threads was raised on node " + server);
    }
  }

  private void check(Request request) {
    Server server = request.server;
    if (!server.isRunning() || !requests.contains(request)) {
      requests.remove(request);
      return;
    }
    request.checksWithoutCause = hasCause(request) ? 0 : request.checksWithoutCause + 1;
    if (request.checksWithoutCause > TOLERATED_CHECKS) {
      violations.report(
          this,
          "node %s keeps %s=%d in a cluster of %d"
              .formatted(
                  server,
                  MigrationRequest.INCOMING,
                  server.migrateMaxIncoming(),
                  server.clusterView().size()));
      return;
    }
    mesh.time().at(mesh.time().now() + CHECK_MILLIS, () -> check(request));
  }

  private boolean hasCause(Request request) {
    Server server = request.server;
    long lastedMillis = mesh.time().now() - request.sinceMillis;
    if (server.migrateMaxIncoming() != MigrationRequest.HOLD.value()) {
      return server.migrateMaxIncoming() != MigrationRequest.RESTORE.value()
          && server.hasMigrationsLeft()
          && lastedMillis < MigrationAgent.MAX_SPEED_TIME.toMillis();
    }
    return isOnePodAway(request)
        ? !isPastDeadline(server)
        : !server.hasMigrationsLeft() && lastedMillis < MigrationAgent.DEPARTURE_TIMEOUT.toMillis();
  }

  private static boolean isOnePodAway(Request request) {
    return request.server.clusterView().size() == request.fullSize - 1;
  }

  /** The agent can see the new size just before the rebalance. */
  private boolean isPastDeadline(Server server) {
    return mesh.time().now() + CHECK_MILLIS - server.clusterView().rebalancedAt()
        >= longestDeadline.toMillis();
  }
}
