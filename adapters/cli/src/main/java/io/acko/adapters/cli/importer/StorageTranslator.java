package io.acko.adapters.cli.importer;

import static io.acko.adapters.cli.importer.ConfEntry.MIB;
import static io.acko.adapters.cli.importer.ConfEntry.sizeText;

import io.acko.domain.capacity.NamespaceLimits;
import io.acko.domain.capacity.Sizing;
import io.acko.domain.observation.CapacitySetting;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Translates the sizes and thresholds of one Aerospike namespace for {@code acko import}. On the
 * new server, the namespace should hold as much data as on the old server, and start to evict
 * records at the same amount of data.
 */
final class StorageTranslator {
  private static final String MEMORY_SIZE = "memory-size";
  private static final String MEMORY_MARK = "high-water-memory-pct";
  private static final String DISK_MARK = "high-water-disk-pct";
  private static final String MEMORY_STOP = "stop-writes-pct";
  private static final String EVICT_USED = "evict-used-pct";
  private static final String USED_LIMIT = "stop-writes-used-pct";
  private static final String DEFRAG = "defrag-lwm-pct";
  private static final String FILESIZE = "filesize";
  private static final long MIN_DATA_SIZE = 512 * MIB;
  private static final long MIN_FILESIZE = 128 * MIB;

  /** The old server's default for {@code stop-writes-pct}. */
  private static final int OLD_MEMORY_STOP_PERCENT = 90;

  /** The old server's default for {@code post-write-queue}. */
  private static final int OLD_CACHED_BLOCKS = 256;

  /**
   * The defragmentation threshold for data in memory. At the default of 50, obsolete records can
   * take as much memory as live records.
   */
  private static final int DEFRAG_IN_MEMORY_PERCENT = 75;

  /** The percentage of an old disk that is assumed to be lost to fragmentation when writes stop. */
  private static final int OLD_FRAGMENTS_PERCENT = 5;

  private final ConfEntry namespace;
  private final ConfEntry engine;
  private final OldServer server;
  private final long deviceBytes;
  private final ConfEditor editor;

  StorageTranslator(ConfEntry namespace, OldServer server, long deviceBytes, ConfEditor editor) {
    this.namespace = namespace;
    this.engine = namespace.engine();
    this.server = server;
    this.deviceBytes = deviceBytes;
    this.editor = editor;
  }

  void translate() {
    rejectMalformedNumbers();
    rejectMissingSize();
    if (namespace.isPersistent()) {
      writeBlocks();
    } else {
      withoutDisk();
    }
    if (engine.value().equals("memory") && namespace.has(MEMORY_SIZE)) {
      inMemory();
    } else {
      onDisk();
    }
    if (engine.number(EVICT_USED, 0) >= CapacitySetting.USED_LIMIT.defaultValue()) {
      editor.add(
          engine,
          engine.as(USED_LIMIT, 100),
          "at the default of 70, writes would stop before eviction starts");
    }
  }

  private void withoutDisk() {
    editor.removeAll(namespace, DISK_MARK, "dropped, because the namespace has no disk");
    if (server.isUpTo("7.0") || namespace.has(MEMORY_SIZE)) {
      editor.add(
          namespace,
          engine.as("max-record-size", 8 * MIB),
          "the default of 1 MiB did not apply before 7.1");
    }
  }

  /**
   * Rejects a namespace without a size. Otherwise the admission webhook would fill in the smallest
   * size, which may not hold the old data.
   */
  private void rejectMissingSize() {
    String advice =
        "the file does not say how large namespace %s is; add %s. If the old server is 4.0 or 4.1, which had a default, use --server-version instead";
    if (engine.has("file") && !engine.has(FILESIZE)) {
      editor.reject(
          engine,
          advice.formatted(namespace.value(), "a line such as filesize 16G to the storage engine"));
    }
    boolean isOnlyInMemory = engine.value().equals("memory") && !namespace.isPersistent();
    if (isOnlyInMemory && !namespace.has(MEMORY_SIZE) && !engine.has("data-size")) {
      editor.reject(
          engine,
          advice.formatted(
              namespace.value(),
              "a line such as memory-size 4G to the namespace (since server 7.0: data-size 4G to the storage engine)"));
    }
  }

  /**
   * Rejects malformed sizes and percentages. The translation replaces these settings, so the later
   * validation does not see the original values.
   */
  private void rejectMalformedNumbers() {
    Stream.concat(namespace.all(MEMORY_SIZE).stream(), engine.all(FILESIZE).stream())
        .filter(entry -> entry.size().orElse(0L) == 0)
        .forEach(entry -> editor.reject(entry, "this is not a size; use a value such as 4G"));
    Stream.of(MEMORY_MARK, DISK_MARK, MEMORY_STOP)
        .flatMap(name -> namespace.all(name).stream())
        .filter(entry -> entry.size().orElse(Long.MAX_VALUE) > 100)
        .forEach(entry -> editor.reject(entry, "this is not a percentage; use 0 to 100"));
  }

  /**
   * Translates an in-memory namespace of a server before 7.0. On those servers, memory was not
   * fragmented, and {@code memory-size} limited the data in memory, not the size of the files.
   */
  private void inMemory() {
    ConfEntry source = namespace.get(MEMORY_SIZE).orElseThrow();
    long memory = source.size().orElse(0L);
    long disk = namespace.isPersistent() ? limits().totalBytes() : 0;
    long evictsAt =
        leastAboveZero(
            percentOf(memory, namespace.number(MEMORY_MARK, 0)),
            percentOf(disk, namespace.number(DISK_MARK, 0)));
    long stopsAt =
        leastAboveZero(
            percentOf(memory, namespace.number(MEMORY_STOP, OLD_MEMORY_STOP_PERCENT)),
            percentOf(disk, oldDiskLimitPercent()));
    // The bytes of data that the new storage must hold.
    long held = Math.max(stopsAt, evictsAt);

    editor.add(
        engine,
        source.as(DEFRAG, DEFRAG_IN_MEMORY_PERCENT),
        "updates now leave gaps in memory, which at the default of 50 can be as large as the data");
    for (ConfEntry device : engine.all("device")) {
      editor.remove(engine, device, "now a file, because its size decides the memory of the pod");
      engine.children().add(device.as("file", device.value()));
    }
    int files = engine.all("file").size();
    String setting = files > 0 ? FILESIZE : "data-size";
    editor.removeAll(
        engine,
        setting,
        "dropped, because the server now needs as much memory as its storage is large");
    // Set the minimum size first, because Sizing uses the configured size as its lower bound. The
    // calculated size then replaces this entry.
    ConfEntry smallest = source.as(setting, files > 0 ? MIN_FILESIZE : MIN_DATA_SIZE);
    engine.children().add(smallest);
    long total = Sizing.storageBytes(limits(), held, Math.clamp(engine.number(DEFRAG, 0), 10, 90));
    ConfEntry sized = source.as(setting, sizeText(total / Math.max(1, files)));
    engine.children().set(engine.children().indexOf(smallest), sized);

    editor.removeAll(
        namespace,
        MEMORY_SIZE,
        "now %s, which takes the %d MiB at which writes stopped, with room for gaps and reserved blocks"
            .formatted(sized.text(), held / MIB));
    editor.removeAll(namespace, MEMORY_STOP, "now part of " + setting);
    evictAt(evictsAt, total);
  }

  private void onDisk() {
    editor.move(namespace, MEMORY_SIZE, namespace, "indexes-memory-budget");
    editor.move(namespace, MEMORY_MARK, namespace, "evict-indexes-memory-pct");
    editor.removeAll(
        namespace, MEMORY_STOP, "dropped, because writes now stop at indexes-memory-budget");
    if (server.mayBeUpTo("6.2") && namespace.isPersistent()) {
      editor.add(
          engine,
          engine.as(USED_LIMIT, 100),
          "servers before 6.3 had no such limit, and the default is now 70");
    }
    long old = limits().totalBytes();
    long needed = neededForFiles();
    if (needed <= old) {
      editor.move(namespace, DISK_MARK, engine, EVICT_USED);
      return;
    }
    ConfEntry filesize = engine.get(FILESIZE).orElseThrow();
    editor.set(
        engine,
        filesize.as(FILESIZE, sizeText(needed / engine.all("file").size())),
        "the server now reserves more of each file");
    long mark = namespace.number(DISK_MARK, engine.number(EVICT_USED, 0));
    evictAt(percentOf(old, mark), needed);
  }

  /**
   * Returns the total file size, in bytes, that the new server needs to hold as much data as the
   * old server. This can exceed the old size: since 7.1, a write block has 8 MiB, so the blocks
   * that the server reserves take a large part of a small file.
   *
   * <p>Returns 0 if the old server may be newer than 7.0, or if the namespace has no file or no
   * valid {@code filesize}.
   */
  private long neededForFiles() {
    if (!server.isUpTo("7.0") || !engine.has("file") || engine.number(FILESIZE, 0) == 0) {
      return 0;
    }
    NamespaceLimits limits = limits();
    // Subtract one byte, because the capacity forecast treats usage equal to a limit as reaching
    // it.
    long held = percentOf(limits.totalBytes(), oldDiskLimitPercent()) - 1;
    return Sizing.storageBytes(limits, held, 100);
  }

  /**
   * Estimates the disk usage, in percent, at which the old server stopped writes. Writes stopped
   * when too much space was used or too little was available, whichever came first.
   */
  private long oldDiskLimitPercent() {
    long used =
        engine.number(
            USED_LIMIT, server.mayBeUpTo("6.2") ? 100 : CapacitySetting.USED_LIMIT.defaultValue());
    long free = CapacitySetting.AVAILABLE_LIMIT.in(namespace.toBlock());
    return leastAboveZero(used, 100 - free - OLD_FRAGMENTS_PERCENT);
  }

  /** Replaces the old eviction thresholds with a single threshold at the same amount of data. */
  private void evictAt(long bytes, long totalBytes) {
    ConfEntry threshold =
        engine.as(EVICT_USED, Math.max(1, Math.round(100.0 * bytes / totalBytes)));
    String decision =
        bytes > 0
            ? "now %s, so that eviction still starts at about %d MiB"
                .formatted(threshold.text(), bytes / MIB)
            : "dropped, because it evicted nothing";
    editor.removeAll(namespace, MEMORY_MARK, decision);
    editor.removeAll(namespace, DISK_MARK, decision);
    editor.removeAll(engine, EVICT_USED, decision);
    if (bytes > 0) {
      engine.children().add(threshold);
    }
  }

  /**
   * Translates {@code write-block-size}. Before 7.1, it also set the maximum record size and the
   * unit of {@code post-write-queue}.
   */
  private void writeBlocks() {
    long block = engine.number("write-block-size", MIB);
    if (block != MIB && !engine.value().equals("memory")) {
      editor.add(engine, engine.as("post-write-queue", OLD_CACHED_BLOCKS), "this was the default");
    }
    editor.move(engine, "write-block-size", engine, "flush-size");
    if (block > MIB) {
      editor.add(
          namespace,
          engine.as("max-record-size", block),
          "a record could be as large as a write block");
    }
    for (ConfEntry queue : engine.all("post-write-queue")) {
      queue
          .size()
          .ifPresent(
              blocks ->
                  editor.replace(
                      engine, queue, engine, queue.as("post-write-cache", blocks * block)));
    }
  }

  private NamespaceLimits limits() {
    return NamespaceLimits.of(namespace.toBlock(), deviceBytes);
  }

  private static long percentOf(long bytes, long percent) {
    return (long) ((double) bytes * percent / 100);
  }

  /** Returns the lower of two thresholds. A threshold of 0 is disabled, and is ignored. */
  private static long leastAboveZero(long one, long other) {
    return LongStream.of(one, other).filter(amount -> amount > 0).min().orElse(0);
  }
}
