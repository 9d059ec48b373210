package io.acko.adapters.testkit.controlplane;

import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/**
 * Creates the exceptions that skip a test with a missing prerequisite, or fail it if a control
 * plane is required.
 */
final class MissingPrerequisite {
  private MissingPrerequisite() {}

  static RuntimeException feature(String feature, ControlPlane controlPlane) {
    return new TestAbortedException(controlPlane.description() + " does not support " + feature);
  }

  static RuntimeException controlPlane(String reason) {
    if (ControlPlaneSettings.required()) {
      throw new AssertionFailedError("A control plane is required: " + reason);
    }
    return new TestAbortedException("No control plane: " + reason);
  }
}
