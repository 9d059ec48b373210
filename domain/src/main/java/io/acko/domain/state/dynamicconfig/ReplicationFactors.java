package io.acko.domain.state.dynamicconfig;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.conffile.ConfParseResult;
import io.acko.domain.aerospike.conffile.ConfParser;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.diff.SetConfigCommand;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.spec.ClusterSpec;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Replication factors by namespace: those that are wanted, those a server is set to, or those a
 * server would start with.
 */
public record ReplicationFactors(SortedMap<String, Integer> byNamespace) {
  /** What a server takes if its file names none (8.1.2). */
  private static final int SERVERS_OWN = 2;

  static final String NAME = "replication-factor";

  public ReplicationFactors {
    byNamespace = ImmutableSortedMap.copyOf(byNamespace);
  }

  /** Those that a spec wants. */
  public static ReplicationFactors of(ClusterSpec spec) {
    SortedMap<String, Integer> factors = new TreeMap<>();
    spec.racks().stream()
        .flatMap(rack -> ServerConfig.of(spec, rack).document().stream())
        .flatMap(config -> config.list("namespaces").maps().stream())
        .forEach(
            namespace ->
                factors.put(
                    namespace.text("name").orElse(""),
                    namespace.get(NAME).flatMap(JsonValue::asInteger).orElse(SERVERS_OWN)));
    return new ReplicationFactors(factors);
  }

  /**
   * Those that the file in the data of a ConfigMap gives a server that starts with it; none if no
   * server starts with it.
   */
  public static ReplicationFactors inFile(JsonObject data) {
    return switch (ConfParser.parse(data.text("aerospike.conf").orElse(""))) {
      case ConfParseResult.Read(ConfFile conf) -> of(conf.blocks("namespace"));
      case ConfParseResult.Unreadable _ -> new ReplicationFactors(Collections.emptySortedMap());
    };
  }

  private static ReplicationFactors of(List<ConfBlock> namespaces) {
    SortedMap<String, Integer> factors = new TreeMap<>();
    namespaces.forEach(
        namespace -> factors.put(String.join(" ", namespace.label()), factor(namespace)));
    return new ReplicationFactors(factors);
  }

  private static int factor(ConfBlock namespace) {
    return namespace
        .values(NAME)
        .filter(values -> values.size() == 1 && values.getFirst().matches("\\d{1,3}"))
        .map(values -> Integer.parseInt(values.getFirst()))
        .orElse(SERVERS_OWN);
  }

  /** Those that a running server is set to; unknown if one of them is. */
  public static Reading<ReplicationFactors> of(AerospikeNodeInfo node) {
    return node.namespaces().then(ReplicationFactors::of);
  }

  private static Reading<ReplicationFactors> of(Map<String, ObservedNamespace> namespaces) {
    Reading<SortedMap<String, Integer>> factors = new Reading.Known<>(new TreeMap<>());
    for (Map.Entry<String, ObservedNamespace> one : namespaces.entrySet()) {
      factors =
          factors.then(
              known ->
                  one.getValue()
                      .wantedReplicationFactor()
                      .map(
                          factor -> {
                            SortedMap<String, Integer> more = new TreeMap<>(known);
                            more.put(one.getKey(), factor);
                            return more;
                          }));
    }
    return factors.map(ReplicationFactors::new);
  }

  /**
   * How many pods others may evict at once: one less than the fewest copies, but one at least, or
   * no host could ever be drained.
   */
  public int evictable() {
    return Math.max(1, byNamespace.values().stream().min(Integer::compare).orElse(1) - 1);
  }

  public Set<String> namespaces() {
    return byNamespace.keySet();
  }

  /** The namespaces that have one copy here and several there. */
  public Stream<String> singleUnlike(ReplicationFactors others) {
    return byNamespace.entrySet().stream()
        .filter(one -> one.getValue() == 1 && others.byNamespace.getOrDefault(one.getKey(), 1) > 1)
        .map(Map.Entry::getKey);
  }

  /** Whether a namespace that both have has another factor there. */
  public boolean differFrom(ReplicationFactors others) {
    return !orders(others).isEmpty();
  }

  /** What a server that has those others is told to have these. */
  public List<AdminCommand> orders(ReplicationFactors others) {
    return byNamespace.entrySet().stream()
        .filter(
            one ->
                !one.getValue()
                    .equals(others.byNamespace.getOrDefault(one.getKey(), one.getValue())))
        .<AdminCommand>map(one -> new AdminCommand.SetConfig(command(one.getKey(), one.getValue())))
        .toList();
  }

  private static SetConfigCommand command(String namespace, int factor) {
    return new SetConfigCommand(
        "set-config:context=namespace;namespace=" + namespace + ";" + NAME + "=" + factor);
  }
}
