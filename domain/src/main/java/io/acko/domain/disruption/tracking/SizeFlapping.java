package io.acko.domain.disruption.tracking;

import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Recognizes a scale-down that comes soon after a scale-up. That happens, for example, when an
 * autoscaler and a GitOps tool keep setting different sizes (flapping). Only such a scale-down
 * waits for the scale-down delay before it removes a pod.
 */
public final class SizeFlapping {
  /**
   * How long a scale-up counts as recent. This is longer than the sync periods of autoscalers and
   * GitOps tools.
   */
  private static final Duration WINDOW = Duration.ofMinutes(10);

  private SizeFlapping() {}

  /**
   * Returns when the size was last raised. The time is cleared once a later scale-down starts to
   * remove a pod. The smaller size has then lasted long enough, so the following removals do not
   * wait again.
   */
  static Optional<Instant> track(SafetyContext context, PersistedOperatorState state) {
    if (isRaised(context.observed().resource())) {
      return Optional.of(context.now());
    }
    return state
        .sizeIncreaseTime()
        .filter(
            raised ->
                state
                    .journal()
                    .scaleDown()
                    .filter(removal -> !removal.startTime().isBefore(raised))
                    .isEmpty());
  }

  /**
   * Returns whether a new generation raises the size. Each generation counts once. Otherwise a spec
   * that cannot be applied would write a new time to the status in every reconcile.
   */
  private static boolean isRaised(ClusterResource resource) {
    return resource.generation() != resource.status().observedGeneration()
        && resource
            .status()
            .lastValidSpec()
            .filter(before -> resource.spec().version(before).size() < resource.spec().size())
            .isPresent();
  }

  /** Returns whether the size may be flapping, because it was raised a short time ago. */
  public static boolean isPossible(SafetyContext context) {
    return context
        .operatorState()
        .sizeIncreaseTime()
        .filter(raised -> context.now().isBefore(raised.plus(WINDOW)))
        .isPresent();
  }
}
