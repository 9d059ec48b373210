package io.acko.domain.disruption;

import io.acko.domain.status.DisruptionType;

/** On what occasion the rules are asked; not every rule has to do with each. */
enum SafetyCheckProfile {
  /** Nothing is wanted: is this one cluster at rest? */
  CALM,
  /** Serving pods are to be made anew. */
  RESTART,
  /**
   * A serving pod is to be made anew in a cluster that only this can free: it cannot be at rest,
   * and is known to hold all that it held when it was.
   */
  THAW,
  /**
   * A pod that does not serve, though its server may run, or whose claims or files go with it, is
   * to be made anew.
   */
  REPAIR,
  /**
   * A pod whose server is known to be down or shut out, or of a cluster that never came together
   * and in which it cannot have taken a write, is to be made anew: nothing that serves is taken, so
   * it waits for nobody's health.
   */
  SALVAGE,
  /** A pod is to leave for good. */
  REMOVAL,
  /** A pod that never was part of the cluster is to leave: no record lives in it. */
  DISCARD,
  /** All pods are to stop together and to keep what they have. */
  HALT,
  /**
   * All pods are to stop together, of a cluster that never had a record or all of whose records may
   * go: it waits for nobody's health.
   */
  SURRENDER;

  static SafetyCheckProfile of(DisruptionRequest request, SafetyContext scene) {
    return switch (request.type()) {
      case DisruptionType.Restart _ -> StalledMigrations.isWhole(scene) ? THAW : RESTART;
      case DisruptionType.Repair _ -> isDead(request.pod(), scene) ? SALVAGE : REPAIR;
      case DisruptionType.Hibernation _ ->
          scene.isNew() || scene.isConsentedWhole() ? SURRENDER : HALT;
      case DisruptionType.ScaleDown _ -> scene.isStrange(request.pod()) ? DISCARD : REMOVAL;
    };
  }

  private static boolean isDead(String pod, SafetyContext scene) {
    return (scene.isNew() && (!scene.mayHoldRecords(pod) || scene.isConsentedWhole()))
        || OrphanNodes.isShutOut(scene.observed(), pod)
        || (scene.pod(pod).filter(one -> one.server().isKnownToBeDown()).isPresent()
            && !scene.isStranded(pod)
            && PodChecks.nothingDies(scene).isEmpty());
  }
}
