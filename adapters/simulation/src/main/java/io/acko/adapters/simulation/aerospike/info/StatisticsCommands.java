package io.acko.adapters.simulation.aerospike.info;

import io.acko.adapters.simulation.aerospike.data.NodeId;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.ClusterView;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Info commands for node and namespace statistics. */
final class StatisticsCommands {
  private static final StatisticsTemplate STATISTICS =
      StatisticsTemplate.measured(
          "statistics.txt",
          Set.of(
              "failed_best_practices",
              "cluster_size",
              "cluster_key",
              "cluster_generation",
              "cluster_principal",
              "paxos_principal",
              "cluster_integrity",
              "cluster_is_member",
              "cluster_duplicate_nodes",
              "cluster_clock_skew_ms",
              "cluster_clock_skew_outliers",
              "heartbeat_connections",
              "uptime",
              "objects",
              "client_connections",
              "client_connections_opened",
              "client_connections_closed",
              "info_complete",
              "time_since_rebalance",
              "migrate_allowed",
              "migrate_partitions_remaining"));
  private static final long MILLIS = 1_000;

  private final Mesh mesh;
  private final Server server;
  private final Connections connections;
  private final String failsBestPractices;
  private final TreeMap<String, NamespaceReport> namespaces = new TreeMap<>();

  StatisticsCommands(Mesh mesh, Server server, Connections connections) {
    this.mesh = mesh;
    this.server = server;
    this.connections = connections;
    this.failsBestPractices =
        Boolean.toString(
            !server
                .startParameters()
                .conf()
                .failedBestPractices(server.startParameters().host())
                .isEmpty());
  }

  void addTo(Commands commands) {
    commands
        .add("statistics", _ -> statistics())
        .add("namespace", command -> namespace(command.word(0)))
        .constant("get-stats", "");
  }

  private String statistics() {
    ClusterView clusterView = server.clusterView();
    Map<String, String> live = new TreeMap<>();
    live.put("failed_best_practices", failsBestPractices);
    live.put("cluster_size", Integer.toString(clusterView.size()));
    live.put("cluster_key", clusterView.key());
    live.put("cluster_generation", Integer.toString(clusterView.clusterGeneration()));
    live.put("cluster_principal", clusterView.principal());
    live.put("paxos_principal", clusterView.principal());
    live.put("cluster_integrity", Boolean.toString(clusterView.hasIntegrity()));
    live.put("cluster_is_member", Boolean.toString(clusterView.isMember()));
    live.put("cluster_duplicate_nodes", ids(clusterView.duplicates()));
    long skew = server.clusterSkew().toMillis();
    live.put("cluster_clock_skew_ms", Long.toString(skew));
    live.put("cluster_clock_skew_outliers", ids(skew == 0 ? List.of() : server.clockOutliers()));
    live.put(
        "heartbeat_connections",
        Integer.toString(Math.max(0, server.connectedServers().size() - 1)));
    live.put("uptime", Long.toString((now() - server.started()) / MILLIS));
    live.put("objects", Integer.toString(objects()));
    live.put("client_connections", Long.toString(connections.open()));
    live.put("client_connections_opened", Long.toString(connections.opened()));
    live.put("client_connections_closed", Long.toString(connections.closed()));
    live.put("info_complete", Long.toString(connections.requests()));
    live.put("time_since_rebalance", Long.toString(sinceRebalance(clusterView)));
    live.put("migrate_allowed", Boolean.toString(clusterView.migrateAllowed()));
    live.put("migrate_partitions_remaining", Integer.toString(remaining(clusterView)));
    return STATISTICS.with(live);
  }

  private static String ids(List<NodeId> nodes) {
    return nodes.isEmpty()
        ? "null"
        : nodes.stream().map(Object::toString).collect(Collectors.joining(","));
  }

  private int objects() {
    return server.namespaces().stream()
        .mapToInt(nodeNamespace -> nodeNamespace.objects().all())
        .sum();
  }

  private long sinceRebalance(ClusterView clusterView) {
    return clusterView.rebalances() == 0 ? 0 : (now() - clusterView.rebalancedAt()) / MILLIS;
  }

  /** Reports 0 while migrations are not allowed, even if some are due. */
  private int remaining(ClusterView clusterView) {
    return clusterView.migrateAllowed()
        ? server.namespaces().stream()
            .mapToInt(nodeNamespace -> nodeNamespace.counters().remaining())
            .sum()
        : 0;
  }

  private long now() {
    return mesh.time().now();
  }

  /**
   * Returns a namespace's statistics. For an unknown namespace, the response is {@code
   * type=unknown} instead of the usual {@code ERROR} text.
   */
  private String namespace(String name) {
    return server
        .nodeNamespace(name)
        .map(
            (NodeNamespace nodeNamespace) ->
                namespaces
                    .computeIfAbsent(name, _ -> new NamespaceReport(server, nodeNamespace))
                    .text(now()))
        .orElse("type=unknown");
  }
}
