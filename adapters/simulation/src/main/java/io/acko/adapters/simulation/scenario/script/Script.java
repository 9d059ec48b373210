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
 * @param slower multiplies the duration of migrations
 * @param writers the client workloads
 * @param limit the maximum virtual time
 * @param cues the events, in order
 */
public record Script(
    ClusterKey cluster,
    JsonObject spec,
    long seed,
    int nodes,
    int slower,
    List<Writer> writers,
    Duration limit,
    List<ScriptEvent> cues) {
  /** Nodes are named by letters. */
  public static final int MOST_NODES = 26;

  public Script {
    writers = List.copyOf(writers);
    cues = List.copyOf(cues);
  }

  public Script withSeed(long another) {
    return new Script(cluster, spec, another, nodes, slower, writers, limit, cues);
  }

  /**
   * A client workload.
   *
   * @param pause the time between writes
   */
  public record Writer(String namespace, int keys, Duration pause) {}
}
