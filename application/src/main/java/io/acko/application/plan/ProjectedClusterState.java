package io.acko.application.plan;

import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodSize;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.ReconcilePlan;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Predicts the observed state right after the API server has accepted a plan.
 *
 * <p>The reactions of controllers, pods and Aerospike nodes are not predicted, except that a
 * preflight pod (a pod that tests the change) is assumed to become ready.
 */
public final class ProjectedClusterState {
  private ProjectedClusterState() {}

  /** Returns the state after the steps, or empty if a step affects pods or Aerospike nodes. */
  public static Optional<ObservedCluster> after(ObservedCluster before, ReconcilePlan plan) {
    ObservedCluster cluster = before;
    for (WriteStep step : plan.steps()) {
      switch (step) {
        case WriteStep.Apply apply when ObjectNames.isPreflightPod(apply.target()) ->
            cluster = withReadyPreflightPod(cluster, apply.target().name());
        case WriteStep.Apply(Manifest manifest, Optional<Uid> uid, var _) ->
            cluster = applied(cluster, manifest, uid);
        case WriteStep.PatchMetadata(_, MetadataPatch patch, _) ->
            cluster = cluster.withResource(patched(cluster.resource(), patch));
        case WriteStep.Delete(ObjectRef target, _, _) -> cluster = without(cluster, target);
        case WriteStep.MergeMetadata(ObjectRef target, JsonObject metadata, var seen)
            when target.kind() == ObjectKind.PERSISTENT_VOLUME_CLAIM -> {
          Manifest patch = new Manifest(target, JsonObject.of("metadata", metadata));
          cluster = applied(cluster, patch, Optional.of(seen.uid()));
        }
        // A fence is a write whose only purpose is to change the resourceVersion.
        case WriteStep.Annotate note when note.isFence() -> {}
        case WriteStep.Scale _,
            WriteStep.RestartPod _,
            WriteStep.ResizePod _,
            WriteStep.RecordSettings _,
            WriteStep.MergeMetadata _,
            WriteStep.Annotate _,
            WriteStep.SetReadinessGate _,
            WriteStep.SendInfoCommands _ -> {
          return Optional.empty();
        }
      }
    }
    return Optional.of(cluster);
  }

  private static ObservedCluster applied(
      ObservedCluster cluster, Manifest manifest, Optional<Uid> expected) {
    Optional<ObservedObject> existing = cluster.object(manifest.ref());
    // The operator owns all entries of its ConfigMaps, so an apply removes those that it omits.
    JsonObject body =
        existing
            .map(object -> object.body().without("data").overlaidBy(manifest.body()))
            .orElse(manifest.body());
    TreeMap<ObjectRef, ObservedObject> objects = new TreeMap<>(cluster.objects());
    objects.put(
        manifest.ref(),
        new ObservedObject(
            manifest.ref(),
            expected.orElse(RenderedManifests.NOT_CREATED_YET),
            existing.map(ObservedObject::version).orElse(ResourceVersion.ZERO),
            Optional.of(cluster.resource().uid()),
            /* terminating= */ false,
            body));
    return with(cluster, objects);
  }

  private static ObservedCluster withReadyPreflightPod(ObservedCluster cluster, String name) {
    List<ObservedPod> pods = new ArrayList<>(cluster.preflight().pods());
    pods.add(readyPod(name));
    return cluster.withPreflightPods(pods);
  }

  /** Returns a pod of which nothing is known except that it is ready. */
  private static ObservedPod readyPod(String name) {
    var containers =
        new ObservedPod.Containers(
            ServerContainerState.READY,
            /* problem= */ Optional.empty(),
            /* containerRunId= */ Optional.empty(),
            /* appliedSettings= */ Optional.empty(),
            /* reportedMissingData= */ false,
            /* hasSurplusScript= */ true,
            /* awaitsResponse= */ true,
            /* hasRoomForAgent= */ true,
            /* restarts= */ 0);
    return new ObservedPod(
        name,
        RenderedManifests.NOT_CREATED_YET,
        ResourceVersion.ZERO,
        /* rack= */ 0,
        /* terminating= */ false,
        /* forceDeleted= */ false,
        ObservedPod.Revision.NONE,
        ObservedPod.Network.NONE,
        containers,
        ObservedPod.Readiness.READY_WITHOUT_GATE,
        /* volumes= */ Optional.empty(),
        /* refill= */ Optional.empty(),
        /* migrationHold= */ Optional.empty(),
        /* creationTime= */ Optional.empty(),
        /* labels= */ Map.of(),
        PodSize.UNKNOWN);
  }

  private static ObservedCluster without(ObservedCluster cluster, ObjectRef target) {
    TreeMap<ObjectRef, ObservedObject> objects = new TreeMap<>(cluster.objects());
    objects.remove(target);
    return with(cluster, objects);
  }

  private static ObservedCluster with(
      ObservedCluster cluster, TreeMap<ObjectRef, ObservedObject> objects) {
    return ObservedCluster.of(
            cluster.resource(), objects, cluster.pods(), cluster.kubernetes().seenUpTo())
        .withPreflightPods(cluster.preflight().pods())
        .withNodes(cluster.aerospike().nodes())
        .withBackups(cluster.kubernetes().backups())
        .withOpenShift(cluster.kubernetes().openShift())
        .withUnserved(cluster.kubernetes().unserved());
  }

  private static ClusterResource patched(ClusterResource resource, MetadataPatch patch) {
    SortedSet<String> finalizers = new TreeSet<>(resource.finalizers());
    SortedMap<String, String> annotations = new TreeMap<>(resource.annotations());
    switch (patch) {
      case MetadataPatch.AddFinalizer(String finalizer) -> finalizers.add(finalizer);
      case MetadataPatch.RemoveFinalizer(String finalizer) -> finalizers.remove(finalizer);
      case MetadataPatch.RemoveAnnotation(String name, _) -> annotations.remove(name);
    }
    return resource.withMetadata(finalizers, annotations);
  }
}
