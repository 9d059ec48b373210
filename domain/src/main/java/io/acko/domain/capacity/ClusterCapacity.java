package io.acko.domain.capacity;

import io.acko.domain.failure.Reading;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.RestoreSpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The starting point of capacity forecasts: how much data a cluster has, and how much room its
 * Aerospike nodes have. Methods such as {@link #whileAway} and {@link #removing} each describe a
 * change, and return an {@link Assessment} of whether the data would still fit.
 *
 * @param loads the amount of data in each namespace
 */
public record ClusterCapacity(Map<String, Load> loads, Layout layout, HoldSupport holds) {

  /**
   * Measures a cluster. A member that does not serve is assumed to have the same limits as the
   * serving members.
   *
   * @return unknown if no member serves, or if a serving member omits a required statistic
   */
  public static Reading<ClusterCapacity> of(
      ObservedCluster observed, List<String> members, Instant now) {
    return new Measurement(observed, members, now).capacity();
  }

  /** Returns the forecast without a change. */
  public Forecast forecast() {
    return Forecast.of(loads, layout, Forecast.Margin.INCLUDED);
  }

  /**
   * Assesses the time in which these pods are away and the other nodes copy their records. The
   * copying starts at once, unless migrations are held (see {@link HoldSupport}).
   */
  public Assessment whileAway(List<String> pods) {
    Layout others = layout.without(pods);
    SortedMap<String, Load> copied = new TreeMap<>(loads);
    // With one replica there is nothing to copy from, so the others keep their share.
    copied.replaceAll(
        (name, load) ->
            layout.replicas().getOrDefault(name, 1) > 1
                ? load
                : load.times(layout.share(name) / others.share(name)));
    return new Assessment(Assessment.Change.ABSENCE, absenceOf(pods), this, copied, others);
  }

  /**
   * Assesses the start of these pods.
   *
   * @param start converts a running node into a starting node, as {@link NodeCapacity#restarted}
   *     does
   */
  public Assessment starting(List<String> pods, UnaryOperator<NodeCapacity> start) {
    Layout after = layout.with(pods, start);
    boolean loadsDead =
        after.nodes().stream()
            .filter(NodeCapacity::starts)
            .flatMap(node -> node.namespaces().values().stream())
            .anyMatch(storage -> storage.dead().cautiousBytes() > 0);
    boolean hasNewId =
        after.nodes().stream()
            .anyMatch(
                node -> loads.keySet().stream().anyMatch(name -> after.peakFactor(node, name) > 1));
    return assess(
        Assessment.Change.START,
        "when "
            + names(pods)
            + " started"
            + (hasNewId ? " with a new node ID" : "")
            + (loadsDead ? " and deleted records return (their amount is an estimate)" : ""),
        after);
  }

  /** Assesses new pods. */
  public Assessment adding(List<String> pods) {
    ClusterCapacity grown = with(layout.withMore(pods));
    return grown.starting(pods, node -> node.restarted(List.of()));
  }

  public Assessment removing(List<String> pods) {
    return assess(
        Assessment.Change.REMOVAL, "without " + String.join(", ", pods), layout.without(pods));
  }

  public Assessment withReplicas(Map<String, Integer> factors) {
    return assess(
        Assessment.Change.REPLICAS,
        "with the new replication factor",
        layout.withReplicas(factors));
  }

  /** Assesses other sizes or limits for these pods. */
  public Assessment withLimits(List<String> pods, UnaryOperator<NodeCapacity> edit) {
    return assess(Assessment.Change.LIMITS, "with the new settings", layout.with(pods, edit));
  }

  /**
   * Assesses a restore. It is unknown how many keys of the backup already exist in the namespace,
   * so the largest possible overlap is assumed. If both sizes were added, a half-full cluster could
   * not be restored from its own backup.
   */
  public Assessment restoring(String namespace, Load backup, RestoreSpec.ExistingRecords existing) {
    SortedMap<String, Load> restored = new TreeMap<>(loads);
    Load present = loads.getOrDefault(namespace, Load.of(0, 0));
    restored.put(
        namespace,
        switch (existing) {
          // This mode requires an empty namespace, so any records are from an earlier attempt.
          case FAIL -> backup;
          case KEEP -> present.plusSurplusOf(backup);
          case OVERWRITE -> backup.plusSurplusOf(present);
        });
    return new Assessment(
        Assessment.Change.RESTORE, "with the records of the backup", this, restored, layout);
  }

  /** Returns the cluster after a change. */
  public ClusterCapacity with(Layout other) {
    return new ClusterCapacity(loads, other, holds);
  }

  /** Returns the cluster with its amount of data multiplied by the factor. */
  public ClusterCapacity grownBy(double factor) {
    SortedMap<String, Load> grown = new TreeMap<>(loads);
    grown.replaceAll((_, load) -> load.times(factor));
    return new ClusterCapacity(grown, layout, holds);
  }

  /**
   * Returns a copy whose forecasts ignore record evictions in the namespaces whose names match
   * {@code accepted}.
   */
  public ClusterCapacity acceptingEvictions(Predicate<String> accepted) {
    SortedMap<String, Load> changed = new TreeMap<>(loads);
    changed.replaceAll(
        (name, load) ->
            accepted.test(name)
                ? new Load(
                    load.records(),
                    load.dataBytes(),
                    load.indexBytes(),
                    load.large(),
                    load.sets(),
                    /* evictable= */ false,
                    Optional.empty())
                : load);
    return new ClusterCapacity(changed, layout, holds);
  }

  /**
   * Returns the cluster in which one copy of the namespace has at least these records and bytes.
   */
  public ClusterCapacity withAtLeast(String namespace, long records, double dataBytes) {
    SortedMap<String, Load> grown = new TreeMap<>(loads);
    grown.computeIfPresent(
        namespace,
        (_, load) -> {
          double byRecords = records / Math.max(1, load.records());
          double byBytes = dataBytes / Math.max(1, load.dataBytes());
          return load.times(Math.max(1, Math.max(byRecords, byBytes)));
        });
    return new ClusterCapacity(grown, layout, holds);
  }

  /** Returns whether a rolling restart is possible with the present room. */
  public boolean allowsRestart() {
    return layout.nodes().stream()
        .map(node -> whileAway(List.of(node.pod())))
        .allMatch(
            away ->
                away.breaches().isEmpty()
                    || (away.isHeld() && away.breaches(Limit.Outcome.EVICTS).isEmpty()));
  }

  /**
   * Returns whether these pods may start with empty storage, to be refilled by the other nodes. The
   * number of other nodes must be at least the replication factor. They must also have room for all
   * replicas, unless a hold of migrations applies. During a hold, the other nodes copy nothing, so
   * some records have only one running copy whether or not the pod is refilled.
   */
  public boolean allowsRefill(List<String> pods, String namespace) {
    long staying =
        layout.without(pods).nodes().stream()
            .filter(node -> node.namespaces().containsKey(namespace))
            .count();
    if (staying < layout.replicas().getOrDefault(namespace, 1)) {
      return false;
    }
    Assessment away = whileAway(pods);
    Forecast expected =
        away.isHeld() ? Forecast.of(loads, layout, Forecast.Margin.NONE) : away.forecast();
    return expected.reached().stream()
        .noneMatch(usage -> !usage.evicts() && usage.namespace().equals(namespace));
  }

  /** Returns the cluster after its nodes have given records to the added nodes of the layout. */
  ClusterCapacity rebalancedTo(Layout other) {
    if (other.nodes().size() <= layout.nodes().size()) {
      return with(other);
    }
    Layout thinned = other;
    for (String name : loads.keySet()) {
      double kept = other.share(name) / layout.share(name);
      thinned =
          thinned.withEach(
              node ->
                  node.withStorage(
                      name,
                      storage ->
                          storage.withBlocks(
                              storage
                                  .blocks()
                                  .thinnedTo(
                                      storage.blocks().liveBytes() * kept, storage.limits()))));
    }
    return with(thinned);
  }

  private Assessment assess(Assessment.Change change, String situation, Layout after) {
    return new Assessment(change, situation, this, loads, after);
  }

  static String absenceOf(List<String> pods) {
    return "while " + names(pods) + " away";
  }

  private static String names(List<String> pods) {
    return String.join(", ", pods) + (pods.size() == 1 ? " is" : " are");
  }
}
