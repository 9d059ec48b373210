package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * What the operator remembers about deleted records. Community Edition leaves them in its files,
 * and a server's counters end with its process, so no observation shows them later.
 *
 * @param namespaces the Aerospike namespaces with known deletes, by name
 * @param report the starts that may have brought deleted records back; absent once the user has
 *     acknowledged them
 */
public record DeleteHistory(SortedMap<String, KnownDeletes> namespaces, Optional<Report> report) {
  /** No delete is known. */
  public static final DeleteHistory NONE =
      new DeleteHistory(Collections.emptySortedMap(), Optional.empty());

  public DeleteHistory {
    namespaces = ImmutableSortedMap.copyOf(namespaces);
  }

  /** Returns whether the storage of any pod may have deleted records of the namespace. */
  public boolean isKnownIn(String namespace) {
    return !namespaces.getOrDefault(namespace, KnownDeletes.NONE).stores().isEmpty();
  }

  /** Returns the truncations that the operator has yet to apply again. */
  public List<Truncation> pendingTruncations() {
    return namespaces.values().stream().flatMap(one -> one.replay().pending().stream()).toList();
  }

  /**
   * Says that deleted records may have returned.
   *
   * @param pods the pods whose servers have started from files with deleted records, or have
   *     rejoined after a network partition
   * @param id the value that acknowledges the report. Each further start changes it
   */
  public record Report(List<String> namespaces, List<String> pods, String id) {
    public Report {
      namespaces = namespaces.stream().distinct().sorted().toList();
      pods = pods.stream().distinct().sorted().toList();
    }

    /** Returns one report of both, with the ID of the later one. */
    public Report and(Report later) {
      return new Report(
          Stream.concat(namespaces.stream(), later.namespaces.stream()).toList(),
          Stream.concat(pods.stream(), later.pods.stream()).toList(),
          later.id);
    }
  }
}
