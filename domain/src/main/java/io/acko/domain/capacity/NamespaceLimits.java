package io.acko.domain.capacity;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfItem;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.parameter.ConfNumberParser;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.observation.CapacitySetting;
import io.acko.domain.observation.ObservedStorageUsage;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import java.math.BigInteger;
import java.util.EnumMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The room that one node has for a namespace, as a server reports it or as a spec configures it.
 *
 * @param parts the number of files, devices or memory stripes
 * @param inMemory whether the records take memory, with or without a copy on disk
 * @param settings the value of each capacity setting; the value 0 disables a limit
 * @param quotas the quota of each Aerospike set, by set name
 */
public record NamespaceLimits(
    Medium medium,
    int parts,
    long totalBytes,
    boolean inMemory,
    Map<CapacitySetting, Long> settings,
    Map<String, Quota> quotas) {
  static final long BLOCK_BYTES = 8L << 20;
  private static final int STRIPES = 8;

  /** Masters, replicas and defragmentation each fill their own block. */
  private static final int OPEN_BLOCKS = 3;

  /** One raw device of an arbitrary size, for comparing two configurations. */
  static final NamespaceLimits UNMEASURED =
      new NamespaceLimits(Medium.DEVICES, 1, 1L << 40, /* inMemory= */ false, Map.of(), Map.of());

  /** What decides the size of the storage. */
  public enum Medium {
    MEMORY,
    FILES,
    DEVICES
  }

  /** {@code stop-writes-count} and {@code stop-writes-size}, which apply to each node. */
  public record Quota(long records, long bytes) {}

  /** Returns the limits that a server runs with. */
  public static NamespaceLimits of(ObservedStorageUsage storage) {
    SortedMap<String, Quota> quotas =
        ImmutableSortedMap.mapValues(
            storage.contents().sets(), set -> new Quota(set.recordQuota(), set.byteQuota()));
    return new NamespaceLimits(
        medium(storage.files(), storage.devices()),
        parts(storage.files(), storage.devices()),
        storage.totalBytes().known().orElse(0L),
        storage.contents().inMemory(),
        storage.settings(),
        quotas);
  }

  /**
   * Returns the limits of a new server with this namespace configuration and raw devices of this
   * size.
   */
  public static NamespaceLimits of(ConfBlock namespace, long deviceBytes) {
    return new NamespaceLimits(
            Medium.DEVICES, 1, deviceBytes, /* inMemory= */ false, Map.of(), Map.of())
        .configuredBy(namespace);
  }

  /** Returns the configuration of each namespace of a rack, by name. */
  public static SortedMap<String, ConfBlock> blocks(
      ClusterSpec spec, Rack rack, ObjectNames names) {
    SortedMap<String, ConfBlock> blocks = new TreeMap<>();
    for (ConfBlock block :
        ServerConfig.of(spec, rack).withoutSeeds(names, spec).blocks("namespace")) {
      blocks.put(String.join("", block.label()), block);
    }
    return blocks;
  }

  /**
   * Returns the limits after a start with this namespace configuration. A raw device is assumed to
   * keep its size.
   */
  public NamespaceLimits configuredBy(ConfBlock namespace) {
    ConfBlock engine = namespace.block("storage-engine").orElse(namespace);
    int files = (int) engine.settings("file").count();
    int devices = (int) engine.settings("device").count();
    long bytes =
        switch (medium(files, devices)) {
          case MEMORY -> CapacitySetting.DATA_SIZE.in(namespace);
          case FILES -> files * CapacitySetting.FILE_SIZE.in(namespace);
          case DEVICES -> medium == Medium.DEVICES ? totalBytes / parts * devices : totalBytes;
        };
    // The server rounds the configured size. Keep the size that it has reported (totalBytes),
    // unless the new configuration changes the size or the medium. Also keep it if the server has
    // not reported its configured size, because a change cannot be detected then.
    boolean isReported = medium == Medium.DEVICES || configuredBytes() > 0;
    boolean sameSize =
        !isReported || (medium == medium(files, devices) && bytes == configuredBytes());
    Map<CapacitySetting, Long> configured = new EnumMap<>(CapacitySetting.class);
    for (CapacitySetting setting : CapacitySetting.values()) {
      configured.put(setting, setting.in(namespace));
    }
    return new NamespaceLimits(
        medium(files, devices),
        parts(files, devices),
        sameSize || bytes == 0 ? totalBytes : bytes,
        engine.label().contains("memory"),
        configured,
        quotasIn(namespace));
  }

  /**
   * Returns whether the other limits give more room. If the storage sizes differ, only the size
   * counts. Otherwise one setting that leaves more room is enough.
   */
  public boolean areRaisedBy(NamespaceLimits other) {
    if (other.totalBytes != totalBytes) {
      return other.totalBytes > totalBytes;
    }
    return settings.entrySet().stream()
        .anyMatch(one -> one.getKey().addsRoom(one.getValue(), other.get(one.getKey())));
  }

  /** Returns the percentage of used storage at which writes stop if no block is fragmented. */
  public int limitPercent() {
    return Math.min(configuredPercent(), percentOfBlocks(leastOverheadBytes()));
  }

  /**
   * Returns the limit to show to the user. That is the configured one, unless the blocks run out
   * before it. {@link #limitPercent} can be a little lower, because it counts the open blocks as
   * empty.
   */
  public int shownPercent() {
    long headers = leastOverheadBytes() - BLOCK_BYTES * parts;
    return percentOfBlocks(headers) >= configuredPercent() ? configuredPercent() : limitPercent();
  }

  /** Returns the percentage of used storage at which the settings stop writes. */
  public int configuredPercent() {
    long byUsed = get(CapacitySetting.USED_LIMIT) > 0 ? get(CapacitySetting.USED_LIMIT) : 100;
    return Math.clamp(Math.min(byUsed, 100 - get(CapacitySetting.AVAILABLE_LIMIT)), 0, 100);
  }

  private int percentOfBlocks(long overheadBytes) {
    return Math.clamp(100 * (writableBytes() - overheadBytes) / Math.max(1, totalBytes), 0, 100);
  }

  long get(CapacitySetting setting) {
    return settings.getOrDefault(setting, 0L);
  }

  /** Returns the storage size without the blocks that the server reserves for defragmentation. */
  long writableBytes() {
    return totalBytes
        - BLOCK_BYTES
            * parts
            * (medium == Medium.MEMORY ? 1 : ObservedStorageUsage.RESERVED_BLOCKS_ON_DISK);
  }

  long openBlockBytes() {
    return BLOCK_BYTES * parts * OPEN_BLOCKS;
  }

  /**
   * Returns the space that even empty storage occupies. Each file, device or stripe has one block
   * open for writing. A file or device also has a header block.
   */
  long leastOverheadBytes() {
    return BLOCK_BYTES * parts * (medium == Medium.MEMORY ? 1 : 2);
  }

  NamespaceLimits with(CapacitySetting setting, long value) {
    Map<CapacitySetting, Long> changed = new TreeMap<>(settings);
    changed.put(setting, value);
    return new NamespaceLimits(medium, parts, totalBytes, inMemory, changed, quotas);
  }

  NamespaceLimits withQuota(String set, UnaryOperator<Quota> change) {
    Map<String, Quota> changed = new TreeMap<>(quotas);
    changed.computeIfPresent(set, (_, quota) -> change.apply(quota));
    return new NamespaceLimits(medium, parts, totalBytes, inMemory, settings, changed);
  }

  /** Takes the quotas of the other limits, and each threshold that is reached later there. */
  NamespaceLimits raisedTo(NamespaceLimits other) {
    Map<CapacitySetting, Long> raised = new TreeMap<>(settings);
    raised.replaceAll(
        (setting, value) ->
            switch (setting) {
              case AVAILABLE_LIMIT -> Math.min(value, other.get(setting));
              case USED_LIMIT,
                  SYSTEM_MEMORY_LIMIT,
                  INDEXES_MEMORY_BUDGET,
                  EVICT_USED,
                  EVICT_INDEXES_MEMORY ->
                  value == 0 ? value : Math.max(value, other.get(setting));
              default -> value;
            });
    Map<String, Quota> merged = new TreeMap<>(quotas);
    merged.putAll(other.quotas);
    return new NamespaceLimits(medium, parts, totalBytes, inMemory, raised, merged);
  }

  NamespaceLimits withAtLeast(long bytes) {
    return new NamespaceLimits(
        medium, parts, Math.max(totalBytes, bytes), inMemory, settings, quotas);
  }

  private long configuredBytes() {
    return medium == Medium.FILES
        ? parts * get(CapacitySetting.FILE_SIZE)
        : get(CapacitySetting.DATA_SIZE);
  }

  private static Medium medium(int files, int devices) {
    if (devices > 0) {
      return Medium.DEVICES;
    }
    return files > 0 ? Medium.FILES : Medium.MEMORY;
  }

  private static int parts(int files, int devices) {
    return files + devices > 0 ? files + devices : STRIPES;
  }

  private static Map<String, Quota> quotasIn(ConfBlock namespace) {
    SortedMap<String, Quota> quotas = new TreeMap<>();
    for (ConfItem item : namespace.items()) {
      if (item instanceof ConfBlock set && set.name().equals("set")) {
        quotas.put(
            String.join("", set.label()),
            new Quota(number(set, Limit.SET_RECORDS), number(set, Limit.SET_BYTES)));
      }
    }
    return quotas;
  }

  private static long number(ConfBlock set, Limit limit) {
    return set.values(limit.setting())
        .flatMap(words -> ConfNumberParser.size(String.join("", words)))
        .map(BigInteger::longValue)
        .orElse(0L);
  }
}
