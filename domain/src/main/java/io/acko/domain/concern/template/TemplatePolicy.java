package io.acko.domain.concern.template;

import io.acko.domain.concern.Concern;
import io.acko.domain.concern.Situation;
import io.acko.domain.concern.Verdict;
import io.acko.domain.decision.Amendment;
import io.acko.domain.decision.Awaited;
import io.acko.domain.decision.Precondition;
import io.acko.domain.decision.Step;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.TemplateChoice;
import io.acko.domain.observation.TemplateUse;
import io.acko.domain.template.TemplateSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Waits while the referenced template is unavailable, and removes the resync annotation once the
 * status holds the new snapshot.
 */
public final class TemplatePolicy implements Concern {
  private static final Duration RECHECK = Duration.ofMinutes(1);

  @Override
  public Verdict examine(Situation situation) {
    ClusterResource resource = situation.resource();
    // The template may add storage, and a StatefulSet cannot get more PVC templates later.
    if (resource.template() instanceof TemplateUse.Awaited(String name, String reason)) {
      return new Verdict.Hold(
          new Awaited(
              "TemplateUnknown",
              "template '"
                  + name
                  + "' (spec.templateRef): "
                  + reason
                  + "; nothing is applied without its values, and it goes on by itself once they are"
                  + " there; or write them into the spec and remove templateRef",
              Optional.of(RECHECK)));
    }
    boolean asked = resource.templateChoice().asked();
    return asked && isFulfilled(resource)
        ? new Verdict.Act(List.of(takenAway(resource)))
        : new Verdict.Satisfied();
  }

  private static boolean isFulfilled(ClusterResource resource) {
    Optional<TemplateSnapshot> kept = resource.status().templateSnapshot();
    return switch (resource.template()) {
      case TemplateUse.None _ -> true;
      case TemplateUse.Applied(TemplateSnapshot copy) ->
          copy.synced() && kept.equals(Optional.of(copy));
      case TemplateUse.Awaited _ -> false;
    };
  }

  private static Step takenAway(ClusterResource resource) {
    return new Step.Amend(
        resource.names().self(),
        new Amendment.RemoveAnnotation(TemplateChoice.RESYNC, "true"),
        new Precondition(resource.uid(), resource.version()));
  }
}
