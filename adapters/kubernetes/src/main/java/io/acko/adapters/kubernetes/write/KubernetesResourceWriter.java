package io.acko.adapters.kubernetes.write;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Accepted;
import io.acko.adapters.kubernetes.client.ApiResponse.NoResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Rejected;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.adapters.kubernetes.client.RestClient.ContentType;
import io.acko.adapters.kubernetes.read.ControllingOwner;
import io.acko.application.port.kubernetes.ResourceWriter;
import io.acko.domain.failure.Failure;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.Leftovers;
import io.acko.domain.observation.PodAdmission;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.Preconditions;
import io.fabric8.kubernetes.api.model.policy.v1.Eviction;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import java.util.Map;
import java.util.Optional;

/**
 * Executes each step as a write with a precondition, so that a stale cache cannot cause a change.
 */
public final class KubernetesResourceWriter implements ResourceWriter {
  /**
   * No object ever has this resource version. An apply with this version creates the object if it
   * is missing. If the object exists, the apply gets a conflict and does not adopt the object.
   */
  private static final JsonValue MUST_NOT_EXIST = JsonValue.of("1");

  private final RestClient api;
  private final KubernetesFailureMapper mapper;
  private final String fieldManager;

  public KubernetesResourceWriter(
      RestClient api, KubernetesFailureMapper mapper, String fieldManager) {
    this.api = api;
    this.mapper = mapper;
    this.fieldManager = fieldManager;
  }

  @Override
  public StepOutcome write(ClusterResource owner, WriteStep.ApiWrite step) {
    try {
      return switch (step) {
        case WriteStep.Apply(var manifest, var expected, var version) ->
            expected.isPresent()
                ? change(owner, step, inVersion(manifest.body(), version), expected.get())
                : create(owner, step, manifest.body());
        case WriteStep.PatchMetadata(_, var metadataPatch, var seen) ->
            patchMetadata(owner, metadataPatch, seen);
        case WriteStep.Delete(var target, var seen, _) ->
            remove(ApiPath.of(owner.key(), target), seen, deleteOptions(seen));
        case WriteStep.Scale(_, _, int replicas, var seen, _) -> scale(owner, step, replicas, seen);
        case WriteStep.RecordSettings record ->
            annotate(owner, record, record.annotations(), record.precondition());
        case WriteStep.Annotate(_, var annotation, var value, var seen) ->
            annotate(owner, step, Map.of(annotation, value), seen);
        case WriteStep.MergeMetadata(_, var metadata, var seen) ->
            merge(owner, step, JsonObject.of("metadata", metadata.overlaidBy(preconditions(seen))));
        case WriteStep.ResizePod resize -> resize(owner, resize);
        case WriteStep.SetReadinessGate gate -> setReadinessGate(owner, gate);
        case WriteStep.RestartPod(var pod, var seen, _, WriteStep.RemovalMethod method) ->
            switch (method) {
              case EVICT -> evict(owner, pod, seen);
              case DELETE -> delete(owner, pod, seen, deleteOptions(seen));
              case FORCE ->
                  delete(owner, pod, seen, deleteOptions(seen).withGracePeriodSeconds(0L));
            };
      };
    } catch (RuntimeException e) {
      return mapper.outcome(new NoResponse(e));
    }
  }

  /**
   * Sends an apply as a dry run, and returns the failure if the API server rejects it. A conflict
   * is ignored.
   *
   * <p>If the Go operator manages fields of the object and this operator has not applied the object
   * yet, every rejection is ignored. Those fields can cause a rejection that the real write avoids,
   * because it first runs {@link FieldManagerMigration}.
   *
   * <p>A webhook without dry-run support causes a 400, which is not a permanent failure.
   */
  @Override
  public Optional<Failure> dryRun(ClusterResource owner, WriteStep.Apply step) {
    ApiPath path = path(owner, step).with("dryRun", "All");
    JsonObject body = step.manifest().body();
    try {
      ApiResponse answer =
          step.expected()
              .map(uid -> patchExisting(path, body, uid))
              .orElseGet(() -> patchMissing(path, body));
      return answer instanceof Rejected rejected
              && mapper.outcome(rejected) instanceof StepOutcome.Failed(Failure failure)
              && handover(path(owner, step)).isEmpty()
          ? Optional.of(failure)
          : Optional.empty();
    } catch (RuntimeException e) {
      return Optional.empty();
    }
  }

  @Override
  public PodAdmission dryRunPod(ClusterKey cluster, JsonObject pod) {
    ApiPath pods = ApiPath.collection(cluster.namespace(), "v1", "pods").with("dryRun", "All");
    try {
      return switch (api.create(pods, pod)) {
        case Accepted _ -> new PodAdmission.Admitted();
        case Rejected rejected -> PodAdmission.of(rejected.request(), rejected.answer());
        case NoResponse(Throwable cause) ->
            new PodAdmission.Unknown(mapper.failure(cause).message());
      };
    } catch (RuntimeException e) {
      return new PodAdmission.Unknown(mapper.failure(e).message());
    }
  }

  private StepOutcome change(ClusterResource owner, WriteStep step, JsonObject body, Uid expected) {
    ApiPath path = path(owner, step);
    Optional<StepOutcome> migrationError =
        handover(path)
            .map(patch -> mapper.outcome(api.patch(path, ContentType.JSON_PATCH, patch)))
            .filter(outcome -> !(outcome instanceof StepOutcome.Done));
    return migrationError.orElseGet(() -> mapper.outcome(patchExisting(path, body, expected)));
  }

  /**
   * Returns the patch that transfers the Go operator's managed fields to this operator. The result
   * is empty if no transfer is needed or the object cannot be read.
   */
  private Optional<JsonArray> handover(ApiPath path) {
    return api.get(path) instanceof Accepted(JsonObject existing)
        ? new FieldManagerMigration(existing, fieldManager).patch()
        : Optional.empty();
  }

  private ApiResponse patchExisting(ApiPath path, JsonObject body, Uid expected) {
    return api.patch(
        path.with("force", "true"),
        ContentType.APPLY,
        withMetadata(body, "uid", JsonValue.of(expected.text())));
  }

  private ApiResponse patchMissing(ApiPath path, JsonObject body) {
    return api.patch(
        path, ContentType.APPLY, withMetadata(body, "resourceVersion", MUST_NOT_EXIST));
  }

  private StepOutcome create(ClusterResource owner, WriteStep step, JsonObject body) {
    ApiResponse answer = patchMissing(path(owner, step), body);
    return answer instanceof Rejected conflict && conflict.code() == 409
        ? classifyCollision(owner, step, conflict)
        : mapper.outcome(answer);
  }

  /**
   * Handles a create whose name is already taken. If this cluster owns the existing object, the
   * outcome is normally a conflict, which is retried. An earlier object that awaits deletion is a
   * conflict too. Any other object is a failure.
   */
  private StepOutcome classifyCollision(ClusterResource owner, WriteStep step, Rejected conflict) {
    return switch (api.get(ApiPath.of(owner.key(), step.target()))) {
      case Accepted(JsonObject existing)
          when ControllingOwner.uid(existing).equals(Optional.of(owner.uid())) ->
          hasApplicationLabel(existing)
              ? new StepOutcome.Conflict(step.target() + " already exists")
              : restoreLabel(owner, step, existing);
      case Accepted(JsonObject existing) ->
          Leftovers.waitFor(owner, step.target(), existing)
              .<StepOutcome>map(StepOutcome.Conflict::new)
              .orElseGet(
                  () ->
                      KubernetesFailureMapper.conflictingOwner(
                          step.target()
                              + " exists and belongs to "
                              + ControllingOwner.text(existing)));
      case Rejected gone when gone.isNotFound() ->
          new StepOutcome.Conflict(step.target() + " was deleted concurrently");
      case Rejected _, NoResponse _ -> mapper.outcome(conflict);
    };
  }

  /** Returns whether the object has the label that the informers select. */
  private static boolean hasApplicationLabel(JsonObject existing) {
    return existing
        .text("metadata", "labels", ObjectNames.NAME_LABEL)
        .equals(Optional.of(ObjectNames.APPLICATION));
  }

  /**
   * Handles an owned object that is missing from the cache because it has lost the label that the
   * informers select. Restores only that label, so that the next reconcile sees the object.
   */
  private StepOutcome restoreLabel(ClusterResource owner, WriteStep step, JsonObject existing) {
    JsonObject label = JsonObject.ofTexts(Map.of(ObjectNames.NAME_LABEL, ObjectNames.APPLICATION));
    JsonObject metadata = preconditions(WritePrecondition.of(existing)).with("labels", label);
    ApiResponse answer =
        api.patch(path(owner, step), ContentType.MERGE_PATCH, JsonObject.of("metadata", metadata));
    return answer instanceof Accepted
        ? new StepOutcome.Conflict(
            step.target() + " was missing its application label, which is now restored")
        : mapper.outcome(answer);
  }

  private StepOutcome patchMetadata(
      ClusterResource owner, MetadataPatch metadataPatch, WritePrecondition seen) {
    Optional<JsonArray> patch = MetadataJsonPatch.of(owner, metadataPatch, seen);
    if (patch.isEmpty()) {
      return new StepOutcome.Unchanged();
    }
    ApiPath path = ApiPath.of(owner.key()).with("fieldManager", fieldManager);
    ApiResponse answer = api.patch(path, ContentType.JSON_PATCH, patch.get());
    return answer.isNotFound()
        ? new StepOutcome.Conflict(owner.key() + " is gone")
        : mapper.outcome(answer);
  }

  private StepOutcome remove(ApiPath path, WritePrecondition seen, DeleteOptionsBuilder builder) {
    DeleteOptions options = builder.withPropagationPolicy("Background").build();
    return switch (api.delete(path, JsonConverter.fromModel(options))) {
      case Accepted done -> new StepOutcome.Done(done.version().orElse(seen.version()));
      case Rejected gone when gone.isNotFound() -> new StepOutcome.Unchanged();
      case Rejected rejected -> mapper.outcome(rejected);
      case NoResponse unanswered -> mapper.outcome(unanswered);
    };
  }

  private StepOutcome scale(
      ClusterResource owner, WriteStep step, int replicas, WritePrecondition seen) {
    JsonObject spec = JsonObject.of("replicas", JsonValue.of(replicas));
    return merge(owner, step, JsonObject.of("metadata", preconditions(seen)).with("spec", spec));
  }

  private StepOutcome annotate(
      ClusterResource owner,
      WriteStep step,
      Map<String, String> annotations,
      WritePrecondition seen) {
    JsonObject metadata = preconditions(seen).with("annotations", JsonObject.ofTexts(annotations));
    return merge(owner, step, JsonObject.EMPTY.with("metadata", metadata));
  }

  /**
   * Patches the readiness gate condition of a pod, and keeps the kubelet's conditions. The same
   * request sets an annotation, which the status subresource allows.
   */
  private StepOutcome setReadinessGate(ClusterResource owner, WriteStep.SetReadinessGate gate) {
    JsonObject condition =
        JsonObject.build()
            .put("type", ObjectNames.READINESS_GATE)
            .put("status", gate.satisfied() ? "True" : "False")
            .put("reason", gate.reason())
            .put("message", gate.message())
            .put("lastTransitionTime", gate.at().toString())
            .build();
    JsonObject state = JsonObject.of(ObjectNames.READINESS_GATE_STATE, gate.state());
    JsonObject patch =
        JsonObject.of(
                "metadata", JsonObject.of("uid", gate.uid().text()).with("annotations", state))
            .with("status", JsonObject.of("conditions", JsonArray.of(condition)));
    ApiPath path =
        ApiPath.pod(owner.key(), gate.pod()).below("status").with("fieldManager", fieldManager);
    return unlessGone(gate, api.patch(path, ContentType.STRATEGIC_PATCH, patch));
  }

  /** A 404 stays a failure, because an API server before 1.32 lacks the subresource. */
  private StepOutcome resize(ClusterResource owner, WriteStep.ResizePod step) {
    JsonObject patch =
        JsonObject.of("metadata", preconditions(step.precondition())).with("spec", step.spec());
    ApiPath path =
        ApiPath.pod(owner.key(), step.pod()).below("resize").with("fieldManager", fieldManager);
    return mapper.outcome(api.patch(path, ContentType.STRATEGIC_PATCH, patch));
  }

  /** Returns the metadata that makes a merge patch conditional. */
  private static JsonObject preconditions(WritePrecondition seen) {
    return JsonObject.build()
        .put("uid", seen.uid().text())
        .put("resourceVersion", seen.version().text())
        .build();
  }

  private StepOutcome merge(ClusterResource owner, WriteStep step, JsonObject patch) {
    return unlessGone(step, api.patch(path(owner, step), ContentType.MERGE_PATCH, patch));
  }

  private StepOutcome unlessGone(WriteStep step, ApiResponse answer) {
    return answer.isNotFound()
        ? new StepOutcome.Conflict(step.target() + " is gone")
        : mapper.outcome(answer);
  }

  /**
   * Deletes a pod. If the pod is already gone, the outcome is a conflict, because something else
   * deleted it.
   */
  private StepOutcome delete(
      ClusterResource owner, String pod, WritePrecondition seen, DeleteOptionsBuilder options) {
    ApiPath path = ApiPath.pod(owner.key(), pod);
    StepOutcome outcome = remove(path, seen, options);
    return outcome instanceof StepOutcome.Unchanged
        ? new StepOutcome.Conflict("pod " + pod + " is gone")
        : outcome;
  }

  private StepOutcome evict(ClusterResource owner, String pod, WritePrecondition seen) {
    ApiPath path = ApiPath.pod(owner.key(), pod);
    Eviction eviction =
        new EvictionBuilder()
            .withNewMetadata()
            .withName(pod)
            .withNamespace(owner.key().namespace())
            .endMetadata()
            .withDeleteOptions(deleteOptions(seen).build())
            .build();
    return switch (api.create(path.below("eviction"), JsonConverter.fromModel(eviction))) {
      case Accepted _ -> new StepOutcome.Done(versionAfter(path, seen));
      case Rejected gone when gone.isNotFound() ->
          new StepOutcome.Conflict("pod " + pod + " is gone");
      case Rejected rejected -> mapper.outcome(rejected);
      case NoResponse unanswered -> mapper.outcome(unanswered);
    };
  }

  /**
   * Reads the resource version of a pod after its eviction. The check for a stale cache needs this
   * version, and the eviction response does not contain it.
   */
  private ResourceVersion versionAfter(ApiPath pod, WritePrecondition seen) {
    return api.get(pod) instanceof Accepted now
        ? now.version().orElse(seen.version())
        : seen.version();
  }

  private ApiPath path(ClusterResource owner, WriteStep step) {
    return ApiPath.of(owner.key(), step.target()).with("fieldManager", fieldManager);
  }

  private static JsonObject inVersion(JsonObject body, Optional<ResourceVersion> version) {
    return version
        .map(seen -> withMetadata(body, "resourceVersion", JsonValue.of(seen.text())))
        .orElse(body);
  }

  private static JsonObject withMetadata(JsonObject body, String field, JsonValue value) {
    return body.with("metadata", body.map("metadata").with(field, value));
  }

  private static DeleteOptionsBuilder deleteOptions(WritePrecondition seen) {
    return new DeleteOptionsBuilder()
        .withPreconditions(new Preconditions(seen.version().text(), seen.uid().text()));
  }
}
