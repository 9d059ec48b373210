package io.acko.domain.aerospike.config;

import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Computes Aerospike node IDs that put the two replicas of every partition into different racks
 * (ADR 0091).
 *
 * <p>Community Edition ignores racks when it places replicas. It orders the nodes for each
 * partition by the FNV-1a hash of their IDs (server 8.1.2). Two nodes with the same hash are always
 * neighbours in that order, so with replication factor 2 they hold the same partitions. This class
 * therefore pairs pods from different racks, and gives each pair two IDs with the same hash.
 */
public final class PairedNodeIds {
  /** The variable of the init container that lists the IDs of a rack's pods by ordinal. */
  public static final String VARIABLE = "NODE_IDS";

  private static final long FNV_OFFSET = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;

  /**
   * The differences from which the second ID of a pair is built. One difference is added to the
   * state of the hash at each byte. After the last byte the differences cancel out, so both IDs
   * have the same hash.
   */
  private static final List<Integer> DIFFERENCES = List.of(-131, 138, 113, -44, 58, -28, -54, 16);

  private PairedNodeIds() {}

  /**
   * Returns the IDs of a rack's pods by ordinal. The list is empty unless {@code replicaPlacement}
   * is {@code AcrossRacks}. Pods are paired in the order in which a scale-up adds them, so scaling
   * changes no ID.
   */
  public static List<String> of(ClusterSpec spec, Rack rack) {
    List<Integer> racks = spec.racks().stream().map(Rack::id).toList();
    if (!spec.rackConfig().acrossRacks() || !racks.contains(rack.id())) {
      return List.of();
    }
    return IntStream.iterate(
            racks.indexOf(rack.id()),
            slot -> slot < ClusterSpec.MAX_SIZE,
            slot -> slot + racks.size())
        .mapToObj(slot -> id(slot, racks))
        .toList();
  }

  /**
   * Returns the number by which to divide the total data, including all replicas, to get the data
   * on the fullest of these Aerospike nodes.
   *
   * <p>The result is the number of nodes if the data is spread evenly. That is so in each of these
   * cases:
   *
   * <ul>
   *   <li>No nodes are paired.
   *   <li>All nodes are paired, and there are two replicas.
   *   <li>There are no more nodes than replicas.
   * </ul>
   *
   * <p>Otherwise the result is one less. For example, when a node lacks its partner, only one node
   * of each other pair takes over replicas. With two replicas on one pair and one single node, the
   * result is therefore 2.
   */
  public static int shares(List<Reading<String>> nodeIds, int replicas) {
    List<Long> hashes =
        nodeIds.stream()
            .flatMap(id -> id.known().stream())
            .map(id -> hash(new BigInteger(id, 16).longValue()))
            .toList();
    int pairs = hashes.size() - Set.copyOf(hashes).size();
    boolean even = pairs == 0 || (2 * pairs == nodeIds.size() && replicas == 2);
    return even || nodeIds.size() <= replicas ? nodeIds.size() : nodeIds.size() - 1;
  }

  /**
   * Returns the ID of one pod. It is derived from both pods of the pair, so that no change of the
   * racks gives the ID of a running pod to another pod.
   *
   * @param slot the pod's position in the order in which a scale-up adds pods. Slots 0 and 1 form a
   *     pair, then slots 2 and 3, and so on
   */
  private static String id(int slot, List<Integer> racks) {
    // Of the two IDs of a pair, the same one always gets the master replicas. With an even number
    // of racks, the same two racks are always paired. They take turns in getting the first ID, so
    // that one of them does not hold all their master replicas.
    int pair = slot / 2;
    int first = 2 * pair + (racks.size() % 2 == 0 ? 2 * pair / racks.size() % 2 : 0);
    long id = Long.parseUnsignedLong(JsonDigest.of(pod(first, racks) + pod(first ^ 1, racks)), 16);
    while (partner(id).isEmpty()) {
      id = hash(id);
    }
    return "%X".formatted(slot == first ? id : partner(id).orElseThrow());
  }

  private static String pod(int slot, List<Integer> racks) {
    return new AerospikeNodeId(racks.get(slot % racks.size()), slot / racks.size()).text();
  }

  /**
   * Returns another ID with the same hash; empty if one of the {@link #DIFFERENCES} does not fit
   * into its byte.
   */
  private static Optional<Long> partner(long id) {
    long state = FNV_OFFSET;
    long otherState = FNV_OFFSET;
    long other = 0;
    for (int i = 0; i < Long.BYTES; i++) {
      long mixed = state ^ byteOf(id, i);
      long otherMixed = otherState + (mixed - state) + DIFFERENCES.get(i);
      long otherByte = otherMixed ^ otherState;
      if (otherByte >>> Byte.SIZE != 0) {
        return Optional.empty();
      }
      other |= otherByte << (Byte.SIZE * i);
      state = mixed * FNV_PRIME;
      otherState = otherMixed * FNV_PRIME;
    }
    return Optional.of(other);
  }

  private static long hash(long id) {
    long state = FNV_OFFSET;
    for (int i = 0; i < Long.BYTES; i++) {
      state = (state ^ byteOf(id, i)) * FNV_PRIME;
    }
    return state;
  }

  private static long byteOf(long number, int index) {
    return (number >>> (Byte.SIZE * index)) & 0xff;
  }
}
