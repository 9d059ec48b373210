package io.acko.domain.policy.rollout;

import io.acko.domain.disruption.facts.NewPods;
import io.acko.domain.disruption.facts.ScaleUpStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.status.Reason;
import java.time.Duration;

/**
 * Reports the wait between two steps of a scale-up (see {@link ScaleUpStep}). {@code
 * StatefulSetPolicy} adds the pods.
 */
public final class ScaleUpWaitPolicy {
  /** No watch event reports a stall. The poll of the nodes notices the end of migrations sooner. */
  private static final Duration RECHECK = Duration.ofSeconds(10);

  private ScaleUpWaitPolicy() {}

  /**
   * Waits while the servers flush. The cluster is stable then, so without this wait a restart could
   * begin before the scale-up has finished.
   */
  public static PolicyResult awaitFlush(ReconcileContext context) {
    return ScaleUpStep.of(context.safety()).awaited().orElse(null)
            instanceof NewPods.Wait.Flush(Duration left)
        ? PolicyResult.waitFor(
            Reason.ADDING_PODS,
            "The next pod is added when the servers have flushed the migrated records",
            left)
        : new PolicyResult.InSync();
  }

  /** Waits for the earlier pods. This wait must not block a repair that these pods need. */
  public static PolicyResult awaitMigrations(ReconcileContext context) {
    return ScaleUpStep.of(context.safety()).awaited().orElse(null)
            instanceof NewPods.Wait.Migrations(var pods)
        ? PolicyResult.waitFor(
            Reason.ADDING_PODS,
            "The next pod is added when "
                + String.join(", ", pods)
                + (pods.size() == 1 ? " has" : " have")
                + " joined and the migrations have ended",
            RECHECK)
        : new PolicyResult.InSync();
  }
}
