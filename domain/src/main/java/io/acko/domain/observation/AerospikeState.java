package io.acko.domain.observation;

import io.acko.domain.failure.Reading;
import io.acko.domain.json.ImmutableSortedMap;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What one reconcile has read from the Aerospike nodes.
 *
 * @param nodes the info responses by pod name; a pod that was not queried has no entry
 * @param settings the runtime values of the parameters that are being changed dynamically
 * @param firstKeyReading since when all nodes have reported their present cluster key
 * @param migrationReading since when the nodes have reported their present migration counts
 * @param service how the servers refuse requests or drop records
 * @param agents the states of the agents that were asked and have responded, by pod name
 */
public record AerospikeState(
    SortedMap<String, Reading<AerospikeNodeInfo>> nodes,
    ObservedRuntimeConfig settings,
    Optional<FirstKeyReading> firstKeyReading,
    Optional<MigrationReading> migrationReading,
    ServiceState service,
    Map<String, AgentState> agents) {
  static final AerospikeState NOT_QUERIED =
      new AerospikeState(
          Collections.emptySortedMap(),
          ObservedRuntimeConfig.NOT_QUERIED,
          Optional.empty(),
          Optional.empty(),
          ServiceState.NONE,
          Map.of());

  public AerospikeState {
    nodes = ImmutableSortedMap.copyOf(nodes);
    agents = Map.copyOf(agents);
  }
}
