package io.acko.adapters.simulation.aerospike.server;

import io.acko.adapters.simulation.aerospike.data.NodeId;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import java.util.ArrayList;
import java.util.List;

/**
 * Handles orphans, which are Aerospike nodes without a cluster. An orphan still reports its last
 * cluster until a timeout. It then reports no cluster and drops its partition map.
 */
final class OrphanState {
  private final Mesh mesh;

  OrphanState(Mesh mesh) {
    this.mesh = mesh;
  }

  /** Makes a node an orphan. */
  void make(Server server) {
    if (!server.clusterView().isMember()) {
      server.clusterView().orphaned();
      return;
    }
    server.orphaned();
    int state = server.orphanStates();
    mesh.after(mesh.settings().timings().orphanTimeout(server), () -> giveUp(server, state));
  }

  /**
   * Makes an orphan forget its last cluster, unless it has joined a cluster since the timeout
   * began.
   *
   * @param state how often the server had become an orphan when the timeout began
   */
  private static void giveUp(Server server, int state) {
    boolean still = server.orphanStates() == state && !server.clusterView().isMember();
    if (still && server.isRunning() && server.clusterView().size() > 0) {
      server.clusterView().gaveUp();
      server.namespaces().forEach(NodeNamespace::dropPartitionMap);
    }
  }

  /** Excludes nodes with duplicate ids from the cluster. */
  List<Server> markDuplicateIds(List<Server> present) {
    List<Server> found = new ArrayList<>();
    for (Server server : present) {
      boolean twice =
          present.stream().anyMatch(other -> other != server && other.id().equals(server.id()));
      boolean marked = !server.clusterView().duplicates().isEmpty();
      if (twice && !marked) {
        server.clusterView().duplicated(List.of(server.id()));
        make(server);
        found.add(server);
      } else if (!twice && marked) {
        server.clusterView().duplicated(List.<NodeId>of());
      }
    }
    return found;
  }
}
