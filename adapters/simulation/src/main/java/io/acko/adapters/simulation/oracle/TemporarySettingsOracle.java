package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.pod.migration.MigrationTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Checks the temporary settings that hold (pause) or speed up migrations:
 *
 * <ul>
 *   <li>A hold or a speed-up ends when its cause ends, whatever the state of the operator.
 *   <li>A hold without a deadline lasts until the cluster is complete.
 *   <li>A speed that the user has set is not raised.
 * </ul>
 *
 * <p>{@link RuntimeConfigOracle} checks the values that are restored.
 */
public final class TemporarySettingsOracle implements Oracle, MeshListener {
  /** For how many consecutive checks a temporary setting may remain without a cause. */
  private static final int TOLERATED_CHECKS = 4;

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  private final Mesh mesh;
  private final Function<Server, Optional<Duration>> maxHold;
  private final OracleViolations violations;
  private final List<Period> periods = new ArrayList<>();
  private boolean deadlineReached;

  private enum Hold {
    NONE,
    /** Migrations are held for a pod that has not left the cluster yet. */
    EXPECTING,
    /** Migrations are held, and the pod has left the cluster. */
    AWAY
  }

  /**
   * The time during which a {@link MigrationRequest} is set on a server, or the server holds
   * migrations.
   */
  private static final class Period {
    private final Server server;

    /**
     * The server's {@code migrate-threads} when the period began. A value other than the default of
     * 1 counts as set by the user.
     */
    private final int ownThreads;

    private Optional<Integer> requestedSize = Optional.empty();
    private Hold hold = Hold.NONE;

    /** The number of Aerospike nodes at which the cluster is complete and the hold must end. */
    private int fullSize;

    private long sinceMillis;
    private int checksWithoutCause;

    Period(Server server, long nowMillis) {
      this.server = server;
      this.ownThreads = server.migrateThreads();
      this.sinceMillis = nowMillis;
    }

    boolean holdsForAbsentPod() {
      return hold != Hold.NONE && server.clusterView().size() < fullSize;
    }
  }

  /**
   * Creates the oracle.
   *
   * @param maxHold returns the time limit for a hold, as the server's pod currently reads it. Empty
   *     means no limit, and zero forbids holds
   */
  public TemporarySettingsOracle(
      Mesh mesh, Function<Server, Optional<Duration>> maxHold, OracleViolations violations) {
    this.mesh = mesh;
    this.maxHold = maxHold;
    this.violations = violations;
  }

  /** Returns whether a hold has ended at a deadline that the spec sets. */
  boolean wasHoldCutShort() {
    return deadlineReached;
  }

  @Override
  public void reconfigured(Server server, String parameter) {
    Optional<MigrationRequest> request = MigrationRequest.of(server.migrateMaxIncoming());
    Period period =
        periods.stream()
            .filter(one -> one.server == server)
            .findFirst()
            .or(() -> request.map(_ -> begin(server)))
            .orElse(null);
    if (period == null) {
      return;
    }
    period.requestedSize = request.flatMap(MigrationRequest::fullSize);
    if (parameter.equals(MigrationRequest.THREADS)) {
      threadsChanged(period);
    }
    if (request.isEmpty() && period.hold == Hold.NONE) {
      periods.remove(period);
    }
  }

  private Period begin(Server server) {
    Period period = new Period(server, mesh.time().now());
    periods.add(period);
    check(period);
    return period;
  }

  private void threadsChanged(Period period) {
    Server server = period.server;
    if (server.migrateThreads() == 0 && period.requestedSize.isPresent()) {
      period.hold = Hold.EXPECTING;
      period.fullSize = period.requestedSize.get();
    } else if (period.hold != Hold.NONE) {
      holdEnded(period);
      period.hold = Hold.NONE;
    } else if (period.ownThreads != 1 && server.migrateThreads() > period.ownThreads) {
      violations.reportNonBlocking(this, "the user's migrate-threads was raised on node " + server);
    }
    period.sinceMillis = mesh.time().now();
  }

  private void holdEnded(Period period) {
    if (!period.holdsForAbsentPod()) {
      return;
    }
    Optional<Duration> told = maxHold.apply(period.server);
    if (told.isEmpty()) {
      violations.reportBlocking(
          this,
          "node %s ends an unlimited hold with %d of %d nodes"
              .formatted(period.server, period.server.clusterView().size(), period.fullSize));
      return;
    }
    // The migration agent in the pod may have seen the other pod leave before this oracle did. The
    // hold may therefore end one check interval early.
    deadlineReached |=
        told.get().isPositive() && hasLasted(period, told.get().minus(CHECK_INTERVAL));
  }

  private void check(Period period) {
    Server server = period.server;
    if (!server.isRunning() || !periods.contains(period)) {
      periods.remove(period);
      return;
    }
    if (period.hold == Hold.EXPECTING && period.holdsForAbsentPod()) {
      period.hold = Hold.AWAY;
      period.sinceMillis = mesh.time().now();
    }
    period.checksWithoutCause = hasCause(period) ? 0 : period.checksWithoutCause + 1;
    if (period.checksWithoutCause > TOLERATED_CHECKS) {
      violations.reportBlocking(
          this,
          "node %s keeps %s=%d in a cluster of %d"
              .formatted(
                  server,
                  MigrationRequest.INCOMING,
                  server.migrateMaxIncoming(),
                  server.clusterView().size()));
      return;
    }
    mesh.time().at(mesh.time().now() + CHECK_INTERVAL.toMillis(), () -> check(period));
  }

  /** Returns whether the speed-up or the hold is still needed, and is within its time limit. */
  private boolean hasCause(Period period) {
    Server server = period.server;
    return switch (period.hold) {
      case NONE ->
          MigrationRequest.of(server.migrateMaxIncoming())
                  .filter(MigrationRequest::raisesSpeed)
                  .isPresent()
              && server.hasMigrationsLeft();
      case EXPECTING ->
          !server.hasMigrationsLeft() && !hasLasted(period, MigrationTimes.DEPARTURE_TIMEOUT);
      case AWAY -> period.holdsForAbsentPod() && !isPastDeadline(period);
    };
  }

  private boolean isPastDeadline(Period period) {
    return maxHold
        .apply(period.server)
        .filter(told -> hasLasted(period, told.isZero() ? MigrationTimes.UNCONFIRMED_HOLD : told))
        .isPresent();
  }

  private boolean hasLasted(Period period, Duration time) {
    return mesh.time().now() - period.sinceMillis >= time.toMillis();
  }
}
