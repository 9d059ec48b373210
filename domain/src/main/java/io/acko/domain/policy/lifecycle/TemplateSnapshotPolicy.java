package io.acko.domain.policy.lifecycle;

import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.TemplateResolution;
import io.acko.domain.observation.TemplateResolver;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.TemplateSnapshot;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Handles a cluster that has {@code spec.templateRef}. Such a cluster uses a snapshot of its
 * template, which is kept in the status. While the template is unavailable, the policy waits.
 *
 * <p>The user requests a new snapshot with the resync annotation. The policy removes the annotation
 * only after the status has the new snapshot, so that an operator crash cannot lose the request.
 */
public final class TemplateSnapshotPolicy implements ReconcilePolicy {
  private static final Duration RECHECK = Duration.ofMinutes(1);

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    ClusterResource resource = context.resource();
    // The template may add storage, and a StatefulSet cannot get more PVC templates later. Nothing
    // is therefore applied without the template.
    if (resource.template() instanceof TemplateResolution.Unavailable(String name, String reason)) {
      return PolicyResult.waitFor(
          Reason.TEMPLATE_UNAVAILABLE,
          "Template '"
              + name
              + "' (spec.templateRef) is unavailable: "
              + reason
              + ". Nothing is applied until it is available. Create the template, or copy its"
              + " values into the spec and remove spec.templateRef",
          RECHECK);
    }
    boolean requested = resource.templateResolver().resyncRequested();
    return requested && isFulfilled(resource)
        ? new PolicyResult.Apply(List.of(removeAnnotation(resource)))
        : new PolicyResult.InSync();
  }

  private static boolean isFulfilled(ClusterResource resource) {
    Optional<TemplateSnapshot> kept = resource.status().templateSnapshot();
    return switch (resource.template()) {
      case TemplateResolution.None _ -> true;
      case TemplateResolution.Applied(TemplateSnapshot copy) ->
          copy.synced() && kept.equals(Optional.of(copy));
      case TemplateResolution.Unavailable _ -> false;
    };
  }

  private static WriteStep removeAnnotation(ClusterResource resource) {
    return WriteStep.PatchMetadata.of(
        resource, new MetadataPatch.RemoveAnnotation(TemplateResolver.RESYNC, "true"));
  }
}
