package io.acko.application.pod.migration;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.domain.pod.migration.ClusterStatistics;
import io.acko.domain.pod.migration.EndRules;
import io.acko.domain.pod.migration.MigrationAction;
import io.acko.domain.pod.migration.MigrationPhase;
import io.acko.domain.pod.migration.MigrationState;
import io.acko.domain.pod.migration.MigrationStateFile;
import io.acko.domain.pod.migration.MigrationTimes;
import io.acko.domain.pod.migration.RequestRules;
import io.acko.domain.pod.migration.ServiceSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The migration agent: holds or speeds up the migrations of the pod's server on request, and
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
          ? new Idle<>(MigrationTimes.AGENT_PERIOD)
          : reconnectLater(server);
    }
    Optional<ClusterStatistics> cluster = server.cluster();
    return cluster.isPresent() && act(server, settings.get(), cluster.get())
        ? new Wait<>(MigrationTimes.AGENT_PERIOD)
        : reconnectLater(server);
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

  /** Returns false if a command has failed. Each part sees the state that the last one has left. */
  private boolean act(ServerSettings server, ServiceSettings settings, ClusterStatistics cluster) {
    return actions.carryOut(RequestRules.answer(actions.state(), settings, cluster), server)
        && actions.carryOut(checkForEnd(cluster), server)
        && (!isIn(MigrationPhase.FAST) || checkWriteQueues(server, cluster))
        && (!isIn(MigrationPhase.RESTORING)
            || actions.carryOut(EndRules.whileRestoring(actions.state(), cluster), server));
  }

  private boolean isIn(MigrationPhase phase) {
    return actions.state().phase() == phase;
  }

  private List<MigrationAction> checkForEnd(ClusterStatistics cluster) {
    MigrationState state = actions.state();
    return switch (state.phase()) {
      case EXPECTING -> EndRules.whileExpecting(state, cluster);
      case AWAY -> EndRules.whileAway(state, cluster, HoldDeadlineFiles.read(ports));
      case FAST -> EndRules.whileFast(state, cluster);
      case IDLE, RESTORING -> List.of();
    };
  }

  private boolean checkWriteQueues(ServerSettings server, ClusterStatistics cluster) {
    Optional<List<String>> namespaces = server.namespaces();
    for (String name : namespaces.orElse(List.of())) {
      Optional<String> statistics = server.ask("namespace/" + name).text();
      if (statistics.isEmpty()) {
        return false;
      }
      List<MigrationAction> end =
          EndRules.forWriteQueue(actions.state(), cluster, name, statistics.get());
      if (!end.isEmpty()) {
        return actions.carryOut(end, server);
      }
    }
    return namespaces.isPresent();
  }
}
