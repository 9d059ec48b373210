package io.acko.domain.disruption.checks;

import java.util.List;

/** The result of the safety checks for one observation. */
public sealed interface SafetyResult {

  /**
   * All checks passed.
   *
   * @param clusterKey the key that all nodes reported; empty if the disruption does not depend on
   *     the state of the other nodes
   */
  record Safe(String clusterKey) implements SafetyResult {}

  /** At least one check failed or lacked a value. */
  record Unsafe(List<FailedSafetyCheck> blockers) implements SafetyResult {
    public Unsafe {
      blockers = List.copyOf(blockers);
    }
  }
}
