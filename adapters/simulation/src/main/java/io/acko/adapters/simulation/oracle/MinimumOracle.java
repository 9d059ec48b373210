package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.data.PartitionTable;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.status.ClusterPhase;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks that {@code min-cluster-size} suffices for the replication factor in effect.
 *
 * <p>With four members and two replicas, for example, any two members have the only copies of some
 * records. The other two must not serve without them, so every member needs a minimum of three. The
 * number of replicas comes from the servers' partition table, because a changed factor takes effect
 * only at the next rebalance.
 *
 * <p>After each rebalance, the operator gets the time of an {@link OperatorReaction} to raise the
 * minimum. Only the namespaces that {@link MinimumPolicy} protects are checked, and only after the
 * cluster has completed a change with the namespace on PVCs.
 */
public final class MinimumOracle implements Oracle {
  private final SimulationEngine engine;
  private final ObjectStore store;
  private final Mesh mesh;
  private final HolderTracker tracker;
  private final OracleViolations violations;

  /** The namespaces that were on PVCs when the cluster last completed a change. */
  private List<String> stored = List.of();

  /** Since when a member's minimum has been too low, by the key of its cluster. */
  private final Map<String, Instant> tooLowSince = new TreeMap<>();

  public MinimumOracle(
      SimulationEngine engine,
      ObjectStore store,
      Mesh mesh,
      HolderTracker tracker,
      OracleViolations violations) {
    this.engine = engine;
    this.store = store;
    this.mesh = mesh;
    this.tracker = tracker;
    this.violations = violations;
    tracker.afterEachSample(this::check);
  }

  @Override
  public void changed(StoreChange change) {
    if (!change.isOf(Kinds.CLUSTER)) {
      return;
    }
    if (change.isRemoved()) {
      stored = List.of();
    } else if (isCompleted(change.after()) && !isCompleted(change.before())) {
      stored =
          mesh.running().stream()
              .flatMap(server -> server.namespaces().stream())
              .map(NodeNamespace::namespace)
              .distinct()
              .filter(this::isOnPvcs)
              .toList();
    }
  }

  private static boolean isCompleted(StoredObject cluster) {
    return cluster.clusterStatus().phase().equals(Optional.of(ClusterPhase.COMPLETED));
  }

  private boolean isOnPvcs(String namespace) {
    return mesh.running().stream()
        .map(server -> new DataFiles(server, namespace))
        .allMatch(files -> files.areOnLastingPvcs(store) && !files.areIgnoredAtStart());
  }

  private void check() {
    Map<String, String> shortfalls = new TreeMap<>();
    for (String namespace : stored) {
      for (Server server : mesh.running()) {
        shortfall(server, namespace)
            .ifPresent(text -> shortfalls.put(server.clusterView().key(), text));
      }
    }
    tooLowSince.keySet().retainAll(shortfalls.keySet());
    shortfalls.forEach(
        (cluster, text) -> {
          Instant since = tooLowSince.computeIfAbsent(cluster, _ -> engine.now());
          if (tracker.reaction().isDueFor(since)) {
            violations.reportBlocking(this, text);
            tooLowSince.remove(cluster);
          }
        });
  }

  /** Describes why the minimum of a member is too low for a namespace; empty if it suffices. */
  private Optional<String> shortfall(Server server, String namespace) {
    Optional<PartitionTable> table =
        server.nodeNamespace(namespace).map(NodeNamespace::partitionTable);
    if (table.isEmpty() || !server.clusterView().isMember() || server.isCutOff()) {
      return Optional.empty();
    }
    int members = table.get().members().size();
    int replicas = table.get().replicas();
    int needed = members - replicas + 1;
    if (server.minClusterSize() >= needed || replicas == 1 || !isProtected(server, namespace)) {
      return Optional.empty();
    }
    return Optional.of(
        "server %s has min-cluster-size %d, but %d members with %d replicas of namespace %s need %d"
            .formatted(server, server.minClusterSize(), members, replicas, namespace, needed));
  }

  private boolean isProtected(Server server, String namespace) {
    return tracker.policy().protects(namespace)
        && server.setting(namespace, "replication-factor") > 1
        && isOnPvcs(namespace);
  }
}
