package io.acko.adapters.simulation.kubernetes;

import java.util.function.Predicate;

/** Decides whether pods crash and whether their probes succeed. */
public interface PodBehavior {
  /** Pods start and become ready. */
  PodBehavior HEALTHY = readyIf(_ -> true);

  /** Pods start, and become ready if the predicate is true. */
  static PodBehavior readyIf(Predicate<StoredObject> probe) {
    return new PodBehavior() {
      @Override
      public boolean crashes(StoredObject pod) {
        return false;
      }

      @Override
      public boolean passesProbes(StoredObject pod) {
        return probe.test(pod);
      }
    };
  }

  /** Whether the server exits immediately after starting. */
  boolean crashes(StoredObject pod);

  /** Whether the readiness probe succeeds after startup. */
  boolean passesProbes(StoredObject pod);
}
