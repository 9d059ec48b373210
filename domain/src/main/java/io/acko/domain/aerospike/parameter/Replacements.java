package io.acko.domain.aerospike.parameter;

import java.util.Map;
import java.util.Optional;

/**
 * What to write in place of a setting that only older servers have.
 *
 * <p>The advice follows the hints in {@code cfg.c} of server 8.1.2, except where they mislead. For
 * example, the hint for {@code memory-size} does not say which size to set instead. Another hint
 * recommends {@code flush-files}, although the server rejects this setting.
 */
public final class Replacements {
  private static final String THREADS = "remove it; transactions now run on the service-threads";
  private static final String NAMED_BIN =
      "remove it; if it was true, first change your application to use a named bin";
  private static final String MEMORY_EVICTION =
      "replace it with storage-engine.evict-used-pct for data in memory, or with evict-indexes-memory-pct and indexes-memory-budget for data on disk";

  /**
   * The advice by the path of the setting. A path with {@code storage-engine} applies to both the
   * memory and the device engine.
   */
  private static final Map<String, String> ADVICE =
      Map.ofEntries(
          Map.entry("service/scan-max-done", "rename it to query-max-done"),
          Map.entry("service/scan-threads-limit", "rename it to query-threads-limit"),
          Map.entry("network/service/external-address", "rename it to access-address"),
          Map.entry("network/service/alternate-address", "rename it to alternate-access-address"),
          Map.entry("namespace/background-scan-max-rps", "rename it to background-query-max-rps"),
          Map.entry("namespace/single-scan-threads", "rename it to single-query-threads"),
          Map.entry("namespace/set/set-disable-eviction", "rename it to disable-eviction"),
          Map.entry("namespace/set/set-stop-writes-count", "rename it to stop-writes-count"),
          Map.entry(
              "namespace/storage-engine-device/disable-odirect", "rename it to read-page-cache"),
          Map.entry("namespace/storage-engine/max-used-pct", "rename it to stop-writes-used-pct"),
          Map.entry("namespace/storage-engine/min-avail-pct", "rename it to stop-writes-avail-pct"),
          Map.entry("service/allow-inline-transactions", THREADS),
          Map.entry("service/transaction-queues", THREADS),
          Map.entry("service/transaction-threads-per-queue", THREADS),
          Map.entry("service/nsup-period", "move it to each namespace"),
          Map.entry("service/transaction-pending-limit", "move it to each namespace"),
          Map.entry(
              "service/object-size-hist-period",
              "replace it with nsup-hist-period in each namespace"),
          Map.entry(
              "service/respond-client-on-master-completion",
              "remove it; if it was true, set write-commit-level-override to master in each namespace"),
          Map.entry(
              "service/transaction-repeatable-read",
              "remove it; if it was true, set read-consistency-level-override to all in each namespace"),
          Map.entry(
              "network/heartbeat/mcast-ttl",
              "remove it, because the operator connects the pods without multicast"),
          Map.entry("namespace/single-bin", NAMED_BIN),
          Map.entry("namespace/data-in-index", NAMED_BIN),
          Map.entry("namespace/disable-nsup", "remove it; if it was true, set nsup-period to 0"),
          Map.entry("namespace/evict-sys-memory-pct", MEMORY_EVICTION),
          Map.entry("namespace/high-water-memory-pct", MEMORY_EVICTION),
          Map.entry(
              "namespace/high-water-disk-pct", "replace it with storage-engine.evict-used-pct"),
          Map.entry(
              "namespace/memory-size",
              "for data only in memory, replace it with storage-engine.data-size (at least 1.4 times as much); on disk, with indexes-memory-budget; in memory with files, size the memory with filesize"),
          Map.entry(
              "namespace/stop-writes-pct",
              "replace it with storage-engine.stop-writes-used-pct for data in memory, or with stop-writes-sys-memory-pct to limit the use of all memory"),
          Map.entry(
              "namespace/storage-engine/data-in-memory",
              "remove it; if it was true, set the type of the storage engine to memory"),
          Map.entry(
              "namespace/storage-engine/fsync-max-sec",
              "remove it; to write files without the page cache, set direct-files to true"),
          Map.entry(
              "namespace/storage-engine-device/post-write-queue",
              "replace it with post-write-cache, in bytes: 256 write blocks of 1M are 256M"),
          Map.entry(
              "namespace/storage-engine/write-block-size",
              "rename it to flush-size; if it is above 1M, also set max-record-size of the namespace to the same value"));

  private Replacements() {}

  /** Returns the advice for a name in a context of the parameter table; empty if none is known. */
  public static Optional<String> of(String context, String name) {
    String anyEngine = context.replaceFirst("storage-engine-\\w+", "storage-engine");
    return Optional.ofNullable(ADVICE.get(context + "/" + name))
        .or(() -> Optional.ofNullable(ADVICE.get(anyEngine + "/" + name)));
  }
}
