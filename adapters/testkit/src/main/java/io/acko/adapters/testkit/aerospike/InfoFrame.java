package io.acko.adapters.testkit.aerospike;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** The eight-byte header of an info message: version, type and a six-byte big-endian length. */
record InfoFrame(int version, int type, long length) {

  static final int VERSION = 2;
  static final int INFO = 1;

  /** The maximum body size in bytes. The server closes the connection on a larger one. */
  static final long LONGEST = 128L * 1024 * 1024;

  private static final int HEADER_BYTES = 8;
  private static final int LENGTH_BITS = 48;

  /** Reads a header. Throws {@link EOFException} at the end of the stream. */
  static InfoFrame read(DataInputStream in) throws IOException {
    long header = in.readLong();
    return new InfoFrame(
        (int) (header >>> 56) & 0xff,
        (int) (header >>> LENGTH_BITS) & 0xff,
        header & ((1L << LENGTH_BITS) - 1));
  }

  boolean isSupported() {
    return version == VERSION && type == INFO;
  }

  boolean isTooLong() {
    return length > LONGEST;
  }

  static void write(OutputStream out, byte[] body) throws IOException {
    long header = (long) VERSION << 56 | (long) INFO << LENGTH_BITS | body.length;
    out.write(ByteBuffer.allocate(HEADER_BYTES + body.length).putLong(header).put(body).array());
    out.flush();
  }
}
