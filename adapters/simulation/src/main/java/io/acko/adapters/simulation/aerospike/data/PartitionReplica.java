package io.acko.adapters.simulation.aerospike.data;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One node's version and records of one partition. */
final class PartitionReplica {
  private @Nullable PartitionVersion version;
  private Map<String, StoredRecord> records = Map.of();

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
  }

  void takeOver(PartitionReplica other, boolean latestWins) {
    other.records.forEach(
        (key, theirs) -> {
          if (get(key).filter(ours -> !theirs.beats(ours, latestWins)).isEmpty()) {
            put(key, theirs);
          }
        });
  }

  void drop() {
    version = null;
    records = Map.of();
  }

  /** Drops the writes after {@code time}. */
  void loseAfter(long time) {
    if (!records.isEmpty()) {
      records.values().removeIf(record -> record.at() > time);
    }
  }
}
