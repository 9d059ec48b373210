package io.acko.domain.aerospike.config;

import io.acko.domain.failure.Reading;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;

/**
 * The stable Aerospike node id of a pod, derived from its rack and ordinal.
 *
 * <p>By default the server derives its id from the MAC address, so a recreated pod would be a new
 * node and all its partitions would migrate.
 *
 * <p>The id starts with the hex digits {@code AC}, so it is never zero. It also never equals an id
 * that the server generates. The top 16 bits of a generated id are a port number of at least 1024
 * (server 8.1.2), whereas here they are 0x00AC, which is 172.
 */
public record AerospikeNodeId(int rack, int ordinal) {

  /** The placeholder in {@code aerospike.conf} that the pod's init container replaces. */
  public static final String PLACEHOLDER = "MY_NODE_ID";

  /** The {@code printf} format of the id, for rack and ordinal. */
  public static final String FORMAT = "AC%08X%04X";

  /**
   * Returns the ID with which a pod starts. The ID is unknown if the server derives it from {@code
   * node-id-interface}.
   */
  public static Reading<String> assigned(ClusterSpec spec, Rack rack, int ordinal) {
    if (ServerConfig.of(spec, rack).derivesNodeId()) {
      return new Reading.Unknown<>("derived from node-id-interface");
    }
    return new Reading.Known<>(new AerospikeNodeId(rack.id(), ordinal).text());
  }

  /** Returns the id as the server prints it. */
  public String text() {
    return FORMAT.formatted(rack, ordinal);
  }
}
