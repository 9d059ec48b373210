package io.acko.domain.policy.resources;

import io.acko.domain.observation.Leftovers;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.storage.UnusedStorage;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;

/**
 * Lets the user correct {@code spec.storage} while the PVCs of a rack have never been bound ({@link
 * UnusedStorage}). PVC templates are immutable, so the operator deletes the StatefulSet and then
 * its PVCs. {@link StatefulSetPolicy} then creates the rack with the corrected storage.
 *
 * <p>If a PVC is bound at the last moment, its resourceVersion changes and the deletion fails its
 * precondition. The new pod then uses that PVC.
 */
public final class UnusedStorageSteps {
  private static final String WHY = "it was never used and differs from spec.storage";

  private UnusedStorageSteps() {}

  /** Returns the next deletions, or a wait until the deleted objects are gone. */
  public static PolicyResult replace(ReconcileContext context) {
    List<ObservedObject> outdated =
        context.spec().racks().stream().flatMap(rack -> outdated(context, rack).stream()).toList();
    if (outdated.isEmpty()) {
      return new PolicyResult.InSync();
    }
    List<WriteStep> steps =
        outdated.stream()
            .filter(object -> !object.terminating())
            .<WriteStep>map(object -> WriteStep.Delete.of(object, WHY))
            .toList();
    if (steps.isEmpty()) {
      ObservedObject first = outdated.getFirst();
      return PolicyResult.waitFor(
          Reason.REPLACING_STORAGE,
          "Waiting for the deletion of " + first.ref() + Leftovers.finalizers(first.body()));
    }
    // A result that includes an operator state ends the plan, so no later policy writes these
    // objects in the same reconcile.
    return new PolicyResult.Apply(
        steps, Optional.of(context.withRecordedCancelled()), Optional.empty());
  }

  private static List<ObservedObject> outdated(ReconcileContext context, Rack rack) {
    UnusedStorage storage = new UnusedStorage(context.observed(), rack);
    RackStatefulSet set = context.topology().forRack(rack.id()).orElse(null);
    if (set == null) {
      return storage.outdatedPvcs();
    }
    if (!storage.coversRack()) {
      return List.of();
    }
    // Only a PVC that is older than the StatefulSet counts as outdated. A newer PVC was created
    // from the StatefulSet's templates, and differs only in values that Kubernetes has defaulted.
    boolean hasOlderPvc =
        storage.outdatedPvcs().stream().anyMatch(pvc -> pvc.isOlderThan(set.object()));
    boolean hasOtherTemplates =
        storage.differsFrom(set) && !StatefulSetPolicy.hasMutatedClaims(context, rack, set);
    return hasOlderPvc || hasOtherTemplates ? List.of(set.object()) : List.of();
  }
}
