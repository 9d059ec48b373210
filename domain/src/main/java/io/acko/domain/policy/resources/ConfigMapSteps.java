package io.acko.domain.policy.resources;

import io.acko.domain.aerospike.config.ConflictResolution;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.disruption.checks.PlannedRefills;
import io.acko.domain.disruption.facts.DeferredFactors;
import io.acko.domain.disruption.facts.MigrationHold;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.AgentImage;
import io.acko.domain.manifest.OlderScripts;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.CopiedRack;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.observation.StatusBackup;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.Computation;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.MigrationSettings;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.storage.InheritedPvcs;
import io.acko.domain.state.storage.InitializedPods;
import io.acko.domain.state.storage.SupersededStorage;
import io.acko.domain.state.storage.VolumeInitMarker;
import io.acko.domain.state.topology.AccessAddressResolver;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.state.topology.RemovedRacks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the writes of the racks' ConfigMaps. */
final class ConfigMapSteps {
  private ConfigMapSteps() {}

  static List<WriteStep> of(ReconcileContext context) {
    return of(context, DeferredFactors.of(context.safety()));
  }

  /** Plans the writes with replication factors that replace those of the spec. */
  static List<WriteStep> of(ReconcileContext context, SortedMap<String, Integer> factors) {
    ClusterResource owner = context.resource().withoutObservedState();
    List<String> existingPods = existingPods(context);

    JsonObject backup =
        StatusBackup.annotations(context.observed(), context.operatorState().operation())
            .overlaidBy(AgentImage.annotations(context.observed()));
    JsonObject refillDue =
        PlannedRefills.isDue(context.observed(), context.operatorState())
            ? JsonObject.of(StartupFiles.REFILL_DUE, "true")
            : JsonObject.EMPTY;
    SurplusFiles surplus = new SurplusFiles(context.safety());
    MembershipFiles membership = new MembershipFiles(context);
    List<String> byTime =
        ConflictResolution.addedByTakeover(context.spec(), context.names().defaults());
    JsonObject conflicts =
        byTime.isEmpty()
            ? JsonObject.EMPTY
            : JsonObject.of(StartupFiles.BY_TIME_NAMESPACES, String.join("\n", byTime) + "\n");
    Duration deadline = MigrationHold.desired(context.safety());
    JsonObject hold =
        deadline.isZero()
            ? JsonObject.EMPTY
            : JsonObject.of(StartupFiles.MIGRATION_HOLD, ObservedPod.holdText(deadline));
    List<WriteStep> steps = new ArrayList<>();
    List<Rack> racks = new ArrayList<>(RemovedRacks.withDesired(context.observed()));
    InheritedPvcs.of(context.observed()).unlistedRack().ifPresent(racks::add);
    for (Rack rack : racks) {
      Optional<CopiedRack> copied = CopiedRack.of(context.observed(), rack.id());
      // Pods that were copied from another Kubernetes namespace may still have annotations with the
      // operator's instructions for the original pods. CopiedPodPolicy must clear them first.
      if (copied.filter(CopiedRack::mayHaveCopiedInstructions).isPresent()) {
        continue; // The new ConfigMap would let the pods act on those instructions.
      }
      Optional<ObservedObject> set = context.owned(context.names().statefulSet(rack.id()));
      Optional<VolumeInitMarker> mark = VolumeInitMarker.of(owner, rack, set);
      Computation.ConfigMap configMap =
          new Computation.ConfigMap(
              owner,
              rack,
              existingPods,
              factors,
              backup.overlaidBy(SupersededStorage.annotations(context.observed(), rack)),
              startupFiles(context.observed(), rack.id(), mark)
                  .overlaidBy(copied.map(ConfigMapSteps::emptiedEntries).orElse(JsonObject.EMPTY))
                  .overlaidBy(new EarlierConfigurationFiles(context, rack).desired().data())
                  .overlaidBy(OlderScripts.entries(context.observed(), rack.id()))
                  .overlaidBy(refillDue)
                  .overlaidBy(conflicts)
                  .overlaidBy(surplus.of(rack.id()))
                  .overlaidBy(membership.of(rack.id()))
                  .overlaidBy(hold)
                  .overlaidBy(speed(context.spec())));
      steps.addAll(context.apply(context.cache().get(configMap)));
    }
    return steps;
  }

  private static JsonObject speed(ClusterSpec spec) {
    MigrationSettings.Speed speed = ServerConfig.migrationSpeed(spec);
    return speed == MigrationSettings.Speed.AUTO
        ? JsonObject.EMPTY
        : JsonObject.of(StartupFiles.MIGRATION_SPEED, speed.text());
  }

  /**
   * Returns empty values for the temporary entries of a ConfigMap that was copied from another
   * Kubernetes namespace. The tool that copied the entries may be their field manager, so omitting
   * them from an apply would not remove them. Emptying them makes the operator their owner, and its
   * next apply removes them.
   */
  private static JsonObject emptiedEntries(CopiedRack rack) {
    return JsonObject.ofTexts(
        Stream.of(
                MembershipFiles.KEYS,
                SurplusFiles.KEYS,
                List.of(
                    StartupFiles.REFILL_DUE,
                    StartupFiles.MIGRATION_HOLD,
                    StartupFiles.MIGRATION_SPEED,
                    StartupFiles.BY_TIME_NAMESPACES))
            .flatMap(List::stream)
            .filter(key -> rack.observed().configMapEntry(rack.id(), key).isPresent())
            .collect(Collectors.toMap(key -> key, _ -> "")));
  }

  private static JsonObject startupFiles(
      ObservedCluster observed, int rack, Optional<VolumeInitMarker> mark) {
    List<String> pods =
        RackTopology.of(observed)
            .forRack(rack)
            .map(RackStatefulSet::retainedPods)
            .orElse(List.of());
    return JsonObject.build()
        .put(StartupFiles.KUBERNETES_NAMESPACE, observed.resource().key().namespace())
        .putText(
            StartupFiles.INITIALIZED_PODS,
            mark.map(one -> String.join("\n", InitializedPods.desired(observed, rack, pods, one))))
        .build()
        .overlaidBy(new AccessAddressResolver(observed).startupFiles(rack, pods));
  }

  static List<String> existingPods(ReconcileContext context) {
    return context.topology().statefulSets().stream()
        .flatMap(set -> set.retainedPods().stream())
        .toList();
  }
}
