package io.acko.domain.observation;

import io.acko.domain.json.ImmutableSortedMap;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How many records clients have lately added to each namespace. Only those records can still be on
 * their way from a master to its replicas.
 *
 * @param counts the records of each namespace at the last reading of a stable cluster
 * @param increases the increases of those counts that were seen within {@link #WINDOW}
 */
public record RecentInserts(SortedMap<String, Long> counts, List<Increase> increases) {
  /** The state before the first reading. */
  static final RecentInserts NONE = new RecentInserts(Collections.emptySortedMap(), List.of());

  /**
   * How long an increase counts as recent. The last increase alone is not enough, because two
   * readings can be closer together than the replication of one batch takes.
   */
  private static final Duration WINDOW = Duration.ofSeconds(30);

  /** The number of records by which a namespace had grown since the reading before. */
  public record Increase(String namespace, long records, Instant seen) {}

  public RecentInserts {
    counts = ImmutableSortedMap.copyOf(counts);
    increases = List.copyOf(increases);
  }

  /** Returns the number of recently added records; 0 until the cluster has been read twice. */
  public long into(String namespace) {
    return increases.stream()
        .filter(one -> one.namespace().equals(namespace))
        .mapToLong(Increase::records)
        .sum();
  }

  /** Adds a reading of all nodes of a stable cluster. */
  RecentInserts after(Collection<AerospikeNodeInfo> nodes, Instant now) {
    SortedMap<String, Long> current = new TreeMap<>();
    for (AerospikeNodeInfo node : nodes) {
      node.namespaces()
          .known()
          .orElse(Collections.emptySortedMap())
          .forEach(
              (name, one) ->
                  current.merge(name, one.masterObjects().known().orElse(0L), Long::sum));
    }
    List<Increase> recent = new ArrayList<>(increases);
    recent.removeIf(one -> now.isBefore(one.seen()) || now.isAfter(one.seen().plus(WINDOW)));
    current.forEach(
        (name, count) -> {
          long added = count - counts.getOrDefault(name, count);
          if (added > 0) {
            recent.add(new Increase(name, added, now));
          }
        });
    return new RecentInserts(current, recent);
  }
}
