package io.acko.domain.disruption;

import io.acko.domain.ledger.Ledger;
import io.acko.domain.observation.ObservedCluster;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a disruption may be, from one look at the cluster and what is remembered of it.
 *
 * <p>One look is not enough to act on: {@link Approval} asks for two, some seconds apart.
 */
public final class Gate {
  private Gate() {}

  /** Whether what somebody would like to do may be done. */
  public static GateState examine(
      ObservedCluster observed, Ledger ledger, DisruptionRequest request, Instant now) {
    Scene scene = Scene.of(observed, ledger, request, now);
    return judge(scene, Occasion.of(request, scene));
  }

  /** Whether all servers are one cluster at rest, and every departure has been noticed. */
  public static GateState rest(ObservedCluster observed, Ledger ledger, Instant now) {
    return judge(Scene.atRest(observed, ledger, now), Occasion.CALM);
  }

  /**
   * The key of the cluster if all is calm. Whoever need not tell what speaks against it asks here:
   * the first objection is enough, and while servers settle there always is one.
   */
  static Optional<String> calmKey(Scene scene) {
    for (GateRule rule : GateRule.values()) {
      if (!rule.judge(scene, Occasion.CALM).isEmpty()) {
        return Optional.empty();
      }
    }
    return Optional.of(MemberRules.key(scene).orElse(""));
  }

  /** Whether the user allows the loss of every namespace, and so of whatever a server has. */
  public static boolean mayLoseAll(ObservedCluster observed, Ledger ledger, Instant now) {
    return Scene.atRest(observed, ledger, now).isConsentedWhole();
  }

  static GateState judge(Scene scene, Occasion occasion) {
    List<Objection> objections = new ArrayList<>();
    for (GateRule rule : GateRule.values()) {
      objections.addAll(rule.judge(scene, occasion));
    }
    return objections.isEmpty()
        ? new GateState.Open(
            switch (occasion) {
              case CALM, RESTART, THAW, REPAIR, REMOVAL, DISCARD, HALT ->
                  MemberRules.key(scene).orElse("");
              case SALVAGE, SURRENDER -> "";
            })
        : new GateState.Shut(List.copyOf(objections));
  }
}
