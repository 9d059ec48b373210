package io.acko.domain.concern.deletion;

import io.acko.domain.cluster.ObjectNames;
import io.acko.domain.concern.Concern;
import io.acko.domain.concern.Situation;
import io.acko.domain.concern.Verdict;
import io.acko.domain.decision.Amendment;
import io.acko.domain.decision.Precondition;
import io.acko.domain.decision.Step;
import io.acko.domain.observation.ClusterResource;
import java.util.List;

/** Adds the finalizer to a cluster that has {@code spec.lifecycle.deletionProtection}. */
public final class DeletionProtectionPolicy implements Concern {

  @Override
  public Verdict examine(Situation situation) {
    ClusterResource resource = situation.resource();
    if (!resource.lifecycle().isProtected()
        || resource.finalizers().contains(ObjectNames.FINALIZER)) {
      return new Verdict.Satisfied();
    }
    return new Verdict.Act(
        List.of(
            new Step.Amend(
                resource.names().self(),
                new Amendment.AddFinalizer(ObjectNames.FINALIZER),
                new Precondition(resource.uid(), resource.version()))));
  }
}
