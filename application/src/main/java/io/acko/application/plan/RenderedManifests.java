package io.acko.application.plan;

import io.acko.application.observer.TemplateResolvingObserver;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.reconcile.Reconciler;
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
 * Every object of a cluster as the first pass over it would apply them, in that order.
 *
 * @param awaited what that pass waits for before it would apply more
 * @param rejection why no pass would apply anything; the objects are none then
 */
public record RenderedManifests(
    List<Manifest> objects, List<WaitReason> awaited, Optional<Failure> rejection) {
  /** Stands in owner references for the UID that only the API server can give. */
  public static final Uid NOT_CREATED_YET = new Uid("00000000-0000-0000-0000-000000000000");

  public RenderedManifests {
    objects = List.copyOf(objects);
    awaited = List.copyOf(awaited);
  }

  /** Decides on a view in which nothing of the cluster is there yet. */
  public static RenderedManifests of(
      Reconciler reconciliation,
      ClusterKey key,
      ClusterSpec spec,
      TemplateRepository templates,
      Instant now) {
    ClusterObserver none = _ -> new ReadResult.NotFound<>();
    ClusterResource created =
        new TemplateResolvingObserver(none, templates, () -> now)
            .completed(fresh(key, NOT_CREATED_YET, spec));
    return of(reconciliation, created, now);
  }

  /** Never paused: a paused cluster has no objects to show. */
  public static RenderedManifests of(
      Reconciler reconciliation, ClusterResource resource, Instant now) {
    ClusterSpec spec = ClusterSpec.read(resource.written().without("paused"));
    ClusterResource running = fresh(resource.key(), resource.uid(), spec).with(resource.template());
    ReconcileDecision decision = reconciliation.decide(bare(running), now);
    List<Manifest> objects =
        decision.plan().steps().stream()
            .filter(Step.Apply.class::isInstance)
            .map(step -> ((Step.Apply) step).manifest())
            .toList();
    return switch (decision.course()) {
      case ReconcileMode.Invalid(Failure failure) ->
          new RenderedManifests(List.of(), List.of(), Optional.of(failure));
      case ReconcileMode.Active(List<WaitReason> awaited) ->
          new RenderedManifests(objects, awaited, Optional.empty());
      case ReconcileMode.Deleting _, ReconcileMode.Paused _, ReconcileMode.BreakerBlocked _ ->
          new RenderedManifests(objects, List.of(), Optional.empty());
    };
  }

  /** The hash of the pods of a StatefulSet, as their template bears it. */
  Optional<String> podSpecHash(ObjectRef set) {
    return objects.stream()
        .filter(manifest -> manifest.ref().equals(set))
        .findFirst()
        .flatMap(manifest -> podSpecHash(manifest.body()));
  }

  public static Optional<String> podSpecHash(JsonObject set) {
    return set.map("spec")
        .map("template")
        .text("metadata", "annotations", ObjectNames.POD_SPEC_HASH);
  }

  /** A resource nobody has looked at yet. */
  public static ClusterResource fresh(ClusterKey key, Uid uid, ClusterSpec spec) {
    return new ClusterResource(
        key,
        uid,
        ResourceVersion.ZERO,
        1,
        false,
        Collections.emptySortedSet(),
        Collections.emptySortedMap(),
        spec,
        ClusterStatus.NONE);
  }

  public static ObservedCluster bare(ClusterResource resource) {
    return ObservedCluster.of(resource, Collections.emptySortedMap(), List.of(), Map.of());
  }
}
