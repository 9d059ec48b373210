package io.acko.domain.status;

import java.util.Optional;

/** The current activity; the names are the peer's, but for what it does not do. */
public enum ClusterPhase {
  IN_PROGRESS("InProgress"),
  COMPLETED("Completed"),
  ERROR("Error"),
  SCALING_UP("ScalingUp"),
  SCALING_DOWN("ScalingDown"),
  WAITING_FOR_MIGRATION("WaitingForMigration"),
  ROLLING_RESTART("RollingRestart"),
  PAUSED("Paused"),
  DELETING("Deleting"),
  BACKOFF_ACTIVE("BackoffActive"),
  CONFIG_DEGRADED("ConfigDegraded"),
  HIBERNATED("Hibernated");

  private final String text;

  ClusterPhase(String text) {
    this.text = text;
  }

  /** The text on the wire. */
  public String text() {
    return text;
  }

  public static Optional<ClusterPhase> of(String text) {
    for (ClusterPhase phase : values()) {
      if (phase.text.equals(text)) {
        return Optional.of(phase);
      }
    }
    return Optional.empty();
  }
}
