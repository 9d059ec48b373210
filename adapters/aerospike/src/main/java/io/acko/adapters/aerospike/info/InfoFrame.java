package io.acko.adapters.aerospike.info;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * Encodes and decodes the frames of Aerospike's info protocol. A frame has one version byte, one
 * type byte and six length bytes, followed by the body.
 *
 * <p>The decoder of the Aerospike client library is not used, because it ignores the version and
 * type, and allocates as much memory as the length states. If an HTTP server answers on the port,
 * that decoder reads the start of the response as a length of 792 MB.
 */
final class InfoFrame {
  /** A header with version 2, type 1 (info) and length 0. */
  private static final long HEADER = 2L << 56 | 1L << 48;

  /** The mask for the version and type bytes of a header. */
  private static final long KIND = 0xffff_0000_0000_0000L;

  private static final int HEADER_BYTES = 8;

  /** The maximum body size in bytes. Real responses have at most a few hundred kilobytes. */
  static final int LONGEST = 2 * 1024 * 1024;

  private InfoFrame() {}

  /** Encodes a request or response. */
  static byte[] of(String body) {
    byte[] bytes = body.getBytes(UTF_8);
    return ByteBuffer.allocate(HEADER_BYTES + bytes.length)
        .putLong(HEADER | bytes.length)
        .put(bytes)
        .array();
  }

  /** Reads the body of the next frame. */
  static String read(InputStream in) throws IOException {
    long header = ByteBuffer.wrap(exactly(HEADER_BYTES, in)).getLong();
    long length = header & ~KIND;
    if ((header & KIND) != HEADER) {
      throw new InvalidResponseException("the response is not an info protocol frame");
    }
    if (length > LONGEST) {
      throw new InvalidResponseException("the response is too large: " + length + " bytes");
    }
    // Invalid UTF-8, which a set name may contain, is decoded to replacement characters.
    return new String(exactly((int) length, in), UTF_8);
  }

  private static byte[] exactly(int length, InputStream in) throws IOException {
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw new EOFException(
          "the response ends after " + bytes.length + " of " + length + " bytes");
    }
    return bytes;
  }
}
