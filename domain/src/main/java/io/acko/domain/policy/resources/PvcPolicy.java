package io.acko.domain.policy.resources;

import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.PvcManifest;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.scaleup.StalePvcCheck;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.InheritedPvcs;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.storage.VolumeInitState;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Manages the PVCs of the database pods, and keeps their labels and sizes up to date.
 *
 * <p>After a scale-down, the PVCs of the removed pod are deleted if {@code cascadeDelete} is set.
 * Otherwise they are marked as stale, because their records become outdated. If the user lets a new
 * pod reuse a stale PVC, the PVC is marked for wiping.
 *
 * <p>PVCs are identified by the cluster UID label, because names are ambiguous between clusters and
 * a recreated cluster has the same name (F047, F048 in faults-of-other-operators.md). Every
 * reconcile determines again which PVCs to delete, so no deletion is forgotten after an operator
 * crash (F046 in faults-of-other-operators.md). A PVC may hold the last replica, so it is deleted
 * only after the scale-down is verified and the cluster is stable.
 */
public final class PvcPolicy implements ReconcilePolicy {
  private static final String WHY = "its pod was scaled down and cascadeDelete is true";

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    ClusterPvcs pvcs = context.pvcs();
    RackTopology topology = context.topology();
    List<WriteStep> kept =
        pvcs.all().stream()
            .filter(pvc -> hasPod(context.observed(), pvc) && !pvc.object().terminating())
            .flatMap(pvc -> update(context.observed(), pvc).stream())
            .toList();
    List<Pvc> left =
        pvcs.all().stream().filter(pvc -> isAbandoned(context, topology, pvc)).toList();
    List<WriteStep> discarded = discard(context, topology);
    boolean over = (!left.isEmpty() || !discarded.isEmpty()) && isSafeToDelete(context);
    Stream<WriteStep> gone =
        Stream.concat(
            PendingPvcDeletions.of(context).stream(),
            over
                ? Stream.concat(left.stream().map(PvcPolicy::remove), discarded.stream())
                : Stream.of());
    List<WriteStep> steps = new ArrayList<>(Stream.concat(kept.stream(), gone).toList());
    List<ObjectRef> written = steps.stream().map(WriteStep::target).toList();
    pvcs.all().stream()
        .filter(pvc -> !left.contains(pvc) && !written.contains(pvc.object().ref()))
        .flatMap(
            pvc -> markStale(context, topology, pvc).or(() -> protectUnused(context, pvc)).stream())
        .forEach(steps::add);
    return PolicyResult.of(steps);
  }

  /**
   * Marks the PVC of a scaled-down pod as stale, or clears the mark when the pod returns. The mark
   * is an annotation on the PVC, so it survives the loss of the StatefulSet, the status and the
   * cluster.
   */
  private static Optional<WriteStep> markStale(
      ReconcileContext context, RackTopology topology, Pvc pvc) {
    boolean marked = ClusterPvcs.isMarkedStale(pvc.object());
    boolean changes =
        marked
            ? topology.forPod(pvc.pod()).isPresent()
            : isScaledDown(context, topology, pvc) && !hasPod(context.observed(), pvc);
    return changes && !pvc.isOfOtherCluster(context.resource().uid()) && !pvc.object().terminating()
        ? Optional.of(
            WriteStep.Annotate.of(pvc.object(), ObjectNames.STALE, String.valueOf(!marked)))
        : Optional.empty();
  }

  /**
   * Protects the PVC of a hibernated or scaled-down pod from deletion by Argo CD, by adding a
   * missing annotation. The step writes only the annotation. Applying the whole manifest would also
   * add the cluster UID label, which allows the deletion of the PVC.
   */
  private static Optional<WriteStep> protectUnused(ReconcileContext context, Pvc pvc) {
    ObservedObject object = pvc.object();

    if (hasPod(context.observed(), pvc)
        || object.terminating()
        || pvc.isOfOtherCluster(context.resource().uid())) {
      return Optional.empty();
    }
    JsonObject annotations = object.body().map("metadata").map("annotations");

    return PvcManifest.argoCdOptions(annotations).texts().entrySet().stream()
        .filter(one -> !annotations.text(one.getKey()).equals(Optional.of(one.getValue())))
        .<WriteStep>map(one -> WriteStep.Annotate.of(object, one.getKey(), one.getValue()))
        .findFirst();
  }

  /**
   * Expands the PVCs that are too small, and leaves the other PVCs unchanged. {@link
   * VolumeCapacityPolicy} may then wait for the volumes to grow.
   */
  public static PolicyResult expand(ReconcileContext context) {
    Stream<Pvc> small =
        context.pvcs().all().stream()
            .filter(pvc -> pvc.isTooSmall(context.observed()) && !pvc.object().terminating())
            // The write also adds the cluster UID label. A PVC without that label is therefore
            // expanded only if a pod uses the PVC.
            .filter(
                pvc -> hasPod(context.observed(), pvc) || pvc.isMarkedBy(context.resource().uid()));
    return PolicyResult.of(small.flatMap(pvc -> apply(context.observed(), pvc).stream()).toList());
  }

  /**
   * Returns the next step that brings the metadata and the size of a PVC up to date. The patch
   * comes first, so that a key is on record before it is set and can always be removed again.
   */
  private static Optional<WriteStep> update(ObservedCluster observed, Pvc pvc) {
    ObservedObject object = pvc.object();
    return PvcManifest.removals(observed, pvc)
        .<WriteStep>map(
            patch -> new WriteStep.MergeMetadata(object.ref(), patch, WritePrecondition.of(object)))
        .or(() -> apply(observed, pvc));
  }

  /** If the user allows a scale-up to reuse stale PVCs, marks them so that they are wiped first. */
  private static List<WriteStep> discard(ReconcileContext context, RackTopology topology) {
    return topology.statefulSets().stream()
        .filter(set -> set.isObserved() && set.retainedReplicas() < set.target())
        .flatMap(
            set ->
                IntStream.range(set.retainedReplicas(), set.target())
                    .filter(i -> context.observed().pod(set.name() + "-" + i).isEmpty())
                    .mapToObj(i -> StalePvcCheck.pvcsToWipe(context.observed(), rack(set), i)))
        .flatMap(discards -> discards.entrySet().stream())
        .map(discard -> discard(discard.getKey(), discard.getValue()))
        .toList();
  }

  private static Rack rack(RackStatefulSet set) {
    return set.rack().orElse(Rack.IMPLICIT);
  }

  private static WriteStep discard(ObservedObject pvc, VolumeInitState state) {
    return WriteStep.Annotate.of(pvc, ObjectNames.VOLUME_STATE, state.text());
  }

  private static Optional<WriteStep> apply(ObservedCluster observed, Pvc pvc) {
    Manifest desired = PvcManifest.of(observed, pvc);
    return desired.matches(pvc.object())
        ? Optional.empty()
        : Optional.of(new WriteStep.Apply(desired, Optional.of(pvc.object().uid())));
  }

  private static WriteStep remove(Pvc pvc) {
    return WriteStep.Delete.of(pvc.object(), WHY);
  }

  /**
   * Returns whether the PVCs of removed pods are safe to delete. The cluster must be stable, with
   * no scale-down or rollback in progress.
   */
  private static boolean isSafeToDelete(ReconcileContext context) {
    return context.operatorState().journal().scaleDown().isEmpty()
        && context.operatorState().disruption().scaleDownRollback().isEmpty()
        && context.isStable();
  }

  /**
   * Returns whether the PVC is left over from a scale-down, and {@code cascadeDelete} applies to
   * it.
   */
  private static boolean isAbandoned(ReconcileContext context, RackTopology topology, Pvc pvc) {
    ClusterSpec spec = context.spec();
    return !pvc.object().terminating()
        && pvc.isMarkedBy(context.resource().uid())
        && !hasPod(context.observed(), pvc)
        && pvc.isCascadeDeleted(spec)
        && isScaledDown(context, topology, pvc);
  }

  /**
   * Returns whether the pod was scaled down or its rack removed. The result is false for a
   * hibernated pod, and for a member whose StatefulSet was scaled down manually: see {@link
   * RackStatefulSet#retainedReplicas}.
   */
  private static boolean isScaledDown(ReconcileContext context, RackTopology topology, Pvc pvc) {
    ClusterSpec spec = context.spec();

    Optional<RackStatefulSet> set = topology.forRack(pvc.rack());
    return set.map(one -> one.isObserved() && pvc.ordinal() >= one.retainedReplicas())
            .orElseGet(() -> spec.rack(pvc.rack()).isEmpty())
        && !InheritedPvcs.of(context.observed()).isUnlistedRack(pvc.rack())
        && !context.safety().mayBeCurrent(pvc);
  }

  private static boolean hasPod(ObservedCluster observed, Pvc pvc) {
    return observed.pod(pvc.pod()).isPresent();
  }
}
