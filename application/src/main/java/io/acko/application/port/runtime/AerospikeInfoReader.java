package io.acko.application.port.runtime;

import io.acko.domain.api.Provisional;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.AgentState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Reads the state of Aerospike nodes with info commands. */
@Provisional
public interface AerospikeInfoReader {

  /**
   * Queries all nodes in parallel. Never throws.
   *
   * @param nodes the nodes that should form one cluster. Their number is passed to the info command
   *     {@code cluster-stable} as the expected cluster size
   * @param timeout the timeout for all nodes together
   * @return one reading per pod
   */
  SortedMap<String, Reading<AerospikeNodeInfo>> read(
      List<AerospikeEndpoint> nodes, Duration timeout);

  /**
   * Queries the agents of pods in parallel. Never throws. Without their states, the status explains
   * less and a restart does not wait for a pod's doubt, so an implementation need not override this
   * method.
   *
   * @return the state of each agent that has responded, by pod name
   */
  default Map<String, AgentState> readAgents(List<AerospikeEndpoint> agents, Duration timeout) {
    return Map.of();
  }
}
