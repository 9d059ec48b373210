package io.acko.adapters.simulation.aerospike.data;

import java.util.Locale;

/** An unsigned 64-bit node id, printed in upper-case hexadecimal without leading zeros. */
public record NodeId(long bits) implements Comparable<NodeId> {

  /** Parses up to sixteen hexadecimal digits. */
  public static NodeId of(String hex) {
    return new NodeId(Long.parseUnsignedLong(hex, 16));
  }

  @Override
  public int compareTo(NodeId other) {
    return Long.compareUnsigned(bits, other.bits);
  }

  @Override
  public String toString() {
    return Long.toHexString(bits).toUpperCase(Locale.ROOT);
  }
}
