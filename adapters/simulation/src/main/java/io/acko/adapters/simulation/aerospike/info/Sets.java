package io.acko.adapters.simulation.aerospike.info;

import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.Server;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Info commands for sets. */
final class Sets {
  private final Server server;
  private final Indexes indexes;

  Sets(Server server, Indexes indexes) {
    this.server = server;
    this.indexes = indexes;
  }

  void addTo(Commands commands) {
    commands.add("sets", this::answer);
  }

  private String answer(Command command) {
    String namespace = command.word(0);
    if (namespace.isEmpty()) {
      return server.namespaces().stream().map(this::all).collect(Collectors.joining());
    }
    return server
        .nodeNamespace(namespace)
        .map(
            nodeNamespace ->
                command.path().size() > 1
                    ? one(nodeNamespace, command.word(1))
                    : all(nodeNamespace))
        .orElse("ns_type=unknown");
  }

  private String all(NodeNamespace nodeNamespace) {
    SortedMap<String, Integer> records = nodeNamespace.sets();
    return names(nodeNamespace, records).stream()
        .map(
            set ->
                "ns="
                    + nodeNamespace.namespace()
                    + ":set="
                    + set
                    + ":"
                    + describe(nodeNamespace, set, records)
                    + ";")
        .collect(Collectors.joining());
  }

  /** Returns a set's statistics without its name, or an empty string if it does not exist. */
  private String one(NodeNamespace nodeNamespace, String set) {
    SortedMap<String, Integer> records = nodeNamespace.sets();
    return names(nodeNamespace, records).contains(set)
        ? describe(nodeNamespace, set, records) + ";"
        : "";
  }

  private TreeSet<String> names(NodeNamespace nodeNamespace, SortedMap<String, Integer> records) {
    TreeSet<String> names = new TreeSet<>(records.keySet());
    names.addAll(server.settings().sets(nodeNamespace.namespace()).keySet());
    return names;
  }

  private String describe(
      NodeNamespace nodeNamespace, String set, SortedMap<String, Integer> records) {
    String namespace = nodeNamespace.namespace();
    int objects = records.getOrDefault(set, 0);
    return String.join(
        ":",
        List.of(
            "objects=" + objects,
            "tombstones=0",
            "data_used_bytes=" + objects * server.recordBytes(),
            "truncate_lut=" + nodeNamespace.truncationMark(set),
            "sindexes=" + indexes.over(namespace, set),
            "index_populating=false",
            "truncating=false",
            server.settings().setOrDefaults(namespace, set).toString().replace(';', ':')));
  }
}
