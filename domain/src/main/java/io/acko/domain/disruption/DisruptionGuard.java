package io.acko.domain.disruption;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.status.OperatorState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a disruption may be, from one look at the cluster and what is remembered of it.
 *
 * <p>One look is not enough to act on: {@link DisruptionApproval} asks for two, some seconds apart.
 */
public final class DisruptionGuard {
  private DisruptionGuard() {}

  /** Whether what somebody would like to do may be done. */
  public static SafetyResult examine(
      ObservedCluster observed, OperatorState ledger, DisruptionRequest request, Instant now) {
    SafetyContext scene = SafetyContext.of(observed, ledger, request, now);
    return judge(scene, SafetyCheckProfile.of(request, scene));
  }

  /** Whether all servers are one cluster at rest, and every departure has been noticed. */
  public static SafetyResult rest(ObservedCluster observed, OperatorState ledger, Instant now) {
    return judge(SafetyContext.atRest(observed, ledger, now), SafetyCheckProfile.CALM);
  }

  /**
   * The key of the cluster if all is calm. Whoever need not tell what speaks against it asks here:
   * the first objection is enough, and while servers settle there always is one.
   */
  static Optional<String> calmKey(SafetyContext scene) {
    for (SafetyCheck rule : SafetyCheck.values()) {
      if (!rule.judge(scene, SafetyCheckProfile.CALM).isEmpty()) {
        return Optional.empty();
      }
    }
    return Optional.of(MembershipChecks.key(scene).orElse(""));
  }

  /** Whether the user allows the loss of every namespace, and so of whatever a server has. */
  public static boolean mayLoseAll(ObservedCluster observed, OperatorState ledger, Instant now) {
    return SafetyContext.atRest(observed, ledger, now).isConsentedWhole();
  }

  static SafetyResult judge(SafetyContext scene, SafetyCheckProfile occasion) {
    List<DisruptionBlocker> objections = new ArrayList<>();
    for (SafetyCheck rule : SafetyCheck.values()) {
      objections.addAll(rule.judge(scene, occasion));
    }
    return objections.isEmpty()
        ? new SafetyResult.Safe(
            switch (occasion) {
              case CALM, RESTART, THAW, REPAIR, REMOVAL, DISCARD, HALT ->
                  MembershipChecks.key(scene).orElse("");
              case SALVAGE, SURRENDER -> "";
            })
        : new SafetyResult.Unsafe(List.copyOf(objections));
  }
}
