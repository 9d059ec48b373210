package io.acko.domain.disruption.checks;

import io.acko.domain.failure.Obstacle;

/**
 * A failed safety check.
 *
 * @param obstacle what the status reports. Its message must not contain fast-changing values,
 *     because each change causes a status write
 */
public record FailedSafetyCheck(SafetyCheck check, Obstacle obstacle) {
  public String message() {
    return obstacle.text();
  }
}
