package io.acko.domain.disruption.checks;

import io.acko.domain.disruption.facts.Effect;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.failure.Obstacle;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Disables checks, but only where one is the sole blocker of a disruption. A test therefore fails
 * because the disruption is allowed, and not because a list of blockers is shorter.
 *
 * <p>It takes effect only within a {@link MutatingClassLoader}, and on the calling thread.
 */
final class SafetyCheckMutation {
  private static final ScopedValue<SafetyCheckMutation> CURRENT = ScopedValue.newInstance();

  private final Set<SafetyCheck> disabled;
  private final Set<SafetyCheck> soleBlockers = EnumSet.noneOf(SafetyCheck.class);
  private boolean suspended;

  private SafetyCheckMutation(Set<SafetyCheck> disabled) {
    this.disabled = disabled;
  }

  /** Runs a test without these checks, and returns the checks that were a sole blocker in it. */
  static Set<SafetyCheck> runWithout(Set<SafetyCheck> disabled, Runnable test) {
    SafetyCheckMutation mutation = new SafetyCheckMutation(disabled);
    ScopedValue.where(CURRENT, mutation).run(test);
    return mutation.soleBlockers;
  }

  /** Replaces the result of {@code SafetyCheck.failures}. */
  static List<Obstacle> apply(List<Obstacle> failures, SafetyCheck check, SafetyContext context) {
    if (failures.isEmpty()
        || context.effect().returns() == Effect.Returns.WITH_VOLUMES
        || !CURRENT.isBound()) {
      return failures;
    }
    SafetyCheckMutation mutation = CURRENT.get();
    if (mutation.suspended || !mutation.isSoleBlocker(check, context)) {
      return failures;
    }
    mutation.soleBlockers.add(check);
    return mutation.disabled.contains(check) ? List.of() : failures;
  }

  private boolean isSoleBlocker(SafetyCheck check, SafetyContext context) {
    suspended = true;
    try {
      return DisruptionGuard.check(context) instanceof SafetyResult.Unsafe unsafe
          && unsafe.blockers().stream().allMatch(blocker -> blocker.check() == check);
    } finally {
      suspended = false;
    }
  }
}
