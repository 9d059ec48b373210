package io.acko.adapters.simulation.aerospike.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import org.bouncycastle.crypto.digests.RIPEMD160Digest;

/**
 * The digest of a key (RIPEMD-160), of which a record's partition follows: the low twelve bits of
 * its first two bytes, read as little-endian.
 */
public final class Digest160 {
  private static final int PARTITION_BITS = 0xfff;
  private static final byte STRING = 3;

  private Digest160() {}

  /** The partition of a record of a set, empty for none, whose key is a text. */
  static int partition(String set, String key) {
    byte[] name = set.getBytes(UTF_8);
    byte[] text = key.getBytes(UTF_8);
    ByteBuffer message = ByteBuffer.allocate(name.length + text.length + 1);
    return partition(of(message.put(name).put(STRING).put(text).array()));
  }

  /** The partition that follows from a digest. */
  public static int partition(byte[] digest) {
    return ((digest[1] & 0xff) << 8 | (digest[0] & 0xff)) & PARTITION_BITS;
  }

  /** The digest of bytes: the name of the set, the type of the key, the key. */
  public static byte[] of(byte[] message) {
    RIPEMD160Digest ripemd = new RIPEMD160Digest();
    ripemd.update(message, 0, message.length);
    byte[] digest = new byte[ripemd.getDigestSize()];
    ripemd.doFinal(digest, 0);
    return digest;
  }
}
