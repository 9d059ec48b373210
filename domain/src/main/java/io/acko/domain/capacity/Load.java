package io.acko.domain.capacity;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The amount of data in an Aerospike namespace, with each record counted once, whatever the
 * replication factor is. A forecast multiplies it by a node's share to get that node's usage.
 *
 * @param indexBytes the primary, set and secondary indexes
 * @param large what the mean size of the records may hide
 * @param sets the amount of data in each Aerospike set
 * @param evictable false only if it is known that no record has a TTL
 * @param evictionCutoff the last record eviction removed the records that expire before this time;
 *     empty once the time has passed
 */
public record Load(
    double records,
    double dataBytes,
    double indexBytes,
    LargeRecords large,
    Map<String, OfSet> sets,
    boolean evictable,
    Optional<Instant> evictionCutoff) {
  static final int INDEX_ENTRY_BYTES = 64;

  /** The records of one set. */
  public record OfSet(double records, double dataBytes) {
    OfSet plus(OfSet other) {
      return new OfSet(records + other.records, dataBytes + other.dataBytes);
    }
  }

  /** Returns the load of records whose TTLs, sets and secondary indexes are not known. */
  public static Load of(long records, long dataBytes) {
    return new Load(
        (double) records,
        (double) dataBytes,
        (double) records * INDEX_ENTRY_BYTES,
        LargeRecords.NONE,
        Map.of(),
        /* evictable= */ true,
        Optional.empty());
  }

  Load times(double factor) {
    Map<String, OfSet> scaled = HashMap.newHashMap(sets.size());
    sets.forEach(
        (name, set) -> scaled.put(name, new OfSet(set.records * factor, set.dataBytes * factor)));
    return new Load(
        records * factor,
        dataBytes * factor,
        indexBytes * factor,
        large,
        scaled,
        evictable,
        evictionCutoff);
  }

  /** Adds records of the same mean size. */
  Load plusBytes(double bytes) {
    double factor = dataBytes > 0 ? 1 + bytes / dataBytes : 1;
    return new Load(
        records * factor,
        dataBytes + bytes,
        indexBytes * factor,
        large,
        sets,
        evictable,
        evictionCutoff);
  }

  /**
   * Merges two loads, assuming that every record key of the smaller load is also in the larger one.
   * If this load has 100 records and the other has 130, the result includes 30 records of the other
   * load.
   */
  Load plusSurplusOf(Load other) {
    Load surplus = other.times(Math.max(0, other.records - records) / Math.max(1, other.records));
    SortedMap<String, OfSet> allSets = new TreeMap<>(sets);
    surplus.sets.forEach((name, set) -> allSets.merge(name, set, OfSet::plus));
    return new Load(
        records + surplus.records,
        dataBytes + surplus.dataBytes,
        indexBytes + surplus.indexBytes,
        dataBytes >= surplus.dataBytes ? large : other.large,
        allSets,
        evictable || (other.evictable && surplus.records > 0),
        evictionCutoff);
  }

  /** Returns only the totals, which are cheaper to scale if there are many sets. */
  Load withoutSets() {
    return new Load(records, dataBytes, indexBytes, large, Map.of(), evictable, evictionCutoff);
  }

  Load withoutCutoff() {
    return new Load(records, dataBytes, indexBytes, large, sets, evictable, Optional.empty());
  }
}
