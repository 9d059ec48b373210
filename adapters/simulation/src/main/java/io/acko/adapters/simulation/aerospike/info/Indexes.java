package io.acko.adapters.simulation.aerospike.info;

import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.data.SystemMetadata;
import io.acko.adapters.simulation.aerospike.data.SystemMetadata.Module;
import io.acko.adapters.simulation.aerospike.data.TtlHistogram;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Info commands for secondary indexes. */
final class Indexes {
  private static final List<String> HISTOGRAMS =
      List.of("ttl", "object-size", "object-size-linear");
  private static final List<String> TYPES = List.of("numeric", "string", "blob", "geo2dsphere");

  private record Index(String namespace, String set, String name, String bin, String type) {
    @Override
    public String toString() {
      return "ns="
          + namespace
          + ":indexname="
          + name
          + ":set="
          + set
          + ":bin="
          + bin
          + ":type="
          + type
          + ":indextype=default:context=null:exp=null:state=RW";
    }
  }

  private final Mesh mesh;
  private final Server server;

  Indexes(Mesh mesh, Server server) {
    this.mesh = mesh;
    this.server = server;
  }

  void addTo(Commands commands) {
    commands
        .add("sindex-list", this::list)
        .add("sindex-create", this::create)
        .add("sindex-delete", this::delete)
        .add("sindex-exists", command -> Boolean.toString(exists(key(command))))
        .add("sindex-stat", this::statistics)
        .add("sindex", this::old)
        .add("histogram", this::histogram)
        .add("index-pressure", _ -> pressure());
  }

  private String list(Command command) {
    Optional<String> namespace = command.parameter("namespace");
    if (namespace.filter(name -> server.nodeNamespace(name).isEmpty()).isPresent()) {
      return Commands.UNKNOWN_NAMESPACE + ";" + Commands.UNKNOWN_NAMESPACE;
    }
    return definitions(namespace.map(name -> name + "/").orElse(""))
        .collect(Collectors.joining(";"));
  }

  private Stream<String> definitions(String keyPrefix) {
    return server.metadata().entries(Module.SINDEX).stream()
        .filter(index -> index.key().startsWith(keyPrefix))
        .map(SystemMetadata.Entry::value);
  }

  private boolean exists(String key) {
    return server.metadata().get(Module.SINDEX, key).isPresent();
  }

  private String create(Command command) {
    Optional<String> unnamed =
        Command.namespaceError(command.namespace()).or(() -> command.missing("indexname"));
    if (unnamed.isPresent()) {
      return unnamed.get();
    }
    if (command.parameter("type").isEmpty() && command.parameter("indexdata").isEmpty()) {
      return "ERROR:4:both 'indexdata' and 'type' are missing";
    }
    String type = command.parameter("type").orElse("numeric");
    if (!TYPES.contains(type)) {
      return "ERROR:4:bad 'type' - must be one of 'numeric', 'string', 'blob', 'geo2dsphere'";
    }
    String namespace = command.parameter("namespace").orElse("");
    String name = command.parameter("indexname").orElse("");
    String set = command.parameter("set").orElse("");
    if (server.nodeNamespace(namespace).isPresent()) {
      Index index = new Index(namespace, set, name, command.parameter("bin").orElse(""), type);
      mesh.setMetadata(server, Module.SINDEX, key(command), Optional.of(index.toString()));
    }
    return "ok";
  }

  private String delete(Command command) {
    Optional<String> missing = Command.namespaceError(command.namespace());
    if (missing.isEmpty()) {
      mesh.setMetadata(server, Module.SINDEX, key(command), Optional.empty());
    }
    return missing.orElse("ok");
  }

  private String statistics(Command command) {
    return exists(key(command))
        ? "entries=0;used_bytes=16777216;entries_per_bval=0;entries_per_rec=0;load_pct=100"
            + ";load_time=0;stat_gc_recs=0"
        : "ERROR:201:no index";
  }

  /** Answers the path form {@code sindex/NAMESPACE/INDEX}. It only checks that the names exist. */
  private String old(Command command) {
    if (server.nodeNamespace(command.word(0)).isEmpty()) {
      return "ns_type=unknown";
    }
    String key = command.word(0) + "/" + command.word(1);
    return command.path().size() > 1 && !exists(key) ? "ERROR:201:no index" : "";
  }

  private Optional<String> ttlHistogram(Command command) {
    if (!command.parameter("type").equals(Optional.of("ttl"))) {
      return Optional.empty();
    }
    return command
        .namespace()
        .flatMap(server::nodeNamespace)
        .flatMap(NodeNamespace::ttlHistogram)
        .map(TtlHistogram::text);
  }

  private String histogram(Command command) {
    return Command.namespaceError(command.namespace())
        .or(() -> command.missing("type"))
        .or(() -> ttlHistogram(command))
        .orElseGet(
            () ->
                HISTOGRAMS.contains(command.parameter("type").orElse(""))
                    ? ""
                    : "ERROR:4:unknown hist name");
  }

  /** Returns the number of indexes on a set. */
  long over(String namespace, String set) {
    return definitions(namespace + "/")
        .filter(index -> index.contains(":set=" + set + ":"))
        .count();
  }

  private String pressure() {
    return server.namespaces().stream()
        .map(nodeNamespace -> nodeNamespace.namespace() + ":0:0")
        .collect(Collectors.joining(";"));
  }

  private static String key(Command command) {
    return command.parameter("namespace").orElse("")
        + "/"
        + command.parameter("indexname").orElse("");
  }
}
