package io.acko.domain.disruption.facts;

import io.acko.domain.failure.Reading;
import io.acko.domain.observation.ObservedNamespace;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the members of a cluster report about their namespaces. */
public final class NamespaceFacts {
  /**
   * The fraction of the records that may be missing without a report, because counts are inexact.
   * For comparison: with two replicas, losing two of eight nodes loses about 3.6% of the records.
   */
  private static final double TOLERATED_FRACTION = 0.01;

  private static final long TOLERATED_COUNT = 10;

  private NamespaceFacts() {}

  /** Returns the namespaces that exist on at least one node. */
  public static Set<String> names(SafetyContext context) {
    Set<String> names = new TreeSet<>();
    context
        .nodes()
        .forEach(node -> node.namespaces().known().ifPresent(all -> names.addAll(all.keySet())));
    return names;
  }

  /** Returns one statistic or setting of a namespace from each member that reports it. */
  public static <T> Stream<T> values(
      SafetyContext context, String name, Function<ObservedNamespace, Reading<T>> field) {
    return context.nodes().stream()
        .flatMap(node -> node.namespaces().known().stream())
        .flatMap(all -> Optional.ofNullable(all.get(name)).stream())
        .flatMap(one -> field.apply(one).known().stream());
  }

  /** Returns the record count of each namespace, summed over the nodes that report it. */
  public static SortedMap<String, Long> recordCounts(SafetyContext context) {
    SortedMap<String, Long> records = new TreeMap<>();
    for (String name : names(context)) {
      records.put(
          name,
          values(context, name, ObservedNamespace::masterObjects).mapToLong(Long::longValue).sum());
    }
    return records;
  }

  /** Returns whether more records are missing than inexact counts explain. */
  public static boolean isSignificantShortfall(long missing, long total) {
    return missing > Math.max(TOLERATED_COUNT, total * TOLERATED_FRACTION);
  }
}
