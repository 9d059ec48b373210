package io.acko.domain.policy.lifecycle;

import io.acko.domain.manifest.PvcManifest;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Volume;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Puts the finalizer on a living cluster that needs it, and takes it off a dying one, once the
 * claims have gone that are to go. Of one that is protected nothing goes, also where no webhook
 * refused its deletion.
 */
public final class DeletionPolicy implements ReconcilePolicy {
  private static final String PROTECTED =
      "somebody deleted the cluster, which cannot be taken back, but spec.lifecycle"
          + ".deletionProtection is true: pods and claims stay until it is false";

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    ClusterResource resource = situation.resource();
    boolean held = resource.finalizers().contains(ObjectNames.FINALIZER);
    if (!resource.deleting()) {
      // A protected cluster gets the finalizer from the previous stage.
      return held || resource.lifecycle().isProtected() || !isNeeded(situation)
          ? new PolicyResult.InSync()
          : amend(resource, new MetadataPatch.AddFinalizer(ObjectNames.FINALIZER));
    }
    if (!held) {
      return new PolicyResult.InSync();
    }
    return resource.lifecycle().isProtected()
        ? hold("DeletionProtected", PROTECTED)
        : clearing(situation)
            .orElseGet(
                () -> amend(resource, new MetadataPatch.RemoveFinalizer(ObjectNames.FINALIZER)));
  }

  /**
   * Whether anything is to be done at the end that Kubernetes does not do by itself. A cluster
   * without it goes also while no operator runs, and so does its namespace.
   */
  private static boolean isNeeded(ReconcileContext situation) {
    ClusterSpec spec = situation.spec();
    return spec.racks().stream()
            .flatMap(rack -> spec.storageOf(rack).claims().stream())
            .anyMatch(Volume::cascadeDelete)
        || ClusterPvcs.of(situation.observed()).all().stream()
            .anyMatch(claim -> claim.goesWithItsPod(spec));
  }

  /**
   * The StatefulSets go before the claims, or would make them again; Kubernetes keeps a claim until
   * its pod has stopped, and the finalizer stays until the last claim has gone (F068).
   */
  private static Optional<PolicyResult> clearing(ReconcileContext situation) {
    List<Pvc> going =
        ClusterPvcs.of(situation.observed()).all().stream()
            .filter(claim -> claim.goesWithItsPod(situation.spec()))
            .filter(claim -> isOurs(situation, claim))
            .toList();
    return going.isEmpty()
        ? Optional.empty()
        : Optional.of(
            marking(situation, going)
                .or(() -> withoutSets(situation))
                .orElseGet(() -> removal(going)));
  }

  private static boolean isOurs(ReconcileContext situation, Pvc claim) {
    return claim.isMarkedBy(situation.resource().uid())
        || situation.observed().pod(claim.pod()).isPresent();
  }

  /** Once its set has gone nothing but its mark tells whose a claim is. */
  private static Optional<PolicyResult> marking(ReconcileContext situation, List<Pvc> going) {
    List<Step> steps =
        going.stream()
            .filter(claim -> !claim.isMarkedBy(situation.resource().uid()))
            .filter(claim -> !claim.object().terminating())
            .<Step>map(
                claim ->
                    new Step.Apply(
                        PvcManifest.of(situation.resource(), claim),
                        Optional.of(claim.object().uid())))
            .toList();
    return steps.isEmpty() ? Optional.empty() : Optional.of(new PolicyResult.Apply(steps));
  }

  private static Optional<PolicyResult> withoutSets(ReconcileContext situation) {
    List<RackStatefulSet> sets = RackTopology.of(situation.observed()).sets();
    List<Step> steps =
        sets.stream()
            .map(RackStatefulSet::object)
            .filter(set -> !set.terminating())
            .<Step>map(
                set ->
                    new Step.Delete(set.ref(), precondition(set), "its cluster is being deleted"))
            .toList();
    return steps.isEmpty()
        ? sets.isEmpty()
            ? Optional.empty()
            : Optional.of(hold("DeletingStatefulSets", "StatefulSets go before their claims"))
        : Optional.of(new PolicyResult.Apply(steps));
  }

  private static PolicyResult removal(List<Pvc> going) {
    List<Step> steps =
        going.stream()
            .map(Pvc::object)
            .filter(claim -> !claim.terminating())
            .<Step>map(
                claim ->
                    new Step.Delete(
                        claim.ref(),
                        precondition(claim),
                        "the cluster is being deleted, and cascadeDelete says so"))
            .toList();
    return steps.isEmpty()
        ? hold(
            "DeletingPVCs",
            "claims have yet to go: "
                + going.stream()
                    .map(claim -> claim.object().ref().name())
                    .collect(Collectors.joining(", ")))
        : new PolicyResult.Apply(steps);
  }

  private static PolicyResult hold(String reason, String what) {
    return new PolicyResult.Wait(new WaitReason(reason, what, Optional.empty()));
  }

  private static WritePrecondition precondition(ObservedObject object) {
    return new WritePrecondition(object.uid(), object.version());
  }

  private static PolicyResult amend(ClusterResource resource, MetadataPatch amendment) {
    return new PolicyResult.Apply(
        List.of(
            new Step.PatchMetadata(
                resource.names().self(),
                amendment,
                new WritePrecondition(resource.uid(), resource.version()))));
  }
}
