package io.acko.application.pod.witness;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.state.AgentNotes;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.observation.LostPartitions;
import io.acko.domain.pod.InfoReply;
import io.acko.domain.pod.witness.ClusterSighting;
import io.acko.domain.pod.witness.Rebalances;
import java.time.Duration;
import java.util.Optional;

/**
 * Keeps the evidence of {@link LostPartitions} for the operator, which may not see the cluster that
 * lacked them.
 */
public final class NoteLostPartitions implements PodTask<Boolean> {
  private static final Duration PERIOD = Duration.ofSeconds(1);

  private final PodPorts ports;
  private final OwnServer server;
  private ClusterSighting cluster = ClusterSighting.NONE;

  public NoteLostPartitions(PodPorts ports) {
    this.ports = ports;
    this.server = new OwnServer(ports, OwnServer.USUAL_TIMEOUT);
  }

  @Override
  public Next<Boolean> step() {
    // The server names a cluster only once it has rebalanced.
    InfoReply reply = server.ask(OwnServer.CLUSTER_KEY);
    Optional<String> key = reply.clusterKey();
    boolean isSettled =
        key.isEmpty() ? reply.text().isPresent() : cluster.isStill(key) || examine(key.get());
    return isSettled ? new Idle<>(PERIOD) : new Wait<>(PERIOD);
  }

  /** Returns false if the server must be asked again. */
  private boolean examine(String key) {
    Optional<InfoFields> statistics = server.ask("statistics").fields();
    Optional<Integer> size = statistics.flatMap(all -> all.number("cluster_size").known());
    Optional<Long> uptime = statistics.flatMap(all -> all.count("uptime").known());
    Optional<String> names = server.ask("namespaces").text();
    if (size.isEmpty() || uptime.isEmpty() || names.isEmpty()) {
      return false;
    }
    for (String namespace : names.get().split(";")) {
      Optional<InfoFields> fields = server.ask("namespace/" + namespace).fields();
      if (fields.isEmpty()) {
        return false;
      }
      if (Rebalances.hasLostPartitions(cluster.size(), size.get(), fields.get())) {
        new AgentNotes(ports)
            .noteLoss(
                namespace,
                new LostPartitions(key, cluster.size(), Duration.ofSeconds(uptime.get())));
      }
    }
    cluster = cluster.joined(key, size.get(), ports.clock().elapsed());
    return true;
  }
}
