package io.acko.adapters.simulation.aerospike.server;

import io.acko.adapters.simulation.aerospike.data.NodeId;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import java.util.ArrayList;
import java.util.List;

/** Handles nodes without a cluster, which report their last cluster for a while. */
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
