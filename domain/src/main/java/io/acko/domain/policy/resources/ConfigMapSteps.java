package io.acko.domain.policy.resources;

import io.acko.domain.disruption.PlannedRefills;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.observation.StatusBackup;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.Computation;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.storage.InitializedPods;
import io.acko.domain.state.storage.VolumeInitMarker;
import io.acko.domain.state.topology.AccessAddressResolver;
import io.acko.domain.state.topology.MinClusterSize;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.state.topology.RemovedRacks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Plans the writes of the racks' ConfigMaps. */
final class ConfigMapSteps {
  private ConfigMapSteps() {}

  static List<WriteStep> of(ReconcileContext context) {
    ClusterResource owner = context.resource().withoutObservedState();
    List<String> surplusPods = surplusPods(context);
    int quorum = MinClusterSize.of(context.observed());
    JsonObject backup =
        StatusBackup.annotations(context.observed(), context.operatorState().operation());
    JsonObject refillDue =
        PlannedRefills.isDue(context.observed(), context.operatorState())
            ? JsonObject.of(StartupFiles.REFILL_DUE, "true")
            : JsonObject.EMPTY;
    List<WriteStep> steps = new ArrayList<>();
    List<Rack> racks = RemovedRacks.withDesired(context.observed());
    for (Rack rack : racks) {
      Optional<ObservedObject> set = context.owned(context.names().statefulSet(rack.id()));
      Optional<VolumeInitMarker> mark = VolumeInitMarker.of(owner, rack, set);
      Computation.ConfigMap configMap =
          new Computation.ConfigMap(
              owner,
              rack,
              surplusPods,
              quorum,
              mark,
              backup,
              startupFiles(context.observed(), rack.id(), mark).overlaidBy(refillDue));
      steps.addAll(context.apply(context.cache().get(configMap)));
    }
    return steps;
  }

  private static JsonObject startupFiles(
      ObservedCluster observed, int rack, Optional<VolumeInitMarker> mark) {
    List<String> pods =
        RackTopology.of(observed)
            .forRack(rack)
            .map(RackStatefulSet::podsIncludingHibernated)
            .orElse(List.of());
    return JsonObject.build()
        .putText(
            StartupFiles.INITIALIZED_PODS,
            mark.map(one -> String.join("\n", InitializedPods.desired(observed, rack, pods, one))))
        .build()
        .overlaidBy(new AccessAddressResolver(observed).startupFiles(rack, pods));
  }

  /**
   * Returns surplus pods that still exist, which stay in the seed list. A new node that knew only
   * the remaining pods would, while those are down, form its own cluster and accept writes.
   */
  private static List<String> surplusPods(ReconcileContext context) {
    return context.topology().statefulSets().stream()
        .flatMap(set -> set.podsIncludingHibernated().stream().skip(set.target()))
        .toList();
  }
}
