package io.acko.domain.status;

import java.util.Optional;
import java.util.stream.Stream;

/** The value of {@code status.phase}. All names except {@code Hibernated} come from ACKO. */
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

  /** Returns the name used in the Kubernetes API. */
  public String text() {
    return text;
  }

  public static Optional<ClusterPhase> of(String text) {
    return Stream.of(values()).filter(phase -> phase.text.equals(text)).findFirst();
  }
}
