package io.acko.application.plan;

import io.acko.application.observer.TemplateResolvingObserver;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.DefaultClusterName;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterStatus;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The objects that the first reconcile of a cluster would apply, in order.
 *
 * @param waitReasons what the first reconcile would wait for before it applies more objects
 * @param rejection why the spec is invalid; there are no objects in that case
 */
public record RenderedManifests(
    List<Manifest> objects, List<WaitReason> waitReasons, Optional<Failure> rejection) {
  /** A placeholder for the cluster's UID in owner references. */
  public static final Uid NOT_CREATED_YET = new Uid("00000000-0000-0000-0000-000000000000");

  public RenderedManifests {
    objects = List.copyOf(objects);
    waitReasons = List.copyOf(waitReasons);
  }

  /**
   * Renders a cluster that does not exist yet.
   *
   * @param operatorImage the image from which its pods copy their agent
   */
  public static RenderedManifests of(
      ReconcilePlanner planner,
      ClusterKey key,
      ClusterSpec spec,
      TemplateRepository templates,
      String operatorImage,
      Instant now) {
    ClusterObserver none = _ -> new ReadResult.NotFound<>();
    ClusterResource created =
        new TemplateResolvingObserver(none, templates, () -> now)
            .resolve(fresh(key, NOT_CREATED_YET, spec));
    return of(planner, created, Optional.of(operatorImage), now);
  }

  /** Renders the resource as if it were new. Ignores {@code spec.paused}. */
  public static RenderedManifests of(
      ReconcilePlanner planner, ClusterResource resource, Instant now) {
    return of(planner, resource, Optional.empty(), now);
  }

  private static RenderedManifests of(
      ReconcilePlanner planner,
      ClusterResource resource,
      Optional<String> operatorImage,
      Instant now) {
    ClusterSpec spec = ClusterSpec.read(resource.rawSpec().without("paused"));
    ClusterResource running =
        fresh(resource.key(), resource.uid(), spec)
            .withDefaults(resource.defaults())
            .with(resource.template());
    ReconcileDecision decision =
        planner.plan(withoutObjects(running).withOperatorImage(operatorImage), now);
    List<Manifest> objects =
        decision.plan().steps().stream()
            .filter(WriteStep.Apply.class::isInstance)
            .map(step -> ((WriteStep.Apply) step).manifest())
            .toList();
    return switch (decision.mode()) {
      case ReconcileMode.Invalid(Failure failure) ->
          new RenderedManifests(List.of(), List.of(), Optional.of(failure));
      case ReconcileMode.Active(List<WaitReason> reasons) ->
          new RenderedManifests(objects, reasons, Optional.empty());
      case ReconcileMode.Deleting _, ReconcileMode.Paused _, ReconcileMode.BreakerBlocked _ ->
          new RenderedManifests(objects, List.of(), Optional.empty());
    };
  }

  /** Returns the pod spec hash in the pod template of a StatefulSet. */
  Optional<String> podSpecHash(ObjectRef statefulSet) {
    return objects.stream()
        .filter(manifest -> manifest.ref().equals(statefulSet))
        .findFirst()
        .flatMap(manifest -> podSpecHash(manifest.body()));
  }

  public static Optional<String> podSpecHash(JsonObject statefulSet) {
    return statefulSet.text(
        "spec", "template", "metadata", "annotations", ObjectNames.POD_SPEC_HASH);
  }

  /** Returns a newly created resource without a status. */
  public static ClusterResource fresh(ClusterKey key, Uid uid, ClusterSpec spec) {
    return new ClusterResource(
            key,
            uid,
            ResourceVersion.ZERO,
            1,
            /* deleting= */ false,
            Collections.emptySortedSet(),
            Collections.emptySortedMap(),
            spec,
            ClusterStatus.NONE)
        .withDefaults(ClusterDefaults.latest(DefaultClusterName.unique(key)));
  }

  public static ObservedCluster withoutObjects(ClusterResource resource) {
    return ObservedCluster.of(resource, Collections.emptySortedMap(), List.of(), Map.of());
  }
}
