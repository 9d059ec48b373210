package io.acko.domain.policy.preflight;

import io.acko.domain.failure.Advice;
import io.acko.domain.failure.Failure;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Makes a spec change wait until it is tested. The database pods must be schedulable with the
 * change, and each test pod ({@link Preflight}) must have passed or been skipped.
 */
public final class PreflightResultPolicy implements ReconcilePolicy {
  /** No watch event reports a volume that cannot be mounted, or a new Kubernetes node. */
  private static final Duration RECHECK = Duration.ofSeconds(30);

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    List<Preflight> all = Preflight.of(context.observed(), context.cache());
    // A preflight pod can exceed its deadline merely because the change waits, which looks like a
    // failure. Scheduling and room are therefore checked before the failures.
    Optional<String> obstacle = SchedulingCheck.of(context.observed()).obstacle(all);
    if (obstacle.isPresent()) {
      return PolicyResult.waitFor(Reason.CHANGE_UNSCHEDULABLE, obstacle.get(), RECHECK);
    }
    Optional<String> shortage =
        all.stream()
            .filter(preflight -> preflight.skipReason().isEmpty())
            .flatMap(preflight -> preflight.shortage().stream())
            .findFirst();
    if (shortage.isPresent()) {
      return noRoom(shortage.get());
    }

    Optional<Failure> failure =
        all.stream()
            .flatMap(preflight -> preflight.failure(context.now()).stream())
            .min(Comparator.comparing(Failure::kind));
    if (failure.isPresent()) {
      return new PolicyResult.Fail(failure.get());
    }
    return all.stream()
        .filter(preflight -> !preflight.hasPassed() && preflight.skipReason().isEmpty())
        .findFirst()
        .<PolicyResult>map(
            running ->
                PolicyResult.waitFor(
                    Reason.PREFLIGHT_RUNNING,
                    "Testing the change in preflight pod "
                        + running.name()
                        + " before any pod is restarted",
                    RECHECK))
        .orElseGet(PolicyResult.InSync::new);
  }

  /**
   * Returns the wait for a preflight pod that has no room. The usual advice includes skipping the
   * preflight. If a quota is already exceeded, that advice is replaced, because a restarted
   * database pod might not be created again.
   */
  private static PolicyResult noRoom(String shortage) {
    Advice advice =
        QuotaCheck.isOverdrawn(shortage)
            ? Advice.of(
                "raise the ResourceQuota, which is below what the namespace already uses; do not set spec.lifecycle.preflight to false, because a restarted pod may not be created again")
            : Reason.PREFLIGHT_HAS_NO_ROOM.advice();
    Problem problem =
        new Problem(
            Reason.PREFLIGHT_HAS_NO_ROOM,
            "",
            "The change is not applied, because there is no room for the pod that tests it: "
                + shortage,
            advice);
    return new PolicyResult.Wait(new WaitReason(problem, Optional.of(RECHECK)));
  }
}
