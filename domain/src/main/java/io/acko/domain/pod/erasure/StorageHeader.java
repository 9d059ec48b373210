package io.acko.domain.pod.erasure;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The beginning of a data file or raw device. The layout is that of {@code drv_common.h}, in little
 * endian.
 */
public final class StorageHeader {
  private static final long MAGIC = 0x4349747275730322L;
  private static final int NAMESPACE_OFFSET = 12;
  private static final int VERSIONS_OFFSET = 4096;
  private static final int VERSION_BYTES = 16;
  private static final int MAX_TEXT = 32;
  private static final long KEY_BITS = (1L << 48) - 1;
  private static final Pattern KEY = Pattern.compile("[1-9A-F][0-9A-F]{0,11}");

  /** The bytes to read: one page, and the 4,096 partition versions. */
  public static final int LENGTH = VERSIONS_OFFSET + 4096 * VERSION_BYTES;

  private final byte[] bytes;

  /** Takes the first {@link #LENGTH} bytes, or all of a shorter file. */
  public StorageHeader(byte[] bytes) {
    this.bytes = Arrays.copyOf(bytes, LENGTH);
  }

  /** A server's header does not begin with a zero byte, but a blank device does. */
  public boolean isBlank() {
    return bytes[0] == 0;
  }

  /** Returns whether it begins like the header of a server, of whichever namespace. */
  public boolean isOfServer() {
    return longAt(0) == MAGIC;
  }

  public boolean isOf(String namespace) {
    return textAt(NAMESPACE_OFFSET).equals(namespace);
  }

  /**
   * Returns whether a server has used the storage in the cluster with this key. Each server writes
   * that key into the versions of its partitions ({@code partition_balance.c}).
   */
  public boolean wasUsedIn(String clusterKey) {
    if (!KEY.matcher(clusterKey).matches()) {
      return false;
    }
    long key = Long.parseLong(clusterKey, 16);
    return IntStream.iterate(VERSIONS_OFFSET, at -> at < LENGTH, at -> at + VERSION_BYTES)
        .anyMatch(at -> (longAt(at) & KEY_BITS) == key);
  }

  /** Returns the erasure that was begun on this device and has not been finished. */
  public Optional<DeviceErasure> unfinishedErasure() {
    return DeviceErasure.ofNote(textAt(0));
  }

  private long longAt(int offset) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getLong(offset);
  }

  private String textAt(int offset) {
    return textBeforeZero(Arrays.copyOfRange(bytes, offset, offset + MAX_TEXT));
  }

  /** Returns the text up to the first zero byte. */
  public static String textBeforeZero(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8).split("\0", 2)[0];
  }
}
