package io.acko.application.port.runtime;

import io.acko.domain.api.Provisional;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import java.time.Duration;
import java.util.List;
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
}
