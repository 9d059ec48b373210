package io.acko.adapters.simulation.kubernetes;

import java.util.function.Predicate;

/** What becomes of pods, as a scenario wants it. */
public interface PodBehavior {
  /** Pods start and become ready. */
  PodBehavior GOOD = readyIf(_ -> true);

  /** Pods start, and those become ready whose probe succeeds. */
  static PodBehavior readyIf(Predicate<StoredObject> probe) {
    return new PodBehavior() {
      @Override
      public boolean crashes(StoredObject pod) {
        return false;
      }

      @Override
      public boolean answersProbes(StoredObject pod) {
        return probe.test(pod);
      }
    };
  }

  /** Whether the server ends as soon as it is started. */
  boolean crashes(StoredObject pod);

  /** Whether the readiness probe succeeds once the server has had its time. */
  boolean answersProbes(StoredObject pod);
}
