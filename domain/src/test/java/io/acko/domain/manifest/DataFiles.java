package io.acko.domain.manifest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Builds the beginning of a data file or device, with the fields that the scripts read. */
public final class DataFiles {
  private static final long MAGIC = 0x4349747275730322L;
  private static final int NAMESPACE_OFFSET = 12;
  public static final int LAST_VERSION_OFFSET = 4096 + 4095 * 16;
  public static final long MASTER_FLAG = 1L << 61;

  private DataFiles() {}

  /** Returns the header that a server leaves in the cluster with this hexadecimal key. */
  public static byte[] header(String namespace, String key) {
    return ByteBuffer.allocate(LAST_VERSION_OFFSET + 16)
        .order(ByteOrder.nativeOrder())
        .putLong(MAGIC)
        .put(NAMESPACE_OFFSET, namespace.getBytes(ISO_8859_1))
        .putLong(LAST_VERSION_OFFSET, MASTER_FLAG | Long.parseLong(key, 16))
        .array();
  }
}
