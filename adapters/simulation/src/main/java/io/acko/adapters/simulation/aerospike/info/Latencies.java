package io.acko.adapters.simulation.aerospike.info;

import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.data.RequestRates;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The {@code latencies} command. It reports the rates of the requests that the simulated server has
 * served, and always zero latency.
 */
final class Latencies {
  private static final List<String> KINDS =
      List.of(
          "read",
          "write",
          "udf",
          "batch-sub-read",
          "batch-sub-write",
          "batch-sub-udf",
          "pi-query",
          "si-query");

  /** The percentages above each latency threshold. */
  private static final String SHARES = ",0.00".repeat(17);

  private static final double MILLIS = 1_000;

  private final Mesh mesh;
  private final Server server;

  Latencies(Mesh mesh, Server server) {
    this.mesh = mesh;
    this.server = server;
  }

  void addTo(Commands commands) {
    commands.add("latencies", this::answer);
  }

  private String answer(Command command) {
    Optional<String> asked = command.parameter("hist");
    TreeMap<String, String> known = known();
    List<String> all = names();
    if (asked.isPresent()) {
      String name = asked.get();
      return all.contains(name) || name.equals("info")
          ? name + ":" + known.getOrDefault(name, "")
          : "ERROR:4:bad hist name";
    }
    return all.stream()
        .map(name -> name + ":" + known.getOrDefault(name, ""))
        .collect(Collectors.joining(";"));
  }

  private List<String> names() {
    List<String> names = new ArrayList<>(List.of("batch-index"));
    for (NodeNamespace nodeNamespace : server.namespaces()) {
      KINDS.forEach(kind -> names.add(name(nodeNamespace, kind)));
    }
    return names;
  }

  private static String name(NodeNamespace nodeNamespace, String kind) {
    return "{" + nodeNamespace.namespace() + "}-" + kind;
  }

  /** Returns the histograms that have data, by name. */
  private TreeMap<String, String> known() {
    long tick = server.tick(mesh.time().now());
    String unit =
        server.settings().service().get("microsecond-histograms").equals(Optional.of("true"))
            ? "usec"
            : "msec";
    TreeMap<String, String> known = new TreeMap<>();
    for (NodeNamespace nodeNamespace : server.namespaces()) {
      for (RequestRates.Kind kind : RequestRates.Kind.values()) {
        if (nodeNamespace.workload().isKnown(kind, tick)) {
          double rate =
              nodeNamespace.workload().lastWhole(kind, tick) * MILLIS / server.tickMillis();
          known.put(
              name(nodeNamespace, kind.name().toLowerCase(Locale.ROOT)),
              unit + "," + String.format(Locale.ROOT, "%.1f", rate) + SHARES);
        }
      }
    }
    return known;
  }
}
