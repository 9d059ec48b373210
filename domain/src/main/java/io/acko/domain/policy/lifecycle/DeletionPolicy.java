package io.acko.domain.policy.lifecycle;

import io.acko.domain.manifest.PvcManifest;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Volume;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Manages the storage finalizer and deletes the PVCs with {@code cascadeDelete} when the cluster is
 * deleted.
 *
 * <p>The StatefulSets are deleted first, and then the PVCs. The finalizer is removed last, because
 * PVC ownership cannot be determined once the AerospikeCluster is gone. With deletion protection
 * nothing is deleted, even if no webhook rejected the request.
 */
public final class DeletionPolicy implements ReconcilePolicy {
  private static final String PROTECTED =
      "The cluster was deleted, which cannot be undone, but "
          + "spec.lifecycle.deletionProtection is true. Its pods and PVCs are kept until "
          + "you set it to false";

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    ClusterResource resource = context.resource();
    boolean hasFinalizer = resource.finalizers().contains(ObjectNames.FINALIZER);
    if (!resource.deleting()) {
      // A cluster with deletion protection gets the finalizer from DeletionProtectionPolicy.
      if (hasFinalizer || resource.lifecycle().isProtected() || !isNeeded(context)) {
        return new PolicyResult.InSync();
      }
      return patch(resource, new MetadataPatch.AddFinalizer(ObjectNames.FINALIZER));
    }
    if (!hasFinalizer) {
      return new PolicyResult.InSync();
    }
    if (resource.lifecycle().isProtected()) {
      return PolicyResult.waitFor(Reason.DELETION_PROTECTED, PROTECTED);
    }
    return cleanup(context)
        .orElseGet(() -> patch(resource, new MetadataPatch.RemoveFinalizer(ObjectNames.FINALIZER)));
  }

  /**
   * Returns whether the cluster was deleted but keeps running because of deletion protection. The
   * result is false for foreground and orphan deletion, because the garbage collector then deletes
   * or orphans the cluster's objects.
   */
  public static boolean keepsRunning(ObservedCluster observed) {
    ClusterResource resource = observed.resource();
    return resource.deleting()
        && resource.lifecycle().isProtected()
        && resource.finalizers().contains(ObjectNames.FINALIZER)
        && !resource.finalizers().contains("foregroundDeletion")
        && RackTopology.of(observed).statefulSets().stream()
            .anyMatch(set -> !set.object().terminating())
        && !isOrphaning(observed);
  }

  /**
   * Returns whether the cluster needs the finalizer, so that the operator can delete its PVCs. The
   * finalizer is added only when needed, because it blocks the deletion of the cluster and its
   * Kubernetes namespace while the operator is not running.
   */
  private static boolean isNeeded(ReconcileContext context) {
    ClusterSpec spec = context.spec();
    return spec.racks().stream()
            .flatMap(rack -> spec.storageOf(rack).pvcVolumes().stream())
            .anyMatch(Volume::cascadeDelete)
        || context.pvcs().all().stream().anyMatch(pvc -> pvc.isCascadeDeleted(spec));
  }

  /**
   * Returns the next step towards deleting the PVCs; empty if the finalizer may be removed. The
   * StatefulSets are deleted first, or they would recreate the PVCs. Kubernetes keeps a PVC until
   * its pod has stopped, and the finalizer stays until the last PVC is gone (F068 in
   * faults-of-other-operators.md).
   */
  private static Optional<PolicyResult> cleanup(ReconcileContext context) {
    List<Pvc> toDelete =
        context.pvcs().all().stream()
            .filter(pvc -> pvc.isCascadeDeleted(context.spec()))
            .filter(pvc -> isOurs(context, pvc))
            .toList();
    if (toDelete.isEmpty() || isOrphaning(context.observed())) {
      return Optional.empty();
    }
    return Optional.of(
        labelPvcs(context, toDelete)
            .or(() -> deleteStatefulSets(context))
            .orElseGet(() -> deletePvcs(toDelete)));
  }

  /**
   * Returns whether the pods outlive the cluster ({@code --cascade=orphan}) and still need their
   * PVCs. The garbage collector removes the owner references, and then its {@code orphan}
   * finalizer. A StatefulSet without an owner therefore also shows such a deletion.
   */
  private static boolean isOrphaning(ObservedCluster observed) {
    return observed.resource().finalizers().contains("orphan")
        || RackTopology.of(observed).statefulSets().stream()
            .anyMatch(set -> set.object().owner().isEmpty());
  }

  private static boolean isOurs(ReconcileContext context, Pvc pvc) {
    return pvc.isMarkedBy(context.resource().uid())
        || context.observed().pod(pvc.pod()).isPresent();
  }

  /**
   * Adds the cluster UID label to the PVCs that lack it. Once the StatefulSet is gone, only that
   * label identifies the owner of a PVC.
   */
  private static Optional<PolicyResult> labelPvcs(ReconcileContext context, List<Pvc> toDelete) {
    List<WriteStep> steps =
        toDelete.stream()
            .filter(pvc -> !pvc.isMarkedBy(context.resource().uid()))
            .filter(pvc -> !pvc.object().terminating())
            .<WriteStep>map(
                pvc ->
                    new WriteStep.Apply(
                        PvcManifest.of(context.observed(), pvc), Optional.of(pvc.object().uid())))
            .toList();
    return steps.isEmpty() ? Optional.empty() : Optional.of(new PolicyResult.Apply(steps));
  }

  private static Optional<PolicyResult> deleteStatefulSets(ReconcileContext context) {
    List<RackStatefulSet> sets = context.topology().statefulSets();
    List<WriteStep> steps =
        sets.stream()
            .map(RackStatefulSet::object)
            .filter(set -> !set.terminating())
            .<WriteStep>map(set -> WriteStep.Delete.of(set, "the cluster is being deleted"))
            .toList();
    if (!steps.isEmpty()) {
      return Optional.of(new PolicyResult.Apply(steps));
    }
    if (sets.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        PolicyResult.waitFor(
            Reason.DELETING_STATEFUL_SETS,
            "Waiting for the StatefulSets to be deleted before deleting their PVCs"));
  }

  private static PolicyResult deletePvcs(List<Pvc> toDelete) {
    List<WriteStep> steps =
        toDelete.stream()
            .map(Pvc::object)
            .filter(pvc -> !pvc.terminating())
            .<WriteStep>map(
                pvc ->
                    WriteStep.Delete.of(
                        pvc, "the cluster is being deleted and cascadeDelete is true"))
            .toList();
    if (!steps.isEmpty()) {
      return new PolicyResult.Apply(steps);
    }

    String names =
        toDelete.stream().map(pvc -> pvc.object().ref().name()).collect(Collectors.joining(", "));
    return PolicyResult.waitFor(Reason.DELETING_PVCS, "Waiting for PVCs to be deleted: " + names);
  }

  private static PolicyResult patch(ClusterResource resource, MetadataPatch change) {
    return new PolicyResult.Apply(List.of(WriteStep.PatchMetadata.of(resource, change)));
  }
}
