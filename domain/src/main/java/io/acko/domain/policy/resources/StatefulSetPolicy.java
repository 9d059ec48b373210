package io.acko.domain.policy.resources;

import io.acko.domain.api.Provisional;
import io.acko.domain.disruption.facts.ScaleUpStep;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.AgentImage;
import io.acko.domain.manifest.DefaultSecurityContext;
import io.acko.domain.manifest.PdbManifest;
import io.acko.domain.manifest.StatefulSetManifest;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.StatefulSetMutations;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.Computation;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.policy.preflight.KeptTemplate;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.scaleup.ScaleUpCalculator;
import io.acko.domain.state.storage.InheritedPvcs;
import io.acko.domain.state.storage.VolumeInitMarker;
import io.acko.domain.state.topology.HibernatedSpec;
import io.acko.domain.state.topology.PodProfile;
import io.acko.domain.state.topology.PodSpecHashAlias;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RemovedRacks;
import io.acko.domain.status.DisruptionState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Manages the StatefulSet of each rack and scales it up. The update strategy is {@code OnDelete},
 * because the StatefulSet controller would restart pods without waiting for migrations.
 */
@Provisional(only = {"new", "evaluate"})
public final class StatefulSetPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    InheritedPvcs inherited = InheritedPvcs.of(context.observed());
    if (mustNotAddPods(context) || inherited.awaitsConfigMaps()) {
      return new PolicyResult.InSync();
    }
    List<WriteStep> steps = new ArrayList<>();
    List<Rack> racks = context.spec().racks();
    // Only scales up. ScaleDownPolicy removes pods, after the safety checks.
    List<Integer> replicas = ScaleUpStep.of(context.safety()).replicas();
    for (int i = 0; i < racks.size(); i++) {
      steps.addAll(context.apply(statefulSet(context, racks.get(i), replicas.get(i))));
    }
    inherited
        .unlistedRack()
        .map(rack -> statefulSet(context, rack, inherited.replicas(rack.id())))
        .ifPresent(set -> steps.addAll(context.apply(set)));
    for (Rack removedRack : RemovedRacks.of(context.observed())) {
      steps.addAll(removedRack(context, removedRack));
    }
    return PolicyResult.of(steps);
  }

  /** Returns whether no StatefulSet may be written in this reconcile. */
  static boolean mustNotAddPods(ReconcileContext context) {
    return awaitsPdb(context) || wouldRestoreFormerMember(context);
  }

  /**
   * Returns whether a scale-up must wait until the PDB blocks evictions. With a fixed {@code
   * minAvailable}, each new pod would allow one more eviction. {@code PdbPolicy} updates the PDB in
   * this reconcile, and reports a failure to do so.
   */
  private static boolean awaitsPdb(ReconcileContext context) {
    return !context.spec().disruptionBudgetDisabled()
        && context
            .owned(context.names().disruptionBudget())
            .map(ObservedObject::body)
            .filter(pdb -> PdbManifest.hasMinAvailable(pdb) && !PdbManifest.blocksEvictions(pdb))
            .isPresent()
        && ScaleUpStep.isDue(context.safety());
  }

  /**
   * Returns whether the cluster has just become stable without a pod that was scaled down manually.
   * The stored status still lists that pod, so this reconcile would restore it with outdated
   * records. The StatefulSets therefore wait for the next reconcile, which recognizes the pod's
   * PVCs as stale.
   */
  private static boolean wouldRestoreFormerMember(ReconcileContext context) {
    DisruptionState history = context.operatorState().disruption();
    return history.lastStable().isPresent()
        && context.topology().lackingMembers().stream()
            .anyMatch(set -> history.replicasOf(set.name()) < set.retainedReplicas());
  }

  /**
   * Updates the StatefulSet of a rack that was removed from the spec. Its pod template still gets
   * the changes of the spec until its last pod is gone. PVC templates are immutable, so the
   * StatefulSet is left unchanged if the current spec would give it different PVC templates.
   */
  private static List<WriteStep> removedRack(ReconcileContext context, Rack rack) {
    return context
        .topology()
        .forRack(rack.id())
        .filter(_ -> !keepsPodTemplate(context, rack))
        .map(set -> ScaleUpCalculator.replicas(context.observed(), set))
        .map(replicas -> context.apply(statefulSet(context, rack, replicas)))
        .orElse(List.of());
  }

  /** Returns whether the rack was removed, and the spec would give it other PVC templates. */
  static boolean keepsPodTemplate(ReconcileContext context, Rack rack) {
    Optional<ObservedObject> set =
        context
            .topology()
            .forRack(rack.id())
            .filter(one -> one.rack().isEmpty())
            .map(RackStatefulSet::object);
    if (set.isEmpty()) {
      return false;
    }
    JsonArray pvcs =
        StatefulSetManifest.claimTemplates(
            context.resource(), rack, set, PodProfile.of(context.observed(), rack));
    JsonObject spec = JsonObject.build().putUnlessEmpty("volumeClaimTemplates", pvcs).build();
    Manifest known = new Manifest(set.get().ref(), JsonObject.of("spec", spec));
    return !known.matches(set.get()) || claims(set.get()) != pvcs.items().size();
  }

  /**
   * Returns whether mutating admission has changed the PVC templates. Recreating the StatefulSet
   * would not remove such a difference, because admission would change the new templates too.
   */
  static boolean hasMutatedClaims(ReconcileContext context, Rack rack, RackStatefulSet set) {
    return StatefulSetMutations.changedFields(
            statefulSet(context, rack, set.replicas()), set.object())
        .stream()
        .anyMatch(field -> field.startsWith("spec.volumeClaimTemplates"));
  }

  private static int claims(ObservedObject set) {
    return set.body().map("spec").list("volumeClaimTemplates").items().size();
  }

  static Manifest statefulSet(ReconcileContext context, Rack rack, int size) {
    ClusterResource owner = context.resource().withoutObservedState();
    Optional<ObservedObject> existing = context.owned(context.names().statefulSet(rack.id()));
    DefaultSecurityContext security = DefaultSecurityContext.of(context.observed(), rack);
    return context
        .cache()
        .get(
            new Computation.StatefulSet(
                owner,
                rack,
                size,
                annotations(context, rack),
                VolumeInitMarker.of(owner, rack, existing),
                security,
                StatefulSetManifest.claimTemplates(owner, rack, existing, security.profile()),
                AgentImage.forNewTemplate(context.observed()),
                KeptTemplate.of(context.observed(), rack)));
  }

  private static JsonObject annotations(ReconcileContext context, Rack rack) {
    Optional<ObservedObject> set =
        context.topology().forRack(rack.id()).map(RackStatefulSet::object);
    return PodSpecHashAlias.annotations(context.resource(), rack, set)
        .overlaidBy(AgentImage.annotations(context.observed()))
        .overlaidBy(HibernatedSpec.annotations(context.observed(), context.operatorState()));
  }
}
