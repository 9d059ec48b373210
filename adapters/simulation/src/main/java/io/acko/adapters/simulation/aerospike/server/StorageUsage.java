package io.acko.adapters.simulation.aerospike.server;

import io.acko.adapters.simulation.aerospike.conf.KeyValues;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;

/**
 * A namespace's storage usage and stop-writes state.
 *
 * @param total the configured size in bytes
 * @param used the used bytes
 * @param available the percentage of free write blocks; 87 for an empty 512M namespace
 * @param freeBlocks the free write blocks of each file, device or memory stripe
 * @param outOfBlocks whether a write needs a block that is reserved for defragmentation
 * @param indexesPercent the used part of {@code indexes-memory-budget}
 * @param stops whether a stop-writes limit is breached
 */
public record StorageUsage(
    long total,
    long used,
    int available,
    long freeBlocks,
    boolean outOfBlocks,
    long indexesPercent,
    boolean stops) {
  /** The measured size of a small record, in bytes. */
  public static final long RECORD_BYTES = 80;

  /** What each record takes in the primary index. */
  public static final long INDEX_ENTRY_BYTES = 64;

  private static final long BLOCK = WriteBlocks.BYTES;
  private static final int STRIPES = 8;
  private static final int DEFRAG_RESERVE = 8;
  private static final int HUNDRED = 100;

  public static StorageUsage of(Server server, NodeNamespace nodeNamespace) {
    return of(server, nodeNamespace, nodeNamespace.objects().all());
  }

  /** Returns the usage that the namespace would have with this many records on the server. */
  public static StorageUsage of(Server server, NodeNamespace nodeNamespace, long objects) {
    KeyValues settings =
        server.settings().namespace(nodeNamespace.namespace()).orElseGet(KeyValues::new);
    int files = files(settings);
    int parts = files == 0 ? STRIPES : files;
    long total = total(settings, files);

    long used = Math.min(total, server.recordBytes() * objects);
    long occupied = occupied(server, nodeNamespace, objects);
    long blocks = Math.max(1, total / parts / BLOCK);
    // The first block holds the header. Memory stripes also store records in it.
    long taken =
        1 + (files == 0 ? occupied / parts / BLOCK : Math.ceilDiv(occupied / parts, BLOCK));
    long free = Math.max(0, blocks - taken);
    int available = (int) (HUNDRED * free / blocks);
    long budget = settings.number("indexes-memory-budget");
    long most = settings.number("storage-engine.stop-writes-used-pct");
    long memory = settings.number("stop-writes-sys-memory-pct");
    return new StorageUsage(
        total,
        used,
        available,
        free,
        free < (files == 0 ? 1 : DEFRAG_RESERVE),
        budget == 0 ? 0 : HUNDRED * objects * INDEX_ENTRY_BYTES / budget,
        available < settings.number("storage-engine.stop-writes-avail-pct")
            || (most > 0 && HUNDRED * used / total >= most)
            || (budget > 0 && objects * INDEX_ENTRY_BYTES > budget)
            || (memory > 0 && HUNDRED - Server.FREE_MEMORY_PERCENT > memory));
  }

  /** Returns the bytes of the blocks that hold this many live records, and the evicted ones. */
  private static long occupied(Server server, NodeNamespace data, long objects) {
    WriteBlocks blocks = WriteBlocks.of(server, data.namespace());
    long overwritten = Math.min(objects, data.overwritten());
    long fresh = objects - overwritten + data.bulk().dead();
    return Math.round(
        fresh * blocks.perFreshRecord() + overwritten * blocks.perOverwrittenRecord());
  }

  /** Returns the used percentage. */
  public int usedShare() {
    return (int) (HUNDRED * used / total);
  }

  /**
   * Returns the storage size in bytes. If no size is configured, as for raw devices, the model
   * assumes 1 GiB for each device.
   */
  private static long total(KeyValues settings, int files) {
    long size =
        settings.number(files == 0 ? "storage-engine.data-size" : "storage-engine.filesize");
    return Math.max(1, files) * (size > 0 ? size : 1L << 30);
  }

  private static int files(KeyValues settings) {
    int files = 0;
    while (settings.has("storage-engine.file[" + files + "]")
        || settings.has("storage-engine.device[" + files + "]")) {
      files++;
    }
    return files;
  }
}
