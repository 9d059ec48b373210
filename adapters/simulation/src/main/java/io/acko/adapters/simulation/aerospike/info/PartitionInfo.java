package io.acko.adapters.simulation.aerospike.info;

import io.acko.adapters.simulation.aerospike.data.NodeId;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.data.PartitionTable;
import io.acko.adapters.simulation.aerospike.server.Server;
import java.util.List;

/** The response to {@code partition-info}. */
final class PartitionInfo {
  private static final String HEADER =
      "namespace:partition:state:n_replicas:replica:succession:n_dupl:working_master:proxy_dst"
          + ":emigrates:lead_emigrates:immigrates:records:tombstones:regime:tree_id:version"
          + ":final_version;";

  private final Server server;

  PartitionInfo(Server server) {
    this.server = server;
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(HEADER);
    for (NodeNamespace nodeNamespace : server.namespaces()) {
      PartitionTable table = nodeNamespace.partitionTable();
      for (int i = 0; table != null && i < nodeNamespace.partitions(); i++) {
        List<NodeId> places = table.places(i);
        int replica = places.indexOf(server.id());
        String version = nodeNamespace.version(i);
        text.append(nodeNamespace.namespace()).append(':').append(i);
        text.append(':').append(state(replica, version));
        text.append(':').append(places.size()).append(':').append(Math.max(0, replica));
        text.append(':').append(Math.max(0, replica)).append(":0:");
        boolean working = table.working(i).equals(server.id());
        text.append(working ? server.id() + ":0" : "0:" + table.working(i));
        text.append(":0:0:0:").append(nodeNamespace.records(i)).append(":0:0:1:");
        text.append(version).append(':').append(version).append(';');
      }
    }
    return text.toString();
  }

  /**
   * Returns the letter for the column {@code state}. A node that should hold a replica reports S if
   * its copy is complete (the version ends with {@code p-}), and otherwise D. Any other node
   * reports A if it has no copy, and otherwise Z.
   */
  private static char state(int replica, String version) {
    if (replica >= 0) {
      return version.endsWith("p-") ? 'S' : 'D';
    }
    return version.startsWith("0.0") ? 'A' : 'Z';
  }
}
