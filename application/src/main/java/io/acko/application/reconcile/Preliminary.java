package io.acko.application.reconcile;

import io.acko.application.port.LatestVersions.Latest;
import io.acko.application.port.LatestVersions.Stored;
import io.acko.application.port.LatestVersions.Unread;
import io.acko.domain.cluster.ObjectRef;
import io.acko.domain.decision.Step;
import io.acko.domain.failure.Failure;
import io.acko.domain.growth.Growth;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.Versions;
import java.util.List;

/** What was found out before the steps of a plan, and whether they may follow. */
sealed interface Preliminary {

  /** Nothing speaks against them. */
  record Clear() implements Preliminary {}

  /** They were decided on what is there no more. */
  record Stale(ObjectRef first) implements Preliminary {}

  /** They would fail, or nobody can tell whether they may be done. */
  record Hindered(Failure why) implements Preliminary {}

  /** Whether the view is to be confirmed before a step (ADR 0036). */
  static boolean isNeededFor(Step step, ObservedCluster view) {
    return step.restsOnTheView()
        || (step instanceof Step.Apply apply
            && Growth.takesSharedRoom(view, apply.target(), apply.manifest().body()));
  }

  static Preliminary rehearsed(List<Answer.Refusal> refusals) {
    return Rehearsal.permanent(refusals).<Preliminary>map(Hindered::new).orElseGet(Clear::new);
  }

  /** Nobody is taken on a view that is not what is stored, or that could not be confirmed. */
  static Preliminary rechecked(ObservedCluster view, Latest latest) {
    return switch (latest) {
      case Stored(Versions stored) ->
          Versions.of(view)
              .firstDifference(stored)
              .<Preliminary>map(Stale::new)
              .orElseGet(Clear::new);
      case Unread(Failure why) -> new Hindered(why);
    };
  }
}
