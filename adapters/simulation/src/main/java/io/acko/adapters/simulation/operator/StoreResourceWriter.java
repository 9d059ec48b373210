package io.acko.adapters.simulation.operator;

import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi.Verb;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.PodState;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.application.port.kubernetes.ResourceWriter;
import io.acko.domain.failure.ApiRequest;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonBoolean;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonNumber;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.Leftovers;
import io.acko.domain.observation.PodAdmission;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** Runs the operator's steps against the store. */
final class StoreResourceWriter implements ResourceWriter {
  private final FaultInjectingApi api;

  StoreResourceWriter(FaultInjectingApi api) {
    this.api = api;
  }

  @Override
  public StepOutcome write(ClusterResource owner, WriteStep.ApiWrite step) {
    ObjectKey key = ObjectKey.of(owner.key().namespace(), step.target());
    return switch (step) {
      case WriteStep.Apply(var manifest, var uid, var version) ->
          checkOwner(
              owner, manifest, apply(key, manifest.body(), new WriteCondition(uid, version)));
      case WriteStep.PatchMetadata(var _, MetadataPatch patch, WritePrecondition precondition) ->
          conflictIfUnchanged(
              patch,
              ifNotFound(
                  WriteResponseMapper.of(
                      ApiRequest.Verb.WRITE, key, amend(key, patch, precondition)),
                  superseded(key)));
      case WriteStep.Delete(var _, WritePrecondition precondition, var _) ->
          ifNotFound(
              WriteResponseMapper.of(ApiRequest.Verb.DELETE, key, delete(key, precondition)),
              new StepOutcome.Unchanged());
      case WriteStep.Scale(var _, var _, int replicas, WritePrecondition precondition, var _) ->
          ifNotFound(
              WriteResponseMapper.of(
                  ApiRequest.Verb.WRITE, key, rescale(key, replicas, precondition)),
              superseded(key));
      case WriteStep.RecordSettings mark ->
          ifNotFound(
              WriteResponseMapper.of(ApiRequest.Verb.WRITE, key, mark(key, mark)), superseded(key));
      case WriteStep.Annotate annotate ->
          ifNotFound(
              WriteResponseMapper.of(ApiRequest.Verb.WRITE, key, annotate(key, annotate)),
              superseded(key));
      case WriteStep.MergeMetadata(var _, var metadata, var seen) ->
          ifNotFound(
              WriteResponseMapper.of(
                  key,
                  JsonObject.of("metadata", metadata),
                  edit(key, seen, pod -> merged(pod, JsonObject.of("metadata", metadata)))),
              superseded(key));
      case WriteStep.ResizePod resize ->
          WriteResponseMapper.of(ApiRequest.Verb.WRITE, key, resize(key, resize));
      case WriteStep.SetReadinessGate setGate ->
          ifNotFound(
              WriteResponseMapper.of(ApiRequest.Verb.WRITE_STATUS, key, setGate(key, setGate)),
              superseded(key));
      case WriteStep.RestartPod(
              var _,
              WritePrecondition precondition,
              var _,
              WriteStep.RemovalMethod method) ->
          ifNotFound(disrupt(key, precondition, method), superseded(key));
    };
  }

  @Override
  public Optional<Failure> dryRun(ClusterResource owner, WriteStep.Apply step) {
    ObjectKey key = ObjectKey.of(owner.key().namespace(), step.target());
    boolean isCreate = step.expected().isEmpty();
    if (!isCreate && !api.store().get(key).map(StoredObject::uid).equals(step.expected())) {
      return Optional.empty(); // The API server reports a conflict before it validates an update.
    }
    Optional<WriteResponse.Rejected> rejection =
        isCreate
            ? api.store().reviewCreate(StoreWriter.OPERATOR, key, step.manifest().body())
            : api.store().review(StoreWriter.OPERATOR, key, step.manifest().body());
    return rejection
        .map(rejected -> WriteResponseMapper.of(key, step.manifest().body(), rejected))
        .filter(StepOutcome.Failed.class::isInstance)
        .map(failed -> ((StepOutcome.Failed) failed).failure());
  }

  @Override
  public PodAdmission dryRunPod(ClusterKey cluster, JsonObject pod) {
    ObjectRef ref = new ObjectRef(ObjectKind.POD, pod.text("metadata", "name").orElseThrow());
    ApiRequest request = new ApiRequest(ApiRequest.Verb.WRITE, ref.kind().kind(), pod);
    return api.store()
        .reviewCreate(StoreWriter.OPERATOR, ObjectKey.of(cluster.namespace(), ref), pod)
        .map(rejected -> PodAdmission.of(request, rejected.answer()))
        .orElseGet(PodAdmission.Admitted::new);
  }

  private WriteResponse apply(ObjectKey key, JsonObject body, WriteCondition expected) {
    return api.write(
        expected.uid().isPresent() ? Verb.APPLY : Verb.CREATE,
        key,
        expected,
        () -> api.store().apply(StoreWriter.OPERATOR, key, body, expected));
  }

  /**
   * Converts the response to an apply. AlreadyExists is a retryable conflict if the existing object
   * belongs to this cluster, is terminating, or belongs to a deleted cluster of the same name. For
   * any other existing object, it is a failure.
   */
  private StepOutcome checkOwner(ClusterResource owner, Manifest manifest, WriteResponse response) {
    ObjectRef ref = manifest.ref();
    ObjectKey key = ObjectKey.of(owner.key().namespace(), ref);
    boolean disrupt =
        response instanceof WriteResponse.Rejected rejected
            && rejected.reason().equals("AlreadyExists");
    Optional<String> leftover =
        api.store()
            .get(key)
            .filter(there -> disrupt && !there.owner().equals(Optional.of(owner.uid())))
            .flatMap(there -> Leftovers.waitFor(owner, ref, there.body()));
    if (leftover.isPresent()) {
      return new StepOutcome.Conflict(leftover.get());
    }
    boolean foreign =
        disrupt
            && api.store()
                .get(key)
                .filter(there -> !there.owner().equals(Optional.of(owner.uid())))
                .isPresent();
    return foreign
        ? new StepOutcome.Failed(
            new Failure.Rejected(
                FailureReason.CONFLICTING_OWNER, key + " exists and has a different owner"))
        : WriteResponseMapper.of(key, manifest.body(), response);
  }

  private WriteResponse delete(ObjectKey key, WritePrecondition precondition) {
    WriteCondition expected = WriteCondition.of(precondition);
    return api.write(
        Verb.DELETE, key, expected, () -> api.store().delete(StoreWriter.OPERATOR, key, expected));
  }

  private WriteResponse rescale(ObjectKey key, int replicas, WritePrecondition precondition) {
    return edit(
        key,
        precondition,
        written ->
            written.with("spec", written.map("spec").with("replicas", JsonValue.of(replicas))));
  }

  private WriteResponse mark(ObjectKey key, WriteStep.RecordSettings mark) {
    return edit(key, mark.precondition(), written -> marked(written, mark));
  }

  private WriteResponse edit(
      ObjectKey key, WritePrecondition seen, UnaryOperator<JsonObject> change) {
    WriteCondition expected = WriteCondition.of(seen);
    return api.write(
        Verb.PATCH,
        key,
        expected,
        () -> api.store().edit(StoreWriter.OPERATOR, key, expected, change));
  }

  private WriteResponse resize(ObjectKey key, WriteStep.ResizePod step) {
    WriteCondition expected = WriteCondition.of(step.precondition());
    return api.write(
        Verb.PATCH,
        key,
        expected,
        () -> api.store().resize(StoreWriter.OPERATOR, key, expected, step.spec()));
  }

  private WriteResponse annotate(ObjectKey key, WriteStep.Annotate step) {
    return edit(
        key, step.precondition(), written -> annotated(written, step.annotation(), step.value()));
  }

  private WriteResponse setGate(ObjectKey key, WriteStep.SetReadinessGate setGate) {
    WriteCondition same = new WriteCondition(Optional.of(setGate.uid()), Optional.empty());
    return api.write(
        Verb.STATUS,
        key,
        same,
        () -> {
          api.store()
              .edit(
                  StoreWriter.OPERATOR,
                  key,
                  same,
                  pod -> annotated(pod, ObjectNames.READINESS_GATE_STATE, setGate.state()));
          PodState state = api.store().get(key).map(StoredObject::pod).orElse(PodState.PENDING);
          return api.store()
              .updateStatus(StoreWriter.OPERATOR, key, same, state.gated(setGate.satisfied()));
        });
  }

  private static JsonObject merged(JsonObject target, JsonObject patch) {
    JsonObject result = target;
    for (var entry : patch.entries().entrySet()) {
      String name = entry.getKey();
      result =
          switch (entry.getValue()) {
            case JsonNull _ -> result.without(name);
            case JsonObject nested -> result.with(name, merged(target.map(name), nested));
            case JsonString _, JsonNumber _, JsonBoolean _, JsonArray _ ->
                result.with(name, entry.getValue());
          };
    }
    return result;
  }

  private static JsonObject marked(JsonObject pod, WriteStep.RecordSettings mark) {
    JsonObject marked = pod;
    for (Map.Entry<String, String> annotation : mark.annotations().entrySet()) {
      marked = annotated(marked, annotation.getKey(), annotation.getValue());
    }
    return marked;
  }

  private static JsonObject annotated(JsonObject object, String name, String value) {
    JsonObject metadata = object.map("metadata");
    return object.with(
        "metadata",
        metadata.with("annotations", metadata.map("annotations").with(name, JsonValue.of(value))));
  }

  private StepOutcome disrupt(
      ObjectKey key, WritePrecondition precondition, WriteStep.RemovalMethod method) {
    return switch (method) {
      case EVICT -> WriteResponseMapper.of(ApiRequest.Verb.DELETE, key, evict(key, precondition));
      case DELETE -> WriteResponseMapper.of(ApiRequest.Verb.DELETE, key, delete(key, precondition));
      case FORCE ->
          WriteResponseMapper.of(ApiRequest.Verb.DELETE, key, deleteByForce(key, precondition));
    };
  }

  private WriteResponse deleteByForce(ObjectKey key, WritePrecondition precondition) {
    WriteCondition expected = WriteCondition.of(precondition);
    return api.write(
        Verb.DELETE,
        key,
        expected,
        () -> api.store().deleteByForce(StoreWriter.OPERATOR, key, expected));
  }

  private WriteResponse evict(ObjectKey key, WritePrecondition precondition) {
    WriteCondition expected = WriteCondition.of(precondition);
    return api.write(
        Verb.DELETE,
        key,
        expected,
        () -> new EvictionApi(api.store()).evict(StoreWriter.OPERATOR, key, expected));
  }

  /**
   * Patches the metadata. The removal of an annotation checks the annotation's value instead of the
   * resourceVersion, because the preceding status write has changed the resourceVersion.
   */
  private WriteResponse amend(ObjectKey key, MetadataPatch patch, WritePrecondition precondition) {
    WriteCondition expected =
        patch instanceof MetadataPatch.RemoveAnnotation
            ? new WriteCondition(Optional.of(precondition.uid()), Optional.empty())
            : WriteCondition.of(precondition);
    return api.write(
        Verb.PATCH,
        key,
        expected,
        () ->
            api.store()
                .edit(StoreWriter.OPERATOR, key, expected, written -> amended(written, patch)));
  }

  private static JsonObject amended(JsonObject written, MetadataPatch patch) {
    JsonObject metadata = written.map("metadata");
    TreeSet<String> finalizers = new TreeSet<>(metadata.list("finalizers").texts());
    JsonObject changed =
        switch (patch) {
          case MetadataPatch.AddFinalizer(String finalizer) -> {
            finalizers.add(finalizer);
            yield metadata.with("finalizers", JsonArray.ofTexts(List.copyOf(finalizers)));
          }
          case MetadataPatch.RemoveFinalizer(String finalizer) -> {
            finalizers.remove(finalizer);
            yield metadata.with("finalizers", JsonArray.ofTexts(List.copyOf(finalizers)));
          }
          case MetadataPatch.RemoveAnnotation(String name, String value) -> {
            JsonObject annotations = metadata.map("annotations");
            yield annotations.text(name).equals(Optional.of(value))
                ? metadata.with("annotations", annotations.without(name))
                : metadata;
          }
        };
    return written.with("metadata", changed);
  }

  /** Replaces a NotFound failure with the given outcome. */
  private static StepOutcome ifNotFound(StepOutcome outcome, StepOutcome instead) {
    return outcome instanceof StepOutcome.Failed(Failure failure)
            && failure.reason() == FailureReason.NOT_FOUND
        ? instead
        : outcome;
  }

  /**
   * Reports a conflict if an annotation was not removed because its value has changed. The new
   * value is a new request.
   */
  private static StepOutcome conflictIfUnchanged(MetadataPatch patch, StepOutcome outcome) {
    return patch instanceof MetadataPatch.RemoveAnnotation
            && outcome instanceof StepOutcome.Unchanged
        ? new StepOutcome.Conflict("the annotation has a different value")
        : outcome;
  }

  private static StepOutcome superseded(ObjectKey key) {
    return new StepOutcome.Conflict(key + " no longer exists");
  }
}
