package io.acko.domain.disruption.checks;

import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.MissingWrites;
import io.acko.domain.disruption.facts.NamespaceFacts;
import io.acko.domain.disruption.facts.NamespacePresence;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.status.PossibleDataLoss;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Detects data loss by comparing the record counts before and after a scale-down. On Community
 * Edition, no other statistic reliably shows it.
 *
 * <p>Deletes, expirations, record evictions and truncations also lower the count. In a namespace
 * where they occur, a lower count is reported only if there is another sign that all replicas of a
 * record may be gone.
 *
 * <p>The servers' counters cannot be used to subtract these removals (server 8.1.2). The counters
 * of the removed node are gone. Expirations and evictions include replicas and are counted late,
 * and truncated records are not counted at all.
 */
public final class RecordCountCheck {
  /**
   * A tolerance for the recorded time of a loss. Another operator pod, with a different clock, may
   * have recorded that time.
   */
  private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

  private RecordCountCheck() {}

  /**
   * Returns how many records of each namespace must survive a scale-down that starts now.
   *
   * <p>That is normally the present count. If the user accepts the loss of the writes that only one
   * pod has, these records are subtracted. With 1,000 records of which 50 lack their second
   * replica, for example, 950 must survive.
   */
  public static SortedMap<String, Long> toKeep(SafetyContext context) {
    SortedMap<String, Long> counts = new TreeMap<>(NamespaceFacts.recordCounts(context));
    counts.replaceAll(
        (name, count) -> Math.max(0, count - new MissingWrites(context, name).acceptedRecords()));
    return counts;
  }

  /**
   * Returns a message if too many records are missing. A namespace is skipped if the user has given
   * up every record that the removed pod could bring back.
   *
   * @param before the result of {@link #toKeep} before the scale-down
   * @param countedAt when those records were counted
   */
  public static Optional<String> missing(
      SortedMap<String, Long> before, Instant countedAt, SafetyContext context) {
    SortedMap<String, Long> after = NamespaceFacts.recordCounts(context);
    List<String> missing = new ArrayList<>();
    for (Map.Entry<String, Long> namespace : before.entrySet()) {
      long had = namespace.getValue();
      long has = after.getOrDefault(namespace.getKey(), 0L);
      if (NamespaceFacts.isSignificantShortfall(had - has, had)
          && !isGivenUp(context, namespace.getKey())
          && (!removesRecords(context, namespace.getKey())
              || mayHaveLostAllReplicas(context, namespace.getKey(), countedAt))) {
        missing.add(
            "namespace " + namespace.getKey() + " had " + had + " records and now has " + has);
      }
    }
    return missing.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", missing));
  }

  /**
   * Returns whether the user has given up all records that the removed pod has in this namespace.
   * With several replicas, the removal itself discards none of them. Missing records then have
   * another cause, which the user has not accepted.
   */
  private static boolean isGivenUp(SafetyContext context, String namespace) {
    DataLossOverride consent = context.dataLossOverride();
    if (consent.caches().contains(namespace)) {
      return true;
    }
    if (!NamespacePresence.isInSpec(context, namespace)) {
      return consent.covers(namespace, Loss.RECORDS);
    }
    boolean hasOneReplica =
        NamespaceFacts.values(context, namespace, ObservedNamespace::configuredReplicationFactor)
            .anyMatch(factor -> factor == 1);
    List<String> removed =
        context.operatorState().journal().scaleDown().stream()
            .flatMap(removal -> removal.pods().keySet().stream())
            .toList();
    return hasOneReplica
        && (consent.covers(namespace, Loss.RECORDS)
            || consent.covers(namespace, Loss.onlyOn(removed)));
  }

  private static boolean removesRecords(SafetyContext context, String name) {
    return NamespaceFacts.values(
            context, name, one -> new Reading.Known<>(one.hasDeletes() || one.hasExpirations()))
        .anyMatch(Boolean::booleanValue);
  }

  /**
   * Returns whether anything besides the record count points to a loss. One sign is a pod that the
   * checks ignore, because it may have shared all replicas of a record with the removed pod. The
   * second sign is a loss in the status, unless that loss happened before the records were counted.
   * The third sign is that a node reports partitions that had no replica at the last rebalance, or
   * does not report their number.
   */
  private static boolean mayHaveLostAllReplicas(
      SafetyContext context, String name, Instant countedAt) {
    return !context.ignored().isEmpty()
        || context
            .operatorState()
            .possibleDataLoss()
            .filter(
                loss ->
                    loss.kind() == PossibleDataLoss.Kind.STORAGE_LOST
                        && loss.namespaces().contains(name)
                        && loss.time().isAfter(countedAt.minus(CLOCK_TOLERANCE)))
            .isPresent()
        || NamespaceFacts.values(
                context, name, one -> new Reading.Known<>(one.partitions().fresh().is(0L)))
            .anyMatch(none -> !none);
  }
}
