package io.acko.domain.disruption;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Compares record counts before and after a scale-down. On Community Edition, no other statistic
 * shows data loss.
 */
public final class RecordCountCheck {
  /** Allows for deletions and expirations. Losing two nodes loses at least 3.6% of the records. */
  private static final double TOLERATED_FRACTION = 0.01;

  private static final long TOLERATED_COUNT = 10;

  private RecordCountCheck() {}

  /**
   * Returns a message if too many records are missing. Namespaces with a data loss override are
   * skipped.
   */
  public static Optional<String> missing(
      SortedMap<String, Long> before,
      ObservedCluster observed,
      PersistedOperatorState state,
      Instant now) {
    SortedMap<String, Long> after =
        NamespaceHealthChecks.recordCounts(SafetyContext.withoutTarget(observed, state, now));
    DataLossOverride override = DataLossOverride.of(observed.resource());
    List<String> missing = new ArrayList<>();
    for (Map.Entry<String, Long> namespace : before.entrySet()) {
      long had = namespace.getValue();
      long has = after.getOrDefault(namespace.getKey(), 0L);
      if (had - has > Math.max(TOLERATED_COUNT, had * TOLERATED_FRACTION)
          && !override.covers(namespace.getKey())) {
        missing.add(
            "namespace " + namespace.getKey() + " had " + had + " records and now has " + has);
      }
    }
    return missing.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", missing));
  }
}
