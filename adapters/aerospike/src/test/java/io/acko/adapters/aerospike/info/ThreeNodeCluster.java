package io.acko.adapters.aerospike.info;

import io.acko.domain.observation.AerospikeEndpoint;
import java.time.Duration;
import java.util.List;

/**
 * A stable cluster of three nodes with the IDs {@link #NODES} and an empty namespace {@code test}.
 */
interface ThreeNodeCluster extends AutoCloseable {
  List<String> NODES = List.of("A1", "A2", "A3");

  List<AerospikeEndpoint> addresses();

  /** Makes a node accept connections without responding. */
  void mute(AerospikeEndpoint server);

  /** Returns the request timeout for these nodes. */
  Duration timeout();

  @Override
  void close();
}
