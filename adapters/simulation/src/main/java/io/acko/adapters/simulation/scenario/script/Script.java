package io.acko.adapters.simulation.scenario.script;

import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.util.List;

/**
 * A parsed scenario file.
 *
 * @param spec the initial spec with defaults applied
 * @param nodes the number of Kubernetes nodes
 * @param migrationSlowdown multiplies the duration of migrations
 * @param writers the client workloads
 * @param limit the maximum virtual time
 * @param events the events, in order
 */
public record Script(
    ClusterKey cluster,
    JsonObject spec,
    long seed,
    int nodes,
    int migrationSlowdown,
    List<Writer> writers,
    Duration limit,
    List<ScriptEvent> events) {
  /** Nodes are named by letters. */
  public static final int MAX_NODES = 26;

  public Script {
    writers = List.copyOf(writers);
    events = List.copyOf(events);
  }

  public Script withSeed(long another) {
    return new Script(cluster, spec, another, nodes, migrationSlowdown, writers, limit, events);
  }

  /**
   * A client workload.
   *
   * @param pause the time between writes
   */
  public record Writer(String namespace, int keys, Duration pause) {}
}
