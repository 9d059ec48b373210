package io.acko.domain.spec;

import io.acko.domain.json.ApiEnum;
import io.acko.domain.json.JsonObject;
import java.time.Duration;
import java.util.Optional;

/**
 * How the operator may change the servers' migration settings during planned changes.
 *
 * @param maxHold the deadline of a hold; zero forbids holds, and without one the operator estimates
 *     it
 */
public record MigrationSettings(Speed speed, Optional<Duration> maxHold) {

  /** {@code spec.lifecycle.migrationSpeed}. */
  public enum Speed implements ApiEnum {
    /** Faster for data in memory, and for so little on disk that it cannot overload one. */
    AUTO,
    /** Faster for all storage, at a higher latency for clients. */
    FAST,
    /** As the servers are configured. */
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

  public boolean allowsHolds() {
    return maxHold.filter(Duration::isZero).isEmpty();
  }
}
