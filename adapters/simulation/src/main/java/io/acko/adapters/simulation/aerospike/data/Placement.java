package io.acko.adapters.simulation.aerospike.data;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides which Aerospike nodes hold each partition. For each partition, a hash puts all nodes in
 * an order, called the node sequence. The first node becomes the master, and the next nodes hold
 * the other replicas.
 *
 * <p>The results were verified against real 8.1.2 clusters of four and eight nodes.
 */
public final class Placement {
  private static final long OFFSET_BASIS = 0xcbf29ce484222325L;
  private static final long PRIME = 0x100000001b3L;
  private static final int LONG_BYTES = 8;
  private static final int INT_BYTES = 4;

  /** The three lowest bits of a sort key, which hold the node's index in {@code succession}. */
  private static final long INDEX_BITS = 7;

  private final List<NodeId> succession;
  private final long[] nodeHashes;

  public Placement(Collection<NodeId> nodes) {
    succession = nodes.stream().sorted(Comparator.reverseOrder()).toList();
    nodeHashes = new long[succession.size()];
    for (int i = 0; i < nodeHashes.length; i++) {
      nodeHashes[i] = fnv(succession.get(i).bits(), LONG_BYTES);
    }
  }

  /** Returns the nodes by descending ID. The first is the principal, which leads the cluster. */
  public List<NodeId> succession() {
    return succession;
  }

  /** Returns the node sequence of a partition. The first node is the master once migrations end. */
  public List<NodeId> sequence(int partition) {
    long hash = fnv(partition, INT_BYTES);
    long[] order = new long[nodeHashes.length];
    for (int i = 0; i < order.length; i++) {
      order[i] = (jenkins(nodeHashes[i], hash) & ~INDEX_BITS) | i;
    }
    Long[] sorted = Arrays.stream(order).boxed().toArray(Long[]::new);
    Arrays.sort(sorted, (one, other) -> Long.compareUnsigned(other, one));
    return Arrays.stream(sorted)
        .map(number -> succession.get((int) (number & INDEX_BITS)))
        .toList();
  }

  /** Returns how many of the partitions 0 to {@code partitions - 1} each node holds. */
  public Map<NodeId, Integer> held(int partitions, int replicas) {
    Map<NodeId, Integer> held = new TreeMap<>();
    for (int partition = 0; partition < partitions; partition++) {
      sequence(partition).stream()
          .limit(replicas)
          .forEach(node -> held.merge(node, 1, Integer::sum));
    }
    return held;
  }

  private static long fnv(long number, int bytes) {
    long hash = OFFSET_BASIS;
    for (int i = 0; i < bytes; i++) {
      hash = (hash ^ (number >>> (8 * i) & 0xff)) * PRIME;
    }
    return hash;
  }

  /** The 64-bit Jenkins one-at-a-time hash of both numbers, least significant byte first. */
  private static long jenkins(long first, long second) {
    long hash = 0;
    for (int i = 0; i < 2 * LONG_BYTES; i++) {
      long number = i < LONG_BYTES ? first : second;
      hash += number >>> (8 * (i % LONG_BYTES)) & 0xff;
      hash += hash << 10;
      hash ^= hash >>> 6;
    }
    hash += hash << 3;
    hash ^= hash >>> 11;
    return hash + (hash << 15);
  }
}
