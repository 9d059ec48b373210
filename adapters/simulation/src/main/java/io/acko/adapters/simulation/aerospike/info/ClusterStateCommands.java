package io.acko.adapters.simulation.aerospike.info;

import io.acko.adapters.simulation.aerospike.data.NodeId;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.data.PartitionTable;
import io.acko.adapters.simulation.aerospike.server.ClusterView;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Info commands for cluster stability, membership and partition maps. */
final class ClusterStateCommands {
  private static final int LONGEST_SIZE = 3;
  private static final Pattern DIGITS = Pattern.compile("[0-9]+");
  private static final String UNSTABLE = "ERROR:7:unstable cluster";

  private final Mesh mesh;
  private final Server server;

  ClusterStateCommands(Mesh mesh, Server server) {
    this.mesh = mesh;
    this.server = server;
  }

  void addTo(Commands commands) {
    ClusterView clusterView = server.clusterView();
    commands
        .add("cluster-stable", this::stable)
        .add("recluster", _ -> mesh.recluster(server))
        .add("get-sl", _ -> succession())
        .add("partition-generation", _ -> Integer.toString(clusterView.partitionGeneration()))
        .add("rebalance-generation", _ -> Integer.toString(clusterView.rebalances()))
        .add("replicas", this::replicas)
        .add("replicas-all", _ -> maps(/* all= */ true))
        .add("replicas-master", _ -> maps(/* all= */ false))
        .add("partition-info", _ -> new PartitionInfo(server).toString())
        .constant("health-outliers", "")
        .constant("health-stats", "");
    for (String dump : "cluster hb fabric migrates skew hlc rw".split(" ")) {
      commands.add("dump-" + dump, ClusterStateCommands::dump);
    }
  }

  private static String dump(Command command) {
    String verbose = command.parameter("verbose").orElse("false");
    return verbose.equals("true") || verbose.equals("false")
        ? "ok"
        : "ERROR:4:'verbose' may be either 'true' or 'false'";
  }

  private String succession() {
    return server.clusterView().isMember()
        ? server.clusterView().succession().stream()
            .map(NodeId::toString)
            .collect(Collectors.joining(","))
        : "";
  }

  /** Returns the cluster key, or the first failed check. */
  private String stable(Command command) {
    ClusterView clusterView = server.clusterView();
    if (!clusterView.migrateAllowed()) {
      return UNSTABLE;
    }
    return command
        .parameter("size")
        .flatMap(size -> wrongSize(size, clusterView.size()))
        .or(() -> unfinished(command))
        .orElseGet(clusterView::key);
  }

  private static Optional<String> wrongSize(String size, int actual) {
    if (size.isEmpty()) {
      return Optional.of("ERROR:4:missing 'size' value");
    }
    if (size.length() > LONGEST_SIZE) {
      return Optional.of("ERROR:4:'size' value too long");
    }
    if (!DIGITS.matcher(size).matches()) {
      return Optional.of("ERROR:4:bad size");
    }
    return Integer.parseInt(size) == actual
        ? Optional.empty()
        : Optional.of("ERROR:7:cluster not specified size");
  }

  private Optional<String> unfinished(Command command) {
    String ignore = command.parameter("ignore-migrations").orElse("false");
    if (!ignore.equals("true") && !ignore.equals("false")) {
      return Optional.of("ERROR:4:bad ignore migrations");
    }
    if (ignore.equals("true")) {
      return Optional.empty();
    }
    Optional<String> namespace = command.namespace();
    if (namespace.filter(String::isEmpty).isPresent()) {
      return Command.namespaceError(namespace);
    }
    if (namespace.filter(name -> server.nodeNamespace(name).isEmpty()).isPresent()) {
      return Optional.of(Commands.UNKNOWN_NAMESPACE);
    }
    boolean moving =
        server.namespaces().stream()
            .filter(nodeNamespace -> namespace.map(nodeNamespace.namespace()::equals).orElse(true))
            .anyMatch(nodeNamespace -> nodeNamespace.counters().remaining() > 0);
    return moving || server.clusterView().isAbandoned() ? Optional.of(UNSTABLE) : Optional.empty();
  }

  private String replicas(Command command) {
    String max = command.parameter("max").orElse("8");
    if (!max.matches("[1-9][0-9]?")) {
      return "ERROR:4:bad max";
    }
    return server.namespaces().stream()
        .map(
            nodeNamespace ->
                nodeNamespace.namespace() + ":0," + bitmaps(nodeNamespace, Integer.parseInt(max)))
        .collect(Collectors.joining(";"));
  }

  private String maps(boolean all) {
    return server.namespaces().stream()
        .map(
            nodeNamespace ->
                nodeNamespace.namespace()
                    + ":"
                    + (all ? bitmaps(nodeNamespace, 8) : map(nodeNamespace, 0)))
        .collect(Collectors.joining(";"));
  }

  private static String bitmaps(NodeNamespace nodeNamespace, int max) {
    PartitionTable table = nodeNamespace.partitionTable();
    int copies = table == null ? 1 : table.replicas();
    StringBuilder text = new StringBuilder().append(copies);
    for (int copy = 0; copy < Math.min(max, copies); copy++) {
      text.append(',').append(map(nodeNamespace, copy));
    }
    return text.toString();
  }

  private static String map(NodeNamespace nodeNamespace, int copy) {
    PartitionTable table = nodeNamespace.partitionTable();
    return table == null
        ? Base64.getEncoder().encodeToString(new byte[(nodeNamespace.partitions() + 7) / 8])
        : table.bitmap(nodeNamespace, copy);
  }
}
