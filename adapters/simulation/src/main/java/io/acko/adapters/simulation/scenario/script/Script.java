package io.acko.adapters.simulation.scenario.script;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A built-in run of {@code acko simulate}.
 *
 * @param spec the initial spec with defaults applied
 * @param templates the template specs by name
 * @param fillPercent how full the storage is at the start
 * @param nodes the number of Kubernetes nodes
 * @param migrationSlowdown multiplies the duration of migrations
 * @param writers the client workloads
 * @param limit the maximum virtual time
 * @param events the events, in order
 */
public record Script(
    ClusterKey cluster,
    JsonObject spec,
    Map<String, JsonObject> templates,
    long seed,
    int nodes,
    int fillPercent,
    int migrationSlowdown,
    List<Writer> writers,
    Duration limit,
    List<ScriptEvent> events) {
  /** The Kubernetes nodes are named {@code host-a} to {@code host-z}, which limits their number. */
  public static final int MAX_NODES = 26;

  public Script {
    writers = List.copyOf(writers);
    events = List.copyOf(events);
    templates = Collections.unmodifiableMap(new TreeMap<>(templates));
  }

  /**
   * A client workload.
   *
   * @param pause the time between writes
   * @param deletes how many further records the client writes and deletes before the first event
   */
  public record Writer(String namespace, int keys, Duration pause, int deletes) {
    private static final int DEFAULT_KEYS = 100;

    /** Returns the default clients of a spec, with the number of deletes for each namespace. */
    public static List<Writer> forEachNamespace(JsonObject spec, Map<String, Integer> deletes) {
      return ServerConfig.namespaceNames(ClusterSpec.read(spec)).stream()
          .map(
              name ->
                  new Writer(
                      name, DEFAULT_KEYS, Duration.ofSeconds(1), deletes.getOrDefault(name, 0)))
          .toList();
    }
  }
}
