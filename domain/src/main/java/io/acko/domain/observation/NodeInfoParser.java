package io.acko.domain.observation;

import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.failure.Reading;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads typed values from one info response. All values are unknown if there is no response.
 *
 * @param command the info command, used as a prefix in error messages
 */
record NodeInfoParser(Reading<InfoFields> fields, String command) {
  private static final Pattern IDS =
      Pattern.compile("null|[0-9A-Fa-f]{1,16}+(,[0-9A-Fa-f]{1,16}+){0,255}+");

  /** Each batch queue is reported as {@code REQUESTS:BUFFERS}. */
  private static final Pattern QUEUED_BUFFERS = Pattern.compile(":(\\d{1,10})");

  /** The server counts expiration times in seconds from this instant. */
  static final Instant SERVER_EPOCH = Instant.parse("2010-01-01T00:00:00Z");

  /**
   * The TTL histogram is used only if the server rebuilds it at least this often. The value is the
   * default of {@code nsup-hist-period}.
   */
  private static final Duration MAX_HISTOGRAM_AGE = Duration.ofHours(1);

  /**
   * The statistics that count deleted records. If an operation deletes a record, even as part of a
   * background query, the server counts the record in {@code deleted_last_bin}.
   */
  private static final List<String> DELETES =
      List.of(
          "client_delete_success",
          "client_lang_delete_success",
          "batch_sub_delete_success",
          "batch_sub_lang_delete_success",
          "from_proxy_delete_success",
          "from_proxy_lang_delete_success",
          "from_proxy_batch_sub_delete_success",
          "from_proxy_batch_sub_lang_delete_success",
          "udf_sub_lang_delete_success",
          "deleted_last_bin");

  Reading<Boolean> bool(String key) {
    return parsed(response -> response.bool(key));
  }

  /** Reads a list of node IDs. The server reports an empty list as the text {@code null}. */
  Reading<String> ids(String key) {
    return parsed(
        response ->
            response
                .text(key)
                .flatMap(
                    text ->
                        IDS.matcher(text).matches()
                            ? new Reading.Known<>(text)
                            : new Reading.Unknown<>(key + " is not a list of node IDs")));
  }

  Reading<Integer> number(String key) {
    return parsed(response -> response.number(key));
  }

  Reading<Integer> percent(String key) {
    return parsed(response -> response.percent(key));
  }

  Reading<Long> count(String key) {
    return parsed(response -> response.count(key));
  }

  Reading<String> hex(String key) {
    return parsed(response -> response.hex(key));
  }

  ObservedNamespace namespace(
      boolean hasTruncatedSet,
      long histogramWithoutTtls,
      List<InfoFields> sets,
      Reading<ObservedTruncations> truncations,
      Reading<BigInteger> held) {
    ObservedContents contents = contents(hasTruncatedSet, histogramWithoutTtls, sets, truncations);
    return new ObservedNamespace(
        number("ns_cluster_size"),
        number("effective_replication_factor"),
        number("replication-factor"),
        count("objects"),
        count("master_objects"),
        storage(contents),
        bool("stop_writes"),
        bool("clock_skew_stop_writes"),
        new ObservedPartitions(
            count("unavailable_partitions"),
            count("dead_partitions"),
            count("migrate_fresh_partitions"),
            count("migrate_tx_partitions_remaining")
                .flatMap(
                    sent ->
                        count("migrate_rx_partitions_remaining").map(received -> sent + received)),
            held),
        contents.truncated() || contents.deletes() > 0 || contents.evictions() > 0,
        isPositive("expired_objects"));
  }

  private ObservedStorageUsage storage(ObservedContents contents) {
    SortedMap<CapacitySetting, Long> settings = new TreeMap<>();
    for (CapacitySetting setting : CapacitySetting.values()) {
      value(setting.key()).ifPresent(value -> settings.put(setting, value));
    }
    List<Long> freeBlocks = new ArrayList<>();
    for (String kind : List.of("stripe", "file", "device")) {
      indexed(kind, ".free_wblocks").forEach(key -> value(key).ifPresent(freeBlocks::add));
    }
    return new ObservedStorageUsage(
        count("data_total_bytes"),
        count("data_used_bytes"),
        percent("data_used_pct"),
        percent("storage-engine.stop-writes-used-pct"),
        percent("data_avail_pct"),
        percent("storage-engine.stop-writes-avail-pct"),
        percent("stop-writes-sys-memory-pct"),
        number("indexes_memory_used_pct").known().orElse(0),
        List.copyOf(freeBlocks),
        indexed("file", "").size(),
        indexed("device", "").size(),
        Collections.unmodifiableSortedMap(settings),
        SERVER_EPOCH.plusSeconds(number("smd_evict_void_time").known().orElse(0)),
        contents);
  }

  private ObservedContents contents(
      boolean hasTruncatedSet,
      long histogramWithoutTtls,
      List<InfoFields> sets,
      Reading<ObservedTruncations> truncations) {
    SortedMap<String, ObservedContents.SetUsage> usage = new TreeMap<>();
    for (InfoFields set : sets) {
      ToLongFunction<String> figure = key -> set.count(key).known().orElse(0L);
      usage.put(
          set.text("set").known().orElse(""),
          new ObservedContents.SetUsage(
              figure.applyAsLong("objects"),
              figure.applyAsLong("data_used_bytes"),
              figure.applyAsLong("stop-writes-count"),
              figure.applyAsLong("stop-writes-size")));
    }
    return new ObservedContents(
        fields.flatMap(all -> all.text("storage-engine")).is("memory"),
        count("index_used_bytes")
            .flatMap(
                primary ->
                    count("set_index_used_bytes")
                        .flatMap(
                            ofSets ->
                                count("sindex_used_bytes")
                                    .map(secondary -> primary + ofSets + secondary))),
        count("non_expirable_objects"),
        hasRecentHistogram() && hasNoDefaultTtl(sets) ? histogramWithoutTtls : 0,
        DELETES.stream().mapToLong(key -> value(key).orElse(0L)).sum(),
        value("evicted_objects").orElse(0L),
        hasTruncatedSet || isPositive("truncate_lut"),
        bytesSinceTruncation(sets),
        truncations,
        value("max-record-size").orElse(ObservedContents.DEFAULT_MAX_RECORD_BYTES),
        Collections.unmodifiableSortedMap(usage));
  }

  private long bytesSinceTruncation(List<InfoFields> sets) {
    if (isPositive("truncate_lut")) {
      return value("data_used_bytes").orElse(0L);
    }
    return sets.stream()
        .filter(set -> set.count("truncate_lut").known().orElse(0L) > 0)
        .mapToLong(set -> set.count("data_used_bytes").known().orElse(0L))
        .sum();
  }

  Map<ServiceStatistic, Long> serviceStatistics(int sets) {
    List<String> parts =
        Stream.of("stripe", "file", "device")
            .flatMap(kind -> indexed(kind, ".free_wblocks").stream())
            .map(key -> key.substring(0, key.lastIndexOf('.')))
            .toList();
    Map<ServiceStatistic, Long> values = new EnumMap<>(ServiceStatistic.class);
    for (ServiceStatistic statistic : ServiceStatistic.values()) {
      for (String key : statistic.keys()) {
        for (String part : key.startsWith(".") ? parts : List.of("")) {
          value(part + key).ifPresent(value -> values.merge(statistic, value, Long::sum));
        }
      }
    }
    values.put(ServiceStatistic.SETS, (long) sets);
    String queues = fields.flatMap(all -> all.text("batch_index_queue")).known().orElse("");
    QUEUED_BUFFERS
        .matcher(queues)
        .results()
        .forEach(
            queue ->
                values.merge(
                    ServiceStatistic.BATCH_BUFFERS, Long.valueOf(queue.group(1)), Math::min));
    return Collections.unmodifiableMap(values);
  }

  private boolean hasRecentHistogram() {
    long seconds = value("nsup-hist-period").orElse(0L);
    return seconds > 0 && seconds <= MAX_HISTOGRAM_AGE.toSeconds();
  }

  private boolean hasNoDefaultTtl(List<InfoFields> sets) {
    String key = CapacitySetting.DEFAULT_TTL.key();
    return count(key).is(0L) && sets.stream().allMatch(set -> set.count(key).is(0L));
  }

  private Optional<Long> value(String key) {
    return fields.flatMap(response -> response.count(key)).known();
  }

  /** Returns the keys {@code storage-engine.KIND[n]SUFFIX} that the response has. */
  private List<String> indexed(String kind, String suffix) {
    return Stream.iterate(0, index -> index + 1)
        .map(index -> "storage-engine." + kind + "[" + index + "]" + suffix)
        .takeWhile(key -> fields.flatMap(response -> response.text(key)).known().isPresent())
        .toList();
  }

  private boolean isPositive(String key) {
    return fields.known().flatMap(all -> all.count(key).known()).orElse(0L) > 0;
  }

  private <T> Reading<T> parsed(Function<InfoFields, Reading<T>> read) {
    return fields.flatMap(response -> read.apply(response).withSubject(command));
  }
}
