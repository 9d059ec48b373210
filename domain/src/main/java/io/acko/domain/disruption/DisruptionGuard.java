package io.acko.domain.disruption;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Runs the safety checks against one observation and the stored disruption state.
 *
 * <p>One observation is not enough to act on: {@link DisruptionCheckResult} requires two, some
 * seconds apart.
 */
public final class DisruptionGuard {
  private DisruptionGuard() {}

  /** Checks whether the requested disruption is safe. */
  public static SafetyResult check(
      ObservedCluster observed,
      PersistedOperatorState state,
      DisruptionRequest request,
      Instant now) {
    SafetyContext context = SafetyContext.of(observed, state, request, now);
    return runChecks(context, SafetyCheckProfile.of(request, context));
  }

  /**
   * Checks that the cluster is stable and that the Aerospike nodes have noticed every node loss.
   */
  public static SafetyResult checkStable(
      ObservedCluster observed, PersistedOperatorState state, Instant now) {
    return runChecks(
        SafetyContext.withoutTarget(observed, state, now), SafetyCheckProfile.STABILITY);
  }

  /**
   * Returns the cluster key if the cluster is stable. It stops at the first failed check, which is
   * cheaper for callers that need no blockers.
   */
  static Optional<String> stableKey(SafetyContext context) {
    for (SafetyCheck rule : SafetyCheck.values()) {
      if (!rule.run(context, SafetyCheckProfile.STABILITY).isEmpty()) {
        return Optional.empty();
      }
    }
    return Optional.of(MembershipChecks.key(context).orElse(""));
  }

  /** Returns the pods that {@code maxIgnorablePods} excludes from the safety checks. */
  public static Set<String> ignoredPods(
      ObservedCluster observed, PersistedOperatorState state, Instant now) {
    return SafetyContext.withoutTarget(observed, state, now).ignored();
  }

  /** Returns whether a scale-down will remove the pod and lose no data with it. */
  public static boolean isEmptySurplus(
      ObservedCluster observed, PersistedOperatorState state, String pod, Instant now) {
    return SafetyContext.withoutTarget(observed, state, now).isEmptySurplus(pod);
  }

  /** Returns the message fragment that explains how to accept data loss in every namespace. */
  public static String totalDataLossHint(ClusterResource resource) {
    return DataLossOverride.of(resource)
        .hint(new ServerConfig(resource.spec().aerospikeConfig()).namespaceNames());
  }

  /** Returns whether the user accepts data loss in every namespace. */
  public static boolean allowsTotalDataLoss(
      ObservedCluster observed, PersistedOperatorState state, Instant now) {
    return SafetyContext.withoutTarget(observed, state, now).allowsTotalDataLoss();
  }

  static SafetyResult runChecks(SafetyContext context, SafetyCheckProfile profile) {
    List<FailedSafetyCheck> blockers = new ArrayList<>();
    for (SafetyCheck rule : SafetyCheck.values()) {
      blockers.addAll(rule.run(context, profile));
    }
    if (profile == SafetyCheckProfile.RESTART && FullNodeRestart.applies(context)) {
      blockers.removeIf(blocker -> FullNodeRestart.WAIVED_CHECKS.contains(blocker.check()));
    }
    return blockers.isEmpty()
        ? new SafetyResult.Safe(
            switch (profile) {
              case STABILITY,
                  RESTART,
                  RESTART_STALLED_CLUSTER,
                  REPLACE_UNREADY_POD,
                  REPLACE_LOST_POD,
                  SCALE_DOWN,
                  SCALE_DOWN_NEVER_JOINED,
                  HIBERNATE ->
                  MembershipChecks.key(context).orElse("");
              case EVICTION, REPLACE_DEAD_POD, HIBERNATE_UNCHECKED -> "";
            })
        : new SafetyResult.Unsafe(List.copyOf(blockers));
  }
}
