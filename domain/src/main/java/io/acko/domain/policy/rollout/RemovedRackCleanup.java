package io.acko.domain.policy.rollout;

import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Deletes the StatefulSet and ConfigMap of a removed rack once it has no pods. */
final class RemovedRackCleanup {
  private static final String WHY = "its rack was removed from the spec";

  private RemovedRackCleanup() {}

  static List<WriteStep> of(ReconcileContext context, RackTopology topology) {
    return Stream.concat(
            topology.statefulSets().stream()
                .filter(set -> set.rack().isEmpty() && isEmpty(context, set))
                .filter(set -> arePvcsMarked(context, set))
                .map(RackStatefulSet::object),
            context.observed().objects().values().stream()
                .filter(object -> isOrphanedConfigMap(context, topology, object)))
        .filter(object -> !object.terminating())
        .map(RemovedRackCleanup::remove)
        .toList();
  }

  /** The StatefulSet has 0 replicas, its controller has observed that, and no pod is left. */
  private static boolean isEmpty(ReconcileContext context, RackStatefulSet set) {
    return set.replicasIncludingHibernated() == 0
        && set.isObserved()
        && context.observed().pods().stream()
            .noneMatch(pod -> pod.name().startsWith(set.name() + "-"));
  }

  /** Until its PVCs are marked or deleted, only the StatefulSet shows that they are stale. */
  private static boolean arePvcsMarked(ReconcileContext context, RackStatefulSet set) {
    return context.pvcs().all().stream()
        .filter(pvc -> pvc.rack() == set.id() && !pvc.isOfOtherCluster(context.resource().uid()))
        .map(Pvc::object)
        .allMatch(pvc -> pvc.terminating() || ClusterPvcs.isMarkedStale(pvc));
  }

  /** Matches the ConfigMap of a removed rack whose StatefulSet is gone. */
  private static boolean isOrphanedConfigMap(
      ReconcileContext context, RackTopology topology, ObservedObject object) {
    Optional<Integer> rack =
        object.ref().kind() == ObjectKind.CONFIG_MAP
            ? context.names().rackOf(object.ref())
            : Optional.empty();
    boolean managed = context.resource().manages(object);
    return managed
        && rack.filter(id -> context.spec().rack(id).isEmpty())
            .filter(id -> topology.forRack(id).isEmpty())
            .isPresent();
  }

  private static WriteStep remove(ObservedObject object) {
    return WriteStep.Delete.of(object, WHY);
  }
}
