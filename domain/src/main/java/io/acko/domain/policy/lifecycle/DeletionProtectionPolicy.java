package io.acko.domain.policy.lifecycle;

import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ObjectNames;
import java.util.List;

/** Adds the finalizer to a cluster that has {@code spec.lifecycle.deletionProtection}. */
public final class DeletionProtectionPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    ClusterResource resource = context.resource();
    if (!resource.lifecycle().isProtected()
        || resource.finalizers().contains(ObjectNames.FINALIZER)) {
      return new PolicyResult.InSync();
    }
    return new PolicyResult.Apply(
        List.of(
            WriteStep.PatchMetadata.of(
                resource, new MetadataPatch.AddFinalizer(ObjectNames.FINALIZER))));
  }
}
