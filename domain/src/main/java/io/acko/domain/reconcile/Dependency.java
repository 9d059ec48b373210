package io.acko.domain.reconcile;

import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.state.storage.Pvc;
import java.util.Optional;

/**
 * A kind of write that must succeed before the steps of another policy may run. For example, a
 * StatefulSet is written only after its ConfigMap. A failed write delays only the policies that
 * declare it as a dependency.
 */
enum Dependency {
  /** The finalizer, without which a deleted cluster would leave its PVCs behind. */
  FINALIZER,
  /** The PDB, which must block evictions before the operator disrupts a pod. */
  PDB,
  /**
   * The annotation that makes a delayed write of a cancelled pod restart or removal fail (ADR
   * 0047).
   */
  FENCE,
  /** The ConfigMap of a rack. */
  CONFIG_MAP,
  /**
   * The creation of the headless Service or the database pods' network policy. Before the first pod
   * exists, an update of the network policy is a dependency too. Later it is not, so that a failing
   * update cannot block a running cluster.
   */
  NETWORK_CREATION,
  /**
   * The creation of a per-pod Service, or a change of its type or ports. A new pod waits for the
   * address of that Service.
   */
  POD_SERVICE,
  /** The expansion of a PVC, but not its labels or annotations. */
  PVC_RESIZE,
  /** The StatefulSet of a rack. */
  STATEFUL_SET;

  /** Returns whether the step is a write of this kind. */
  boolean matches(WriteStep step, ReconcileContext context) {
    ObjectRef target = step.target();
    return switch (this) {
      case FINALIZER ->
          step instanceof WriteStep.PatchMetadata patch
              && patch.patch() instanceof MetadataPatch.AddFinalizer;
      case PDB -> target.kind() == ObjectKind.POD_DISRUPTION_BUDGET;
      case FENCE -> step instanceof WriteStep.Annotate annotate && annotate.isFence();
      case CONFIG_MAP -> target.kind() == ObjectKind.CONFIG_MAP;
      case NETWORK_CREATION ->
          step instanceof WriteStep.Apply apply
              && switch (target.kind()) {
                case NETWORK_POLICY, CILIUM_NETWORK_POLICY ->
                    target.equals(context.names().networkPolicy(target.kind()))
                        && (apply.expected().isEmpty() || context.isBeforeFirstPod());
                default ->
                    apply.expected().isEmpty() && target.equals(context.names().headlessService());
              };
      case POD_SERVICE ->
          step instanceof WriteStep.Apply apply
              && apply
                  .manifest()
                  .body()
                  .at("metadata", "labels", ObjectNames.POD_SERVICE_LABEL)
                  .isPresent()
              && target.kind() == ObjectKind.SERVICE
              && changesSpec(apply, context);
      case PVC_RESIZE ->
          step instanceof WriteStep.Apply apply
              && target.kind() == ObjectKind.PERSISTENT_VOLUME_CLAIM
              && changesSpec(apply, context);
      case STATEFUL_SET -> target.kind() == ObjectKind.STATEFUL_SET;
    };
  }

  /** Returns whether the two steps belong to two different racks. */
  static boolean inDifferentRacks(WriteStep one, WriteStep other, ReconcileContext context) {
    return rack(one.target(), context)
        .flatMap(rack -> rack(other.target(), context).filter(id -> !id.equals(rack)))
        .isPresent();
  }

  private static Optional<Integer> rack(ObjectRef ref, ReconcileContext context) {
    return switch (ref.kind()) {
      case CONFIG_MAP, STATEFUL_SET -> context.names().rackOf(ref);
      default ->
          context.pvcs().all().stream()
              .filter(pvc -> pvc.object().ref().equals(ref))
              .map(Pvc::rack)
              .findFirst();
    };
  }

  private static boolean changesSpec(WriteStep.Apply apply, ReconcileContext context) {
    Manifest spec =
        new Manifest(apply.target(), JsonObject.of("spec", apply.manifest().body().map("spec")));
    return context.observed().object(apply.target()).filter(spec::matches).isEmpty();
  }
}
