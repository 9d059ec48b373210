package io.acko.domain.observation;

import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.failure.Reading;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Reads typed values from one info response. All values are unknown if there is no response.
 *
 * @param command the info command, used as a prefix in error messages
 */
record NodeInfoParser(Reading<InfoFields> fields, String command) {
  private static final Pattern IDS = Pattern.compile("null|[0-9A-Fa-f]+(,[0-9A-Fa-f]+)*");

  Reading<Boolean> bool(String key) {
    return fact(response -> response.bool(key));
  }

  /** Reads a list of node IDs, which is the text {@code null} if it is empty. */
  Reading<String> ids(String key) {
    return fact(
        response ->
            response
                .text(key)
                .flatMap(
                    text ->
                        IDS.matcher(text).matches()
                            ? new Reading.Known<>(text)
                            : new Reading.Unknown<>(key + " is not a list of node IDs: " + text)));
  }

  Reading<Integer> number(String key) {
    return fact(response -> response.number(key));
  }

  Reading<Integer> percent(String key) {
    return fact(response -> response.percent(key));
  }

  Reading<Long> count(String key) {
    return fact(response -> response.count(key));
  }

  Reading<String> hex(String key) {
    return fact(response -> response.hex(key));
  }

  ObservedNamespace namespace() {
    return new ObservedNamespace(
        number("ns_cluster_size"),
        number("effective_replication_factor"),
        number("replication-factor"),
        count("objects"),
        count("master_objects"),
        storage(),
        bool("stop_writes"),
        bool("clock_skew_stop_writes"),
        new ObservedPartitions(
            count("unavailable_partitions"),
            count("dead_partitions"),
            count("migrate_fresh_partitions")));
  }

  private ObservedStorageUsage storage() {
    return new ObservedStorageUsage(
        count("data_total_bytes"),
        count("data_used_bytes"),
        percent("data_used_pct"),
        percent("storage-engine.stop-writes-used-pct"),
        percent("data_avail_pct"),
        percent("storage-engine.stop-writes-avail-pct"),
        percent("stop-writes-sys-memory-pct"));
  }

  private <T> Reading<T> fact(Function<InfoFields, Reading<T>> read) {
    return fields.flatMap(response -> read.apply(response).withSubject(command));
  }
}
