package io.acko.domain.status;

import java.util.Arrays;
import java.util.Optional;

/** The state of a dynamic configuration change on one pod. The names come from ACKO. */
public enum DynamicConfigStatus {
  /** The Aerospike node has reported the new values and has not restarted since. */
  APPLIED("Applied"),
  /** The change is being applied to this pod and others. */
  PENDING("Pending"),
  /** The Aerospike node rejected the change, so it is rolled back on all nodes. */
  FAILED("Failed");

  private final String text;

  DynamicConfigStatus(String text) {
    this.text = text;
  }

  /** Returns the name used in the Kubernetes API. */
  public String text() {
    return text;
  }

  public static Optional<DynamicConfigStatus> of(String text) {
    return Arrays.stream(values()).filter(one -> one.text.equals(text)).findFirst();
  }
}
