package io.acko.domain.disruption.checks;

import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.facts.Effect;
import io.acko.domain.disruption.facts.EffectClassifier;
import io.acko.domain.disruption.facts.SafetyContext;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The entry point of the safety checks. It decides whether a disruption (a restart, repair,
 * scale-down or hibernation) is safe and may start now. Its inputs are one observation of the
 * cluster and the history in the status.
 *
 * <p>One observation is not enough to act on: {@code DisruptionCheckResult} requires two
 * observations, some seconds apart.
 *
 * <p>A {@link SafetyResult.Safe} result contains the cluster key, an ID that changes whenever an
 * Aerospike node joins or leaves. An empty string as the key still means that all checks passed. It
 * occurs if the disruption does not depend on the other nodes (see {@link Effect#reliesOnCluster}),
 * or if there is no other node to report a key.
 */
public final class DisruptionGuard {
  private static final String NO_KEY = "";

  private DisruptionGuard() {}

  /** Runs the checks that {@link Invariants} and {@link Scheduling} select for the request. */
  public static SafetyResult check(SafetyContext cluster, DisruptionRequest request) {
    return check(cluster.with(EffectClassifier.classify(request, cluster)));
  }

  /** Runs the checks that {@link SafetyContext#effect} requires. */
  public static SafetyResult check(SafetyContext context) {
    Set<SafetyCheck> checks = Invariants.requiredFor(context.effect());
    checks.addAll(Scheduling.requiredFor(context.effect()));
    return run(checks, context);
  }

  /**
   * Checks that the cluster is stable and that the Aerospike nodes have noticed every node loss.
   */
  public static SafetyResult checkStable(SafetyContext cluster) {
    return run(Invariants.requiredFor(Effect.NONE), cluster);
  }

  /**
   * Returns the cluster key if the cluster is stable, and an empty {@code Optional} otherwise. The
   * key can be an empty string in the two cases that the class comment describes, but never if the
   * effect in the context is {@link Effect#NONE}.
   *
   * <p>This method stops at the first failed check. Running migrations are ignored if {@link
   * Effect#skipsMigrations} is set in the context.
   */
  public static Optional<String> stableKey(SafetyContext cluster) {
    Set<SafetyCheck> checks = Invariants.requiredFor(Effect.NONE);
    if (cluster.effect().skipsMigrations()) {
      checks.removeAll(Invariants.MIGRATIONS_ENDED);
    }
    return checks.stream().allMatch(check -> check.run(cluster).isEmpty())
        ? Optional.of(key(cluster))
        : Optional.empty();
  }

  /**
   * Checks a pod eviction from a cluster that is known to be stable. The stability checks are not
   * repeated.
   */
  static SafetyResult checkEviction(SafetyContext context) {
    Set<SafetyCheck> checks = Invariants.requiredFor(context.effect());
    checks.removeAll(Invariants.requiredFor(Effect.NONE));
    return run(checks, context);
  }

  private static SafetyResult run(Set<SafetyCheck> checks, SafetyContext context) {
    List<FailedSafetyCheck> blockers =
        SafetyCheck.runAll(checks, context).entrySet().stream()
            .flatMap(
                result ->
                    result.getValue().stream()
                        .map(obstacle -> new FailedSafetyCheck(result.getKey(), obstacle)))
            .toList();
    return blockers.isEmpty()
        ? new SafetyResult.Safe(key(context))
        : new SafetyResult.Unsafe(blockers);
  }

  private static String key(SafetyContext context) {
    return context.clusterKey().filter(_ -> context.effect().reliesOnCluster()).orElse(NO_KEY);
  }
}
