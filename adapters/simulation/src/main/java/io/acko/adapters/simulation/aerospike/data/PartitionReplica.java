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

  @Nullable PartitionVersion version() {
    return version;
  }

  void version(@Nullable PartitionVersion next) {
    version = next;
  }

  int size() {
    return records.size();
  }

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

  /** Rebuilds the primary index from everything on the device. */
  void coldStart() {
    new TreeMap<>(removed).forEach(this::put);
  }

  void takeOver(PartitionReplica other, boolean latestWins, Predicate<StoredRecord> rejected) {
    other.records.forEach(
        (key, theirs) -> {
          if (!rejected.test(theirs)
              && get(key).filter(ours -> !theirs.beats(ours, latestWins)).isEmpty()) {
            put(key, theirs);
          }
        });
  }

  /** A cold start ignores the records of a dropped partition. */
  void drop() {
    removed.clear();
    version = null;
    records = Map.of();
  }

  /** Drops the writes after {@code time}. */
  void loseAfter(long time) {
    removed.values().removeIf(record -> record.at() > time);
    if (!records.isEmpty()) {
      records.values().removeIf(record -> record.at() > time);
    }
  }
}
