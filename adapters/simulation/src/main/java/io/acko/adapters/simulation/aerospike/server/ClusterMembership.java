package io.acko.adapters.simulation.aerospike.server;

import io.acko.adapters.simulation.aerospike.data.Migrator;
import io.acko.adapters.simulation.aerospike.data.NodeId;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.data.PartitionTable;
import io.acko.adapters.simulation.aerospike.data.Placement;
import io.acko.adapters.simulation.aerospike.data.SystemMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One proposed Aerospike cluster, which forms in three steps: the nodes agree on the members, each
 * node takes over the new member list and cluster key (the exchange), and the partitions are
 * rebalanced. If the nodes have different replication factors for a namespace, it stalls after the
 * first step.
 */
final class ClusterMembership {
  private static final long KEY_BITS = (1L << 48) - 1;
  private static final long RETRANSMIT_MILLIS = 1_000;

  private final Mesh mesh;
  private final List<Server> members;
  private final Placement placement;
  private final long key;
  private final Migrator migrator;
  private boolean superseded;
  private boolean conflict;
  private boolean rebalanced;

  /** Takes the members in descending order of node ID, so the principal is first. */
  ClusterMembership(Mesh mesh, List<Server> members) {
    this.mesh = mesh;
    this.members = List.copyOf(members);
    this.placement = new Placement(members.stream().map(Server::id).toList());
    this.key = Math.max(1, mesh.random().next() & KEY_BITS);
    this.migrator = new Migrator(mesh.time(), mesh.settings().migrationRate(), key);
  }

  List<Server> members() {
    return members;
  }

  Server principal() {
    return members.getFirst();
  }

  boolean isSettled() {
    return rebalanced && !conflict && !superseded;
  }

  /** Starts more of a node's migrations if it has free threads. */
  void resume(Server server) {
    if (isSettled()) {
      migrator.resume(server.id());
    }
  }

  /** Cancels the migrations, because a new cluster replaces this one. */
  void supersede() {
    superseded = true;
    migrator.stop();
  }

  /** Starts the exchange after all members have accepted. */
  void agree() {
    if (superseded) {
      return;
    }
    if (members.size() > 1 && members.stream().anyMatch(Server::losesLargePackets)) {
      members.forEach(member -> member.clusterView().accepted());
      mesh.after(RETRANSMIT_MILLIS, this::agree);
      return;
    }
    Map<String, List<NodeNamespace>> namespacesByName = namespacesByName();
    Map<String, Integer> sizes = new TreeMap<>();
    namespacesByName.forEach((namespace, all) -> sizes.put(namespace, all.size()));
    members.forEach(member -> member.clusterView().agreed(sizes));
    conflict = namespacesByName.values().stream().anyMatch(ClusterMembership::differ);
    if (!conflict) {
      ClusteringTimings timings = mesh.settings().timings();
      for (Server member : members) {
        mesh.after(timings.between(mesh.random(), 20, 45), () -> show(member));
      }
      mesh.after(timings.between(mesh.random(), 75, 145), this::rebalance);
    }
  }

  private static boolean differ(List<NodeNamespace> namespacesByName) {
    return namespacesByName.stream().map(ClusterMembership::replicationFactor).distinct().count()
        > 1;
  }

  private static long replicationFactor(NodeNamespace nodeNamespace) {
    return nodeNamespace.node().setting(nodeNamespace.namespace(), "replication-factor");
  }

  private Map<String, List<NodeNamespace>> namespacesByName() {
    Map<String, List<NodeNamespace>> namespacesByName = new TreeMap<>();
    for (Server member : members) {
      for (NodeNamespace nodeNamespace : member.namespaces()) {
        namespacesByName
            .computeIfAbsent(nodeNamespace.namespace(), _ -> new ArrayList<>())
            .add(nodeNamespace);
      }
    }
    return namespacesByName;
  }

  /** Makes a member report the new member list, cluster key and peers. */
  private void show(Server member) {
    if (superseded || member.heartbeatGroup().isEmpty()) {
      return;
    }
    List<NodeId> succession = placement.succession();
    member.clusterView().committed(succession, key);
    for (PeerLog.Peer peer : member.peers().all()) {
      if (peer.present() && !members.contains(peer.server())) {
        member.peers().departed(peer.server());
      }
    }
    for (Server other : members.reversed()) {
      if (other != member && !member.peers().hasPresent(other)) {
        member.peers().arrived(other);
      }
    }
  }

  private void rebalance() {
    if (superseded) {
      return;
    }
    List<SystemMetadata> metadata =
        members.stream().filter(Server::isRunning).map(Server::metadata).toList();
    metadata.forEach(one -> metadata.forEach(one::merge));
    List<PartitionTable> tables = new ArrayList<>();
    for (List<NodeNamespace> all : namespacesByName().values()) {
      int configured = (int) replicationFactor(all.getFirst());
      tables.add(PartitionTable.divide(placement, all, configured, key));
    }
    rebalanced = true;
    members.forEach(member -> member.clusterView().rebalanced(mesh.time().now()));
    migrator.begin(tables);
  }
}
