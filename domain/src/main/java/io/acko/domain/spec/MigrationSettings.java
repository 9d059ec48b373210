package io.acko.domain.spec;

import io.acko.domain.json.ApiEnum;
import io.acko.domain.json.JsonObject;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * How the servers' migration settings may be changed for a while.
 *
 * <p>The pods can speed migrations up, or hold them. A hold is a pause of migrations while a pod is
 * away. It is used when the other Aerospike nodes have no room for a copy of that pod's records.
 *
 * @param maxHold the longest time that a hold may last; zero forbids holds, and empty means no
 *     deadline
 */
public record MigrationSettings(Speed speed, Optional<Duration> maxHold) {
  /**
   * Stands for a hold without a deadline. Such a hold lasts until the pod is back, or until a copy
   * of its records would fit on the other Aerospike nodes.
   */
  public static final Duration NO_DEADLINE = ChronoUnit.FOREVER.getDuration();

  /** {@code spec.lifecycle.migrationSpeed}. */
  public enum Speed implements ApiEnum {
    /** Speeds up migrations as far as the disks and the latency of clients allow. */
    AUTO,
    /**
     * Speeds up migrations as far as the disks allow, at the cost of a higher latency for clients.
     */
    FAST,
    /** Keeps the migration speed that the servers are configured with. */
    UNCHANGED
  }

  static MigrationSettings in(JsonObject lifecycle) {
    return new MigrationSettings(
        lifecycle
            .text("migrationSpeed")
            .flatMap(text -> ApiEnum.parse(Speed.values(), text))
            .orElse(Speed.AUTO),
        lifecycle.text("maxMigrationHold").flatMap(MigrationSettings::parseHold));
  }

  /** Parses zero or a duration of at least a second; empty for other input. */
  public static Optional<Duration> parseHold(String text) {
    if (text.matches("0[smh]?")) {
      return Optional.of(Duration.ZERO);
    }
    return CircuitBreakerOverrides.duration(text)
        .map(time -> Duration.ofSeconds(time.toSeconds()))
        .filter(Duration::isPositive);
  }

  /** Returns how long a hold may last: zero, the deadline of the spec, or {@link #NO_DEADLINE}. */
  public Duration holdLimit() {
    return maxHold.orElse(NO_DEADLINE);
  }

  public boolean allowsHolds() {
    return holdLimit().isPositive();
  }
}
