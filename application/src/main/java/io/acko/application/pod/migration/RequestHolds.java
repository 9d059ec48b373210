package io.acko.application.pod.migration;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.port.pod.PodNetwork;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.pod.migration.ClusterStatistics;
import io.acko.domain.pod.migration.LeaveRules;
import io.acko.domain.pod.migration.MigrationTimes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The part of the preStop hook that asks the other Aerospike nodes to hold their migrations until
 * this pod is back. The result is whether the pod has asked them; the pod stops in any case.
 *
 * <p>The task ends when all nodes that it can reach have confirmed, or else after {@link
 * MigrationTimes#HOOK_TIMEOUT}. It then takes back the requests that nobody has answered.
 */
public final class RequestHolds implements PodTask<Boolean> {
  private static final Duration OWN_SERVER_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final PodPorts ports;

  public RequestHolds(PodPorts ports) {
    this.ports = ports;
  }

  @Override
  public Next<Boolean> step() {
    boolean isUnanswered = ports.files().exists(PersistedKey.UNANSWERED.key());
    Optional<ClusterStatistics> cluster =
        LeaveRules.mayRequestHold(isUnanswered, HoldDeadlineFiles.read(ports))
            ? stableCluster()
            : Optional.empty();
    if (cluster.isEmpty()) {
      return new Done<>(false);
    }
    Duration deadline = ports.clock().elapsed().plus(MigrationTimes.HOOK_TIMEOUT);
    return poll(
        ports.peers().stream()
            .map(host -> new PeerHold(ports, host, cluster.get().size(), deadline))
            .toList(),
        deadline);
  }

  private Optional<ClusterStatistics> stableCluster() {
    try (PodNetwork.Connection connection =
        ports.network().connect(ports.pod().ownServer(), OWN_SERVER_TIMEOUT)) {
      ServerSettings server = new ServerSettings(connection, () -> OWN_SERVER_TIMEOUT);
      return server
          .cluster()
          .filter(cluster -> LeaveRules.isStable(server.ask(LeaveRules.stabilityCommand(cluster))));
    }
  }

  private Next<Boolean> poll(List<PeerHold> peers, Duration deadline) {
    return new ContinueWith<>(
        () -> {
          boolean isTimeUp = ports.clock().elapsed().compareTo(deadline) >= 0;
          List<Boolean> ended =
              ports
                  .network()
                  .inParallel(
                      peers.stream()
                          .<Supplier<Boolean>>map(peer -> isTimeUp ? peer::giveUp : peer::advance)
                          .toList());
          return ended.contains(false) ? new Wait<>(POLL_INTERVAL) : new Done<>(true);
        });
  }
}
