package io.acko.adapters.simulation.aerospike.server;

/**
 * How records of one size fill the write blocks of a server (8.1.2, drv_ssd.c and drv_mem.c). A
 * block always has 8 MiB; {@code flush-size} only decides in which pieces it is written.
 *
 * @param recordBytes the stored size of a record. A record that is larger than a block stands for
 *     many small records.
 * @param defragPercent {@code defrag-lwm-pct}: a block with less live data is rewritten and freed
 */
public record WriteBlocks(long recordBytes, long defragPercent) {
  static final long BYTES = 8L << 20;

  public static WriteBlocks of(Server server, String namespace) {
    return new WriteBlocks(
        server.recordBytes(), server.setting(namespace, "storage-engine.defrag-lwm-pct"));
  }

  /**
   * Returns the bytes that a new record occupies, including its share of the unused end of its
   * block. That end stays unused because a record never spans two blocks.
   */
  public double perFreshRecord() {
    long perBlock = BYTES / recordBytes;
    return perBlock == 0 ? (double) recordBytes : (double) BYTES / perBlock;
  }

  /**
   * Returns the bytes that a record occupies after many random updates: the block size divided by
   * the mean number of live records in a block.
   *
   * <p>Each update leaves an obsolete copy in the record's old block. A block thus goes from {@code
   * most} live records down to {@code fewest}, and is then defragmented. The time that it spends
   * with k live records is proportional to 1/k. The logarithm approximates the sum of these times.
   */
  public double perOverwrittenRecord() {
    long most = BYTES / recordBytes;
    long fewest = Math.max(1, Math.ceilDiv(BYTES * defragPercent / 100, recordBytes));
    if (fewest >= most) {
      return perFreshRecord();
    }
    double meanRecords = (most - fewest + 1) / StrictMath.log((most + 0.5) / (fewest - 0.5));
    return BYTES / meanRecords;
  }
}
