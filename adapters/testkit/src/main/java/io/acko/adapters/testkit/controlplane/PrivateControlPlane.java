package io.acko.adapters.testkit.controlplane;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.List;
import java.util.function.UnaryOperator;

/** Starts a control plane for one test class that needs other API server flags than the rest. */
public final class PrivateControlPlane {
  private PrivateControlPlane() {}

  /**
   * Starts the control plane, which the caller must close. Skips the test if the programs are not
   * on the PATH, because no other kind of control plane accepts flags.
   */
  public static ControlPlane start(UnaryOperator<List<String>> apiServerFlags) {
    List<String> missing = LocalControlPlane.missingPrograms();
    assumeTrue(missing.isEmpty(), "not on the PATH: " + missing);
    return LocalControlPlane.start(apiServerFlags);
  }
}
