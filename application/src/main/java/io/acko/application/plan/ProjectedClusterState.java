package io.acko.application.plan;

import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.ReconcilePlan;
import io.acko.domain.plan.Step;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The view as it would be had the API server taken a plan, and nobody acted on it yet.
 *
 * <p>It goes no further than that: what pods and servers make of it is not for a preview to assume.
 */
public final class ProjectedClusterState {
  private ProjectedClusterState() {}

  /** The view after the steps; nothing once a step leaves the objects behind. */
  public static Optional<ObservedCluster> after(ObservedCluster before, ReconcilePlan plan) {
    ObservedCluster view = before;
    for (Step step : plan.steps()) {
      switch (step) {
        case Step.Apply(Manifest manifest, Optional<Uid> uid, var _) ->
            view = applied(view, manifest, uid);
        case Step.PatchMetadata(_, MetadataPatch amendment, _) ->
            view = view.withResource(amended(view.resource(), amendment));
        case Step.Delete(ObjectRef target, _, _) -> view = without(view, target);
        case Step.Annotate note when note.revokes() -> {}
        case Step.Scale _,
            Step.RestartPod _,
            Step.RecordConfigHash _,
            Step.Annotate _,
            Step.SetReadinessGate _,
            Step.SendInfoCommands _ -> {
          return Optional.empty();
        }
      }
    }
    return Optional.of(view);
  }

  private static ObservedCluster applied(
      ObservedCluster view, Manifest manifest, Optional<Uid> expected) {
    Optional<ObservedObject> there = view.object(manifest.ref());
    JsonObject body =
        there.map(object -> object.body().overlaidBy(manifest.body())).orElse(manifest.body());
    TreeMap<ObjectRef, ObservedObject> objects = new TreeMap<>(view.objects());
    objects.put(
        manifest.ref(),
        new ObservedObject(
            manifest.ref(),
            expected.orElse(RenderedManifests.NOT_CREATED_YET),
            there.map(ObservedObject::version).orElse(ResourceVersion.ZERO),
            Optional.of(view.resource().uid()),
            false,
            body));
    return with(view, objects);
  }

  private static ObservedCluster without(ObservedCluster view, ObjectRef target) {
    TreeMap<ObjectRef, ObservedObject> objects = new TreeMap<>(view.objects());
    objects.remove(target);
    return with(view, objects);
  }

  private static ObservedCluster with(
      ObservedCluster view, TreeMap<ObjectRef, ObservedObject> objects) {
    return ObservedCluster.of(view.resource(), objects, view.pods(), view.kubernetes().seenUpTo())
        .withNodes(view.aerospike().nodes())
        .withUnserved(view.kubernetes().unserved());
  }

  private static ClusterResource amended(ClusterResource resource, MetadataPatch amendment) {
    SortedSet<String> finalizers = new TreeSet<>(resource.finalizers());
    SortedMap<String, String> annotations = new TreeMap<>(resource.annotations());
    switch (amendment) {
      case MetadataPatch.AddFinalizer(String finalizer) -> finalizers.add(finalizer);
      case MetadataPatch.RemoveFinalizer(String finalizer) -> finalizers.remove(finalizer);
      case MetadataPatch.RemoveAnnotation(String name, _) -> annotations.remove(name);
    }
    return resource.bearing(finalizers, annotations);
  }
}
