package io.acko.domain.disruption;

import java.util.List;

/** Whether a disruption may be, as far as one look at a cluster tells. */
public sealed interface SafetyResult {

  /**
   * Everything speaks for it.
   *
   * @param clusterKey what all servers answered; empty where none had to be asked
   */
  record Safe(String clusterKey) implements SafetyResult {}

  /** Something is not as it must be, or not known. */
  record Unsafe(List<DisruptionBlocker> objections) implements SafetyResult {
    public Unsafe {
      objections = List.copyOf(objections);
    }
  }
}
