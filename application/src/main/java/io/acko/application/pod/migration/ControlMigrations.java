package io.acko.application.pod.migration;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.migration.ClusterStatistics;
import io.acko.domain.pod.migration.EndRules;
import io.acko.domain.pod.migration.MigrationAction;
import io.acko.domain.pod.migration.MigrationPhase;
import io.acko.domain.pod.migration.MigrationState;
import io.acko.domain.pod.migration.MigrationStateFile;
import io.acko.domain.pod.migration.MigrationTimes;
import io.acko.domain.pod.migration.RequestRules;
import io.acko.domain.pod.migration.ServiceSettings;
import io.acko.domain.pod.migration.SpeedRules;
import io.acko.domain.pod.speed.SpeedSteps;
import io.acko.domain.spec.MigrationSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The migration agent: holds the migrations of the pod's server on request, speeds them up, and
 * restores the server's settings without the operator. The task never ends.
 *
 * <p>Whoever starts a server must remove the {@link MigrationStateFile} of the previous server.
 */
public final class ControlMigrations implements PodTask<Void> {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final PodPorts ports;
  private final MigrationActions actions;

  /** The connection stays open, so that the agent also works at {@code proto-fd-max}. */
  private Optional<ServerSettings> connected = Optional.empty();

  /** Present during a higher speed. */
  private Optional<AdaptSpeed> speed = Optional.empty();

  public ControlMigrations(PodPorts ports) {
    this.ports = ports;
    this.actions = new MigrationActions(ports);
  }

  @Override
  public Next<Void> step() {
    ServerSettings server = connected.orElseGet(this::connect);
    connected = Optional.of(server);
    Optional<ServiceSettings> settings = server.service();
    if (settings.isEmpty()) {
      return reconnectLater(server);
    }
    if (actions.state().isIdleWith(settings.get())) {
      // A request may have been taken back after a part of it was carried out.
      return actions.undoChanges(server)
          ? whileIdle(server, settings.get())
          : reconnectLater(server);
    }
    return whileBusy(server, settings.get());
  }

  private ServerSettings connect() {
    return new ServerSettings(
        ports.network().connect(ports.pod().ownServer(), TIMEOUT), () -> TIMEOUT);
  }

  private Next<Void> reconnectLater(ServerSettings server) {
    server.connection().close();
    connected = Optional.empty();
    return new Wait<>(MigrationTimes.AGENT_PERIOD);
  }

  /** Begins a higher speed if the server has a migration that is worth it. */
  private Next<Void> whileIdle(ServerSettings server, ServiceSettings settings) {
    MigrationState state = actions.state();
    if (!SpeedRules.hasDefaultSpeed(state, settings)
        || mode() == MigrationSettings.Speed.UNCHANGED) {
      return new Idle<>(MigrationTimes.AGENT_PERIOD);
    }
    Optional<ClusterStatistics> cluster = server.cluster();
    if (cluster.isEmpty()) {
      return reconnectLater(server);
    }
    if (!SpeedRules.isWorthwhile(state, cluster.get()) || !hasDefaultSleep(server)) {
      return new Idle<>(MigrationTimes.AGENT_PERIOD);
    }
    // The request is taken at once, so that the operator does not find it unanswered.
    return actions.carryOut(SpeedRules.request(state), server)
        ? server
            .service()
            .map(requested -> whileBusy(server, requested))
            .orElseGet(() -> reconnectLater(server))
        : reconnectLater(server);
  }

  private static boolean hasDefaultSleep(ServerSettings server) {
    return server
        .sleeps()
        .filter(all -> all.stream().allMatch(SpeedRules::isDefaultSleep))
        .isPresent();
  }

  private MigrationSettings.Speed mode() {
    return SpeedRules.mode(ports.configMapEntry(StartupFiles.MIGRATION_SPEED));
  }

  private Next<Void> whileBusy(ServerSettings server, ServiceSettings settings) {
    Optional<ClusterStatistics> cluster = server.cluster();
    boolean hasActed = cluster.isPresent() && act(server, settings, cluster.get());
    if (!isIn(MigrationPhase.FAST)) {
      speed.ifPresent(AdaptSpeed::close);
      speed = Optional.empty();
    }
    if (!hasActed) {
      return reconnectLater(server);
    }
    return new Wait<>(speed.isPresent() ? SpeedSteps.PERIOD : MigrationTimes.AGENT_PERIOD);
  }

  /** Returns false if a command has failed. Each part sees the state that the last one has left. */
  private boolean act(ServerSettings server, ServiceSettings settings, ClusterStatistics cluster) {
    return actions.carryOut(RequestRules.answer(actions.state(), settings, cluster), server)
        && actions.carryOut(checkForEnd(server, settings, cluster), server)
        && (!isIn(MigrationPhase.FAST) || adaptSpeed(server, cluster))
        && (!isIn(MigrationPhase.RESTORING)
            || actions.carryOut(EndRules.whileRestoring(actions.state(), cluster), server));
  }

  private boolean isIn(MigrationPhase phase) {
    return actions.state().phase() == phase;
  }

  private List<MigrationAction> checkForEnd(
      ServerSettings server, ServiceSettings settings, ClusterStatistics cluster) {
    MigrationState state = actions.state();
    return switch (state.phase()) {
      case EXPECTING -> EndRules.whileExpecting(state, cluster);
      case AWAY -> EndRules.whileAway(state, cluster, HoldDeadlineFiles.read(ports));
      case FAST ->
          EndRules.whileFast(
              state,
              cluster,
              SpeedRules.objection(mode(), settings, actions.changes(), actions.isSaved())
                  .or(() -> speed.flatMap(one -> one.objection(settings, server))));
      case IDLE, RESTORING -> List.of();
    };
  }

  private boolean adaptSpeed(ServerSettings server, ClusterStatistics cluster) {
    AdaptSpeed present = speed.orElseGet(() -> new AdaptSpeed(ports, cluster));
    speed = Optional.of(present);
    return present.step(mode(), changes -> actions.carryOut(changes, server));
  }
}
