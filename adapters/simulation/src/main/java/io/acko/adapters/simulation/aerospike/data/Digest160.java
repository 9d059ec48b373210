package io.acko.adapters.simulation.aerospike.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import org.bouncycastle.crypto.digests.RIPEMD160Digest;
import org.jspecify.annotations.Nullable;

/**
 * Computes RIPEMD-160 record digests. The partition is the low twelve bits of the first two bytes,
 * little-endian.
 */
public final class Digest160 {
  private static final int PARTITION_BITS = 0xfff;
  private static final byte STRING = 3;

  /**
   * Caches the partition of each key, because the simulation's checks read the same few keys after
   * every change. A slot keeps the last key that used it. The entries are immutable, so concurrent
   * runs need no lock.
   */
  private static final @Nullable Placement[] RECENT = new Placement[1 << 14];

  private record Placement(String set, String key, int partition) {}

  private Digest160() {}

  /** Returns the partition of a string key. The set may be empty. */
  public static int partition(String set, String key) {
    int slot = Math.floorMod(key.hashCode(), RECENT.length);
    Placement known = RECENT[slot];
    if (known == null || !known.key().equals(key) || !known.set().equals(set)) {
      known = new Placement(set, key, computePartition(set, key));
      RECENT[slot] = known;
    }
    return known.partition();
  }

  private static int computePartition(String set, String key) {
    byte[] name = set.getBytes(UTF_8);
    byte[] text = key.getBytes(UTF_8);
    ByteBuffer message = ByteBuffer.allocate(name.length + text.length + 1);
    return partition(of(message.put(name).put(STRING).put(text).array()));
  }

  public static int partition(byte[] digest) {
    return ((digest[1] & 0xff) << 8 | (digest[0] & 0xff)) & PARTITION_BITS;
  }

  /** Hashes the concatenated set name, key type and key. */
  public static byte[] of(byte[] message) {
    RIPEMD160Digest ripemd = new RIPEMD160Digest();
    ripemd.update(message, 0, message.length);
    byte[] digest = new byte[ripemd.getDigestSize()];
    ripemd.doFinal(digest, 0);
    return digest;
  }
}
