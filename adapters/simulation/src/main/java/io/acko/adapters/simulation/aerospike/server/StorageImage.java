package io.acko.adapters.simulation.aerospike.server;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The bytes of a data file or raw device that a pod can read: the server's header, and what pods
 * have written. Records are modelled elsewhere, and appear here as one used block.
 */
public final class StorageImage {
  private static final int PAGE = 4096;
  private static final long MAGIC = 0x4349747275730322L;
  private static final int NAMESPACE_OFFSET = 12;

  /** The size of an image that a server has created. No rule depends on the configured size. */
  public static final long SIZE = 1L << 30;

  private final NavigableMap<Long, byte[]> pages = new TreeMap<>();
  private long size;

  public long size() {
    return size;
  }

  /** Returns the bytes. Those that were never written are zero. */
  public byte[] read(long offset, int length) {
    byte[] bytes = new byte[length];
    for (var page : pages.subMap(offset - PAGE, false, offset + length, false).entrySet()) {
      long from = Math.max(offset, page.getKey());
      int count = (int) (Math.min(offset + length, page.getKey() + PAGE) - from);
      System.arraycopy(
          page.getValue(), (int) (from - page.getKey()), bytes, (int) (from - offset), count);
    }
    return bytes;
  }

  public void write(long offset, byte[] bytes) {
    for (int i = 0; i < bytes.length; i++) {
      int inPage = (int) ((offset + i) % PAGE);
      pages.computeIfAbsent(offset + i - inPage, _ -> new byte[PAGE])[inPage] = bytes[i];
    }
    size = Math.max(size, offset + bytes.length);
  }

  public void zero(long offset, long length) {
    pages
        .subMap(offset - PAGE, false, offset + length, false)
        .forEach(
            (start, page) ->
                Arrays.fill(
                    page,
                    (int) Math.max(0, offset - start),
                    (int) Math.min(PAGE, offset + length - start),
                    (byte) 0));
    size = length == 0 ? size : Math.max(size, offset + length);
  }

  public void truncate() {
    pages.clear();
    size = 0;
  }

  /** Returns whether a server that starts here finds something other than its header or zeros. */
  boolean isForeign() {
    long first = ByteBuffer.wrap(read(0, Long.BYTES)).order(ByteOrder.LITTLE_ENDIAN).getLong();
    return first != 0 && first != MAGIC;
  }

  /** Does what a starting server does (drv_ssd.c). It clears the last page of its header. */
  void open(String namespace) {
    write(0, littleEndian(MAGIC));
    write(NAMESPACE_OFFSET, (namespace + "\0").getBytes(StandardCharsets.UTF_8));
    zero(WriteBlocks.BYTES - PAGE, PAGE);
    write(WriteBlocks.BYTES, new byte[] {1});
    size = SIZE;
  }

  /** Writes the key of a cluster into the version of one partition (partition_balance.c). */
  void noteCluster(long key) {
    write(PAGE, littleEndian(key));
  }

  private static byte[] littleEndian(long value) {
    return ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(value).array();
  }
}
