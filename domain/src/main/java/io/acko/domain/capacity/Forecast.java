package io.acko.domain.capacity;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Predicts how full each Aerospike node would be if the records were spread over a given set of
 * nodes (a {@link Layout}). It has one {@link Usage} for each node, namespace and limit.
 */
public record Forecast(List<Usage> usages) {
  private static final int PARTITIONS = 4096;
  private static final int STANDARD_DEVIATIONS = 3;

  /** A margin of 2% for the records that clients add while the change runs. */
  private static final double GROWTH = 1.02;

  /** Two usages count as equal if they differ by less than this factor, to allow for rounding. */
  private static final double SAME = 1.0001;

  /** Whether to allow for uneven shares and growth. */
  public enum Margin {
    INCLUDED,
    NONE
  }

  public Forecast {
    usages = List.copyOf(usages);
  }

  /** Spreads the load of each namespace over the nodes that have it. */
  public static Forecast of(Map<String, Load> loads, Layout layout, Margin margin) {
    SortedMap<String, Load> shares = new TreeMap<>();
    loads.forEach(
        (name, load) -> {
          double share = layout.share(name);
          shares.put(name, load.times(margin == Margin.NONE ? share : withMargin(share, load)));
        });
    return new Forecast(
        layout.nodes().stream()
            .flatMap(node -> new NodeForecast(node, shares, layout).usages().stream())
            .toList());
  }

  /** Returns the limits that are reached, in the order of {@link Limit} and the fullest first. */
  public List<Usage> reached() {
    return usages.stream()
        .filter(Usage::isReached)
        .sorted(Comparator.comparing(Usage::limit).thenComparingDouble(usage -> -usage.ratio()))
        .toList();
  }

  /** Returns the usage of the fullest node, for each limit of each namespace and set. */
  public List<Usage> peaks() {
    Map<List<?>, Usage> fullest = new LinkedHashMap<>();
    for (Usage usage : usages) {
      fullest.merge(
          List.of(usage.namespace(), usage.set(), usage.limit()),
          usage,
          BinaryOperator.maxBy(Comparator.comparingDouble(Usage::ratio)));
    }
    return List.copyOf(fullest.values());
  }

  /** Returns the pods that may have this peak. Which pod gets the most partitions is not known. */
  public List<String> podsAt(Usage peak) {
    return usages.stream()
        .filter(usage -> usage.hasSameLimitAs(peak) && usage.ratio() * SAME >= peak.ratio())
        .map(Usage::pod)
        .toList();
  }

  /**
   * Returns the usages that are further from their limit in the other forecast, or have none there.
   */
  public List<Usage> relievedIn(Forecast other) {
    return usages.stream()
        .filter(
            old ->
                other.usages.stream()
                    .noneMatch(
                        usage ->
                            usage.hasSameSubjectAs(old) && usage.ratio() * SAME >= old.ratio()))
        .toList();
  }

  /** Returns the limits that are newly reached, or exceeded further than in {@code before}. */
  List<Usage> worseThan(Forecast before) {
    return reached().stream()
        .filter(
            usage ->
                before.usages.stream()
                    .noneMatch(
                        old -> old.hasSameSubjectAs(usage) && old.ratio() * SAME >= usage.ratio()))
        .toList();
  }

  /**
   * Adds a safety margin to a node's share, for growth and for uneven distribution. Hashes assign
   * records to partitions and partitions to nodes, so the variance is that of two binomial
   * distributions.
   */
  private static double withMargin(double share, Load load) {
    double records = Math.clamp(load.records(), 1, load.large().fewest());
    double variance = share * (1 - share) * (1.0 / PARTITIONS + 1 / records);
    return Math.min(1, share + STANDARD_DEVIATIONS * Math.sqrt(variance)) * GROWTH;
  }
}
