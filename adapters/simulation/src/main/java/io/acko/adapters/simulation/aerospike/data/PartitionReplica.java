package io.acko.adapters.simulation.aerospike.data;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One node's version and records of one partition. */
final class PartitionReplica {
  private @Nullable PartitionVersion version;
  private Map<String, StoredRecord> records = Map.of();

  /**
   * The records that a delete or a truncation removed from the primary index only. They stay on the
   * device; the model assumes that defragmentation never overwrites them.
   */
  private final Map<String, StoredRecord> removed = new TreeMap<>();

  /** When a migration last stored each record, by key. */
  private final Map<String, Arrival> arrivals = new TreeMap<>();

  private record Arrival(long at, StoredRecord record, Optional<StoredRecord> replaced) {}

  @Nullable PartitionVersion version() {
    return version;
  }

  void version(@Nullable PartitionVersion next) {
    version = next;
  }

  int size() {
    return records.size();
  }

  /** Adds the number of records in each Aerospike set to {@code sizes}. */
  void countSets(Map<String, Integer> sizes) {
    for (StoredRecord record : records.values()) {
      if (!record.set().isEmpty()) {
        sizes.merge(record.set(), 1, Integer::sum);
      }
    }
  }

  Optional<StoredRecord> get(String key) {
    return Optional.ofNullable(records.get(key));
  }

  void put(String key, StoredRecord record) {
    if (records.isEmpty()) {
      records = new TreeMap<>();
    }
    records.put(key, record);
    removed.remove(key);
  }

  void remove(String key) {
    get(key)
        .ifPresent(
            record -> {
              records.remove(key);
              removed.put(key, record);
            });
  }

  /** Returns the number of removed records. */
  int removeIf(Predicate<StoredRecord> which) {
    List<String> keys = new ArrayList<>();
    records.forEach(
        (key, record) -> {
          if (which.test(record)) {
            keys.add(key);
          }
        });
    keys.forEach(this::remove);
    return keys.size();
  }

  Stream<StoredRecord> records() {
    return records.values().stream();
  }

  /**
   * Rebuilds the primary index from everything on the device. Removed records therefore reappear.
   */
  void coldStart() {
    new TreeMap<>(removed).forEach(this::put);
  }

  /**
   * Copies the records of another replica, as a migration does. If both replicas have a record, the
   * winner of the conflict resolution is kept.
   *
   * @param latestWins whether conflicts are resolved by last-update time instead of generation
   * @param rejected selects the records that are not copied
   * @param now the time in milliseconds
   */
  void takeOver(
      PartitionReplica other, boolean latestWins, Predicate<StoredRecord> rejected, long now) {
    other.records.forEach(
        (key, theirs) -> {
          if (!rejected.test(theirs)
              && get(key).filter(ours -> !theirs.beats(ours, latestWins)).isEmpty()) {
            arrivals.put(key, new Arrival(now, theirs, get(key)));
            put(key, theirs);
          }
        });
  }

  /** Discards the replica. Unlike deleted records, its records do not reappear at a cold start. */
  void drop() {
    removed.clear();
    arrivals.clear();
    version = null;
    records = Map.of();
  }

  /** Drops the writes after {@code time}, and the older records that have arrived since then. */
  void loseAfter(long time) {
    arrivals.forEach(
        (key, arrival) -> {
          if (arrival.at() > time && get(key).equals(Optional.of(arrival.record()))) {
            arrival.replaced().ifPresentOrElse(old -> put(key, old), () -> records.remove(key));
          }
        });
    arrivals.clear();
    removed.values().removeIf(record -> record.at() > time);
    if (!records.isEmpty()) {
      records.values().removeIf(record -> record.at() > time);
    }
  }
}
