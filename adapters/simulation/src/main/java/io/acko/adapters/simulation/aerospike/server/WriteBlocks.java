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

  /** Returns the bytes of blocks that a new record takes. A record never spans two blocks. */
  public double perFreshRecord() {
    long perBlock = BYTES / recordBytes;
    return perBlock == 0 ? (double) recordBytes : (double) BYTES / perBlock;
  }

  /**
   * Returns the bytes of blocks that a record takes after many random updates. The time for which a
   * block keeps k live records is proportional to 1/k, and the logarithm sums those times.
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
