package io.acko.domain.state.dynamicconfig;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.conffile.ConfParser;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.diff.ParameterChange;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.GetConfigContext;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.NamespaceSections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Replication factors by namespace, taken from a spec, a ConfigMap or a running node. */
public record ReplicationFactors(SortedMap<String, Integer> byNamespace) {
  /** The server's default (8.1.2). */
  private static final int SERVER_DEFAULT = 2;

  static final String NAME = "replication-factor";

  public ReplicationFactors {
    byNamespace = ImmutableSortedMap.copyOf(byNamespace);
  }

  /** Returns the desired factors. */
  public static ReplicationFactors of(ClusterSpec spec) {
    SortedMap<String, Integer> factors = new TreeMap<>();
    ServerConfig.ofRacks(spec)
        .flatMap(config -> config.document().stream())
        .flatMap(NamespaceSections::in)
        .forEach(
            namespace ->
                factors.put(
                    namespace.text("name").orElse(""),
                    ServerConfig.parameter(namespace, NAME)
                        .flatMap(JsonValue::asInteger)
                        .orElse(SERVER_DEFAULT)));
    return new ReplicationFactors(factors);
  }

  /** Returns the factors in the data of a ConfigMap; none if its file cannot be parsed. */
  public static ReplicationFactors inFile(JsonObject data) {
    Reading<ConfFile> file =
        ConfParser.parse(data.text(PersistedKey.AEROSPIKE_CONF.key()).orElse(""));
    return of(file.known().map(conf -> conf.blocks("namespace")).orElse(List.of()));
  }

  private static ReplicationFactors of(List<ConfBlock> namespaces) {
    SortedMap<String, Integer> factors = new TreeMap<>();
    namespaces.forEach(
        namespace -> factors.put(String.join(" ", namespace.label()), factorOf(namespace)));
    return new ReplicationFactors(factors);
  }

  /** Returns the factor in the block of a namespace. */
  public static int factorOf(ConfBlock namespace) {
    return namespace
        .values(NAME)
        .filter(values -> values.size() == 1 && values.getFirst().matches("\\d{1,3}"))
        .map(values -> Integer.parseInt(values.getFirst()))
        .orElse(SERVER_DEFAULT);
  }

  /** Returns the configured factors of a running node; unknown if any factor is unknown. */
  public static Reading<ReplicationFactors> of(AerospikeNodeInfo node) {
    return node.namespaces().flatMap(ReplicationFactors::of);
  }

  private static Reading<ReplicationFactors> of(Map<String, ObservedNamespace> namespaces) {
    SortedMap<String, Integer> factors = new TreeMap<>();
    for (Map.Entry<String, ObservedNamespace> one : namespaces.entrySet()) {
      switch (one.getValue().configuredReplicationFactor()) {
        case Reading.Known(Integer factor) -> factors.put(one.getKey(), factor);
        case Reading.Unknown(String why) -> {
          return new Reading.Unknown<>(why);
        }
      }
    }
    return new Reading.Known<>(new ReplicationFactors(factors));
  }

  /**
   * Returns how many pods may be evicted at once: the smallest factor minus one. The result is at
   * least 1, because otherwise no Kubernetes node could be drained.
   */
  public int evictable() {
    return Math.max(1, byNamespace.values().stream().min(Integer::compare).orElse(1) - 1);
  }

  public Set<String> namespaces() {
    return byNamespace.keySet();
  }

  /** Returns whether the changed parameter is a replication factor. */
  static boolean isFactor(ParameterChange change) {
    return change.path().endsWith(" " + NAME);
  }

  /** Returns whether a namespace has one factor here and a different factor in {@code others}. */
  public boolean differFrom(ReplicationFactors others) {
    return !commandsFrom(others).isEmpty();
  }

  /** Returns the commands that change a node from {@code others} to these factors. */
  public List<AdminCommand> commandsFrom(ReplicationFactors others) {
    return byNamespace.entrySet().stream()
        .filter(
            one ->
                !one.getValue()
                    .equals(others.byNamespace.getOrDefault(one.getKey(), one.getValue())))
        .<AdminCommand>map(one -> new AdminCommand.SetConfig(command(one.getKey(), one.getValue())))
        .toList();
  }

  private static SetConfigCommand command(String namespace, int factor) {
    return SetConfigCommand.of(new GetConfigContext.Namespace(namespace), NAME, factor);
  }
}
