package io.acko.domain.status;

import java.util.stream.Stream;

/** The value of {@code status.phase} of a backup or restore. */
public enum BackupPhase {
  /** Waits for the cluster, for another backup or restore, or for the next attempt. */
  PENDING("Pending"),
  /** A Job reads or writes the cluster's records. */
  RUNNING("Running"),
  COMPLETED("Completed"),
  /** The circuit breaker is open. A spec change or the force annotation starts a new attempt. */
  FAILED("Failed");

  private final String text;

  BackupPhase(String text) {
    this.text = text;
  }

  /** Returns the name used in the Kubernetes API. */
  public String text() {
    return text;
  }

  /** Parses a phase. Returns {@link #PENDING} for unknown text. */
  public static BackupPhase of(String text) {
    return Stream.of(values()).filter(phase -> phase.text.equals(text)).findAny().orElse(PENDING);
  }
}
