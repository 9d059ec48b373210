package io.acko.adapters.simulation.aerospike;

import static io.acko.adapters.simulation.aerospike.AgentServer.LIMIT;
import static io.acko.adapters.simulation.aerospike.AgentServer.THREADS;

import io.acko.adapters.simulation.aerospike.AgentServer.Setting;
import io.acko.adapters.simulation.aerospike.AgentServer.Statistics;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.manifest.MigrationAgent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Simulates the task {@code agent} of {@link MigrationAgent}, which holds (pauses) or speeds up the
 * migrations of one server. The names are the same as in the real script, and {@code
 * MigrationAgentTest} runs the same cases on the script and on this model.
 *
 * <p>A request arrives as a reserved value of {@code migrate-max-num-incoming}, which this class
 * calls the limit; see {@link MigrationRequest}.
 *
 * <p>The model differs from the script in two ways:
 *
 * <ul>
 *   <li>A step cannot be interrupted, so the state {@code restoring} is not needed.
 *   <li>The simulated server has no write queue, so the model never ends a speed-up because of that
 *       queue.
 * </ul>
 */
public final class SimulatedMigrationAgent {
  private enum State {
    /** The server has its own settings. */
    IDLE,
    /** Migrations run at a higher speed. */
    FAST,
    /** Migrations are held, and the stopping pod has not left the cluster yet. */
    EXPECTING,
    /** Migrations are held, and the cluster has fewer than {@code fullSize} nodes. */
    AWAY
  }

  /** A setting that the agent changed from the server's own value to a temporary value. */
  private record Change(Setting setting, int own, int temporary) {}

  private final AgentServer server;
  private final Supplier<Optional<Duration>> maxHold;
  private final List<Change> changes = new ArrayList<>();
  private State state = State.IDLE;
  private Statistics atStateBegin;

  /** The limit to restore when a hold or speed-up ends. */
  private int ownLimit;

  /**
   * The limit that the agent expects. Any other value is a request or an administrator's change.
   */
  private int keptLimit;

  /** The number of Aerospike nodes in the complete cluster, from the request for a hold. */
  private int fullSize;

  /**
   * Creates the agent of a server that has just started.
   *
   * @param maxHold reads the deadline of a hold: zero forbids holds, and empty means no deadline
   */
  public SimulatedMigrationAgent(AgentServer server, Supplier<Optional<Duration>> maxHold) {
    this.server = server;
    this.maxHold = maxHold;
    this.atStateBegin = server.statistics();
    this.ownLimit = server.get(LIMIT);
    this.keptLimit = ownLimit;
  }

  boolean isIdle() {
    return state == State.IDLE;
  }

  /** Does what the script does once a second. */
  public void step() {
    int limit = server.get(LIMIT);
    if (limit != keptLimit) {
      MigrationRequest.of(limit)
          .filter(_ -> limit != ownLimit)
          .ifPresentOrElse(this::answerRequest, () -> adoptLimit(limit));
    }
    Statistics now = server.statistics();
    if (state == State.EXPECTING && now.size() < fullSize) {
      enter(State.AWAY);
    } else if (hasEnded(now)) {
      restoreSettings();
    }
  }

  private boolean hasEnded(Statistics now) {
    return switch (state) {
      case IDLE -> false;
      case FAST ->
          !now.key().equals(atStateBegin.key())
              || !now.migrates()
              || hasLasted(MigrationAgent.MAX_SPEED_TIME);
      case EXPECTING ->
          now.size() > fullSize || now.migrates() || hasLasted(MigrationAgent.DEPARTURE_TIMEOUT);
      case AWAY -> now.size() >= fullSize || isPastDeadline();
    };
  }

  private boolean isPastDeadline() {
    return maxHold
        .get()
        .filter(told -> hasLasted(told.isZero() ? MigrationAgent.UNCONFIRMED_HOLD : told))
        .isPresent();
  }

  private boolean hasLasted(Duration time) {
    return server.statistics().uptime().minus(atStateBegin.uptime()).compareTo(time) >= 0;
  }

  /** Keeps a limit that an administrator has set, and ends any speed-up. */
  private void adoptLimit(int limit) {
    ownLimit = limit;
    keptLimit = limit;
    if (state == State.FAST) {
      restoreSettings();
    }
  }

  private void answerRequest(MigrationRequest request) {
    Optional<Integer> acceptedSize = request.fullSize().filter(this::acceptsHold);
    if (acceptedSize.isPresent()) {
      beginHold(acceptedSize.get());
    } else if (request.raisesSpeed() && acceptsSpeed()) {
      beginSpeed(request);
    } else if (request.equals(MigrationRequest.RESTORE) && state == State.FAST) {
      restoreSettings();
    }
    setKeptLimit();
  }

  private boolean acceptsHold(int size) {
    Statistics now = server.statistics();
    return (now.size() == size && !now.migrates()) || (now.size() < size && state != State.AWAY);
  }

  private void beginHold(int size) {
    if (state == State.FAST) {
      undo();
    }
    change(THREADS, 0);
    keptLimit = 0;
    fullSize = size;
    enter(State.EXPECTING);
  }

  private boolean acceptsSpeed() {
    return (state == State.IDLE || state == State.FAST) && ownLimit > 0 && server.get(THREADS) > 0;
  }

  private void beginSpeed(MigrationRequest request) {
    change(THREADS, request.value() - MigrationRequest.RESTORE.value() + 1);
    server.namespaces().forEach(name -> change(Setting.sleepOf(name), 0));
    keptLimit = request.value();
    enter(State.FAST);
  }

  private void restoreSettings() {
    undo();
    keptLimit = ownLimit;
    setKeptLimit();
    enter(State.IDLE);
  }

  private void enter(State next) {
    state = next;
    atStateBegin = server.statistics();
  }

  private void setKeptLimit() {
    if (server.get(LIMIT) != keptLimit) {
      server.set(LIMIT, keptLimit);
    }
  }

  private void change(Setting setting, int value) {
    int now = server.get(setting);
    int own =
        changes.stream()
            .filter(earlier -> earlier.setting().equals(setting) && earlier.temporary() == now)
            .map(Change::own)
            .findFirst()
            .orElse(now);
    changes.removeIf(earlier -> earlier.setting().equals(setting));
    changes.add(new Change(setting, own, value));
    server.set(setting, value);
  }

  /** Restores the original settings, except for any setting that was changed again meanwhile. */
  private void undo() {
    for (Change change : changes) {
      if (server.get(change.setting()) == change.temporary()) {
        server.set(change.setting(), change.own());
      }
    }
    changes.clear();
  }
}
