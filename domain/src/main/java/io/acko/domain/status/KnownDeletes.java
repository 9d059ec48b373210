package io.acko.domain.status;

import io.acko.domain.failure.LastResort;
import io.acko.domain.json.ImmutableSortedMap;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/**
 * Where deleted or truncated records of one Aerospike namespace may still be stored.
 *
 * @param stores the stores that may have such records, by pod name. Each has the last server that
 *     was seen on it, and is listed until its pod has started empty
 * @param counts what each server had counted when a pod started empty, by pod name. A different
 *     count shows a further delete. It is empty while every pod is in {@code stores}, so that
 *     deletes cause no status writes
 * @param apart the pods whose servers were seen outside a cluster that served. They have missed its
 *     deletes
 */
public record KnownDeletes(
    SortedMap<String, Store> stores,
    SortedMap<String, Long> counts,
    List<String> apart,
    TruncationReplay replay) {
  /** No delete is known. */
  public static final KnownDeletes NONE =
      new KnownDeletes(
          Collections.emptySortedMap(),
          Collections.emptySortedMap(),
          List.of(),
          TruncationReplay.NONE);

  /** The settings with which a pod that has known deletes restarts although room is lacking. */
  public static final String REFILL_OR_KEEP =
      "set spec.lifecycle.onPlannedRestart to Refill, which empties each pod while some records have only one running copy; or set it to Keep, with which "
          + LastResort.DELETES_RETURN
          + " at every start, without a report";

  public KnownDeletes {
    stores = ImmutableSortedMap.copyOf(stores);
    counts = ImmutableSortedMap.copyOf(counts);
    apart = List.copyOf(apart);
  }

  /** Returns whether there is nothing to remember. */
  public boolean isEmpty() {
    return stores.isEmpty() && counts.isEmpty() && replay.pending().isEmpty();
  }
}
