package io.acko.adapters.simulation.aerospike.server;

import io.acko.adapters.simulation.aerospike.conf.KeyValues;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import java.util.Optional;

/**
 * A namespace's storage usage and stop-writes state.
 *
 * @param total the configured size in bytes
 * @param used the used bytes
 * @param available the percentage of free write blocks; 87 for an empty 512M namespace
 */
public record StorageUsage(long total, long used, int available, boolean stops) {
  /** The measured size of a small record, in bytes. */
  public static final long RECORD_BYTES = 80;

  private static final long BLOCK = 8L << 20;
  private static final int STRIPES = 8;
  private static final int HUNDRED = 100;

  public static StorageUsage of(Server server, NodeNamespace nodeNamespace) {
    KeyValues settings =
        server.settings().namespace(nodeNamespace.namespace()).orElseGet(KeyValues::new);
    long total = total(settings);
    long used = RECORD_BYTES * nodeNamespace.objects().all();
    long blocks = Math.max(1, total / BLOCK);
    long taken = Math.min(blocks, used / BLOCK + STRIPES);
    int available = (int) (HUNDRED * (blocks - taken) / blocks);
    int usedShare = (int) (HUNDRED * used / Math.max(1, total));
    long least = settings.number("storage-engine.stop-writes-avail-pct");
    long most = settings.number("storage-engine.stop-writes-used-pct");
    return new StorageUsage(
        total, used, available, available < least || (most > 0 && usedShare >= most));
  }

  /** Returns the used percentage. */
  public int usedShare() {
    return (int) (HUNDRED * used / Math.max(1, total));
  }

  private static long total(KeyValues settings) {
    if (settings.has("storage-engine.data-size")) {
      return settings.number("storage-engine.data-size");
    }
    long size = settings.number("storage-engine.filesize");
    int files = 0;
    while (Optional.of(files).filter(n -> hasStorage(settings, n)).isPresent()) {
      files++;
    }
    return Math.max(1, files) * Math.max(size, 1L << 30);
  }

  private static boolean hasStorage(KeyValues settings, int number) {
    return settings.has("storage-engine.file[" + number + "]")
        || settings.has("storage-engine.device[" + number + "]");
  }
}
