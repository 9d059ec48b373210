package io.acko.adapters.kubernetes.write;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Accepted;
import io.acko.adapters.kubernetes.client.ApiResponse.Rejected;
import io.acko.adapters.kubernetes.client.ApiResponse.Unanswered;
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
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.PreconditionsBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.Eviction;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import java.util.Map;
import java.util.Optional;

/**
 * Runs one step as one write, with the precondition inside it, so that a stale view changes
 * nothing.
 */
public final class KubernetesResourceWriter implements ResourceWriter {
  /**
   * No object ever has this version, since the store counts from it. An apply that carries it
   * creates what is missing and conflicts with what is there: without it an apply would adopt
   * whatever bears the name.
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
  public StepOutcome write(ClusterResource owner, Step.OnObject step) {
    try {
      return switch (step) {
        case Step.Apply(var manifest, var expected, var version) ->
            expected.isPresent()
                ? change(owner, step, inVersion(manifest.body(), version), expected.get())
                : create(owner, step, manifest.body());
        case Step.PatchMetadata(_, var amendment, var seen) -> amend(owner, amendment, seen);
        case Step.Delete(var target, var seen, _) -> remove(ApiPath.of(owner.key(), target), seen);
        case Step.Scale(_, _, int replicas, var seen, _) -> rescale(owner, step, replicas, seen);
        case Step.RecordConfigHash mark -> mark(owner, mark);
        case Step.Annotate(_, var annotation, var value, var seen) ->
            annotate(owner, step, Map.of(annotation, value), seen);
        case Step.SetReadinessGate vouch -> vouch(owner, vouch);
        case Step.RestartPod(var pod, var seen, _, Step.Method manner) ->
            switch (manner) {
              case EVICTED -> evict(owner, pod, seen);
              case DELETED -> delete(owner, pod, seen);
            };
      };
    } catch (RuntimeException mistake) {
      return mapper.outcome(new Unanswered(mistake));
    }
  }

  /**
   * A webhook that knows no dry runs makes the API server answer with a 400 that is no body's
   * fault; that, a lost race, and what the peer's fields still stand against, is for the write
   * itself to find out.
   */
  @Override
  public Optional<Failure> rehearse(ClusterResource owner, Step.Apply step) {
    ApiPath path = path(owner, step).with("dryRun", "All");
    JsonObject body = step.manifest().body();
    try {
      ApiResponse answer =
          step.expected()
              .map(uid -> patchExisting(path, body, uid))
              .orElseGet(() -> patchMissing(path, body));
      return answer instanceof Rejected no
              && mapper.outcome(no) instanceof StepOutcome.Failed(Failure failure)
              && handover(path(owner, step)).isEmpty()
          ? Optional.of(failure)
          : Optional.empty();
    } catch (RuntimeException mistake) {
      return Optional.empty();
    }
  }

  private StepOutcome change(ClusterResource owner, Step step, JsonObject body, Uid expected) {
    ApiPath path = path(owner, step);
    Optional<StepOutcome> hindered =
        handover(path)
            .map(patch -> written(api.patch(path, ContentType.JSON_PATCH, patch)))
            .filter(outcome -> !(outcome instanceof StepOutcome.Done));
    return hindered.orElseGet(() -> written(patchExisting(path, body, expected)));
  }

  /** What is to be done before the first apply to an object that the peer made. */
  private Optional<JsonArray> handover(ApiPath path) {
    return api.get(path) instanceof Accepted(JsonObject there)
        ? new FieldManagerMigration(there, fieldManager).handover()
        : Optional.empty();
  }

  private ApiResponse patchExisting(ApiPath path, JsonObject body, Uid expected) {
    return api.patch(
        path.with("force", "true"),
        ContentType.APPLY,
        marked(body, "uid", JsonValue.of(expected.text())));
  }

  private ApiResponse patchMissing(ApiPath path, JsonObject body) {
    return api.patch(path, ContentType.APPLY, marked(body, "resourceVersion", MUST_NOT_EXIST));
  }

  private StepOutcome create(ClusterResource owner, Step step, JsonObject body) {
    ApiResponse answer = patchMissing(path(owner, step), body);
    return answer instanceof Rejected conflict && conflict.code() == 409
        ? explain(owner, step, conflict)
        : written(answer);
  }

  /** Something of that name is there: ours and not seen yet is a lost race, all else a failure. */
  private StepOutcome explain(ClusterResource owner, Step step, Rejected conflict) {
    return switch (api.get(ApiPath.of(owner.key(), step.target()))) {
      case Accepted(JsonObject there)
          when ControllingOwner.uid(there).equals(Optional.of(owner.uid())) ->
          isInSight(there)
              ? new StepOutcome.Conflict(step.target() + " exists already")
              : bringIntoSight(owner, step, there);
      case Accepted(JsonObject there) when there.at("metadata", "deletionTimestamp").isPresent() ->
          new StepOutcome.Conflict("an earlier " + step.target() + " is still being deleted");
      case Accepted(JsonObject there) ->
          KubernetesFailureMapper.conflictingOwner(
              step.target() + " exists and belongs to " + ControllingOwner.text(there));
      case Rejected gone when gone.code() == 404 ->
          new StepOutcome.Conflict(step.target() + " was there and is gone");
      case Rejected _, Unanswered _ -> mapper.outcome(conflict);
    };
  }

  /** Whether the caches hold it: they select by this label. */
  private static boolean isInSight(JsonObject there) {
    return there
        .text("metadata", "labels", ObjectNames.NAME_LABEL)
        .equals(Optional.of(ObjectNames.APPLICATION));
  }

  /**
   * Somebody took the label away by which the caches select: nothing but the label is given back,
   * and the next pass, which sees the object, judges the rest.
   */
  private StepOutcome bringIntoSight(ClusterResource owner, Step step, JsonObject there) {
    JsonObject label = JsonObject.ofTexts(Map.of(ObjectNames.NAME_LABEL, ObjectNames.APPLICATION));
    JsonObject metadata =
        JsonObject.build()
            .put("uid", there.at("metadata", "uid"))
            .put("resourceVersion", there.at("metadata", "resourceVersion"))
            .put("labels", label)
            .build();
    ApiResponse answer =
        api.patch(
            path(owner, step),
            ContentType.MERGE_PATCH,
            JsonObject.build().put("metadata", metadata).build());
    return answer instanceof Accepted
        ? new StepOutcome.Conflict(step.target() + " had lost its label and bears it again")
        : written(answer);
  }

  private StepOutcome amend(
      ClusterResource owner, MetadataPatch amendment, WritePrecondition seen) {
    Optional<JsonArray> patch = MetadataJsonPatch.of(owner, amendment, seen);
    if (patch.isEmpty()) {
      return new StepOutcome.Unchanged();
    }
    ApiPath path = ApiPath.of(owner.key()).with("fieldManager", fieldManager);
    ApiResponse answer = api.patch(path, ContentType.JSON_PATCH, patch.get());
    return answer instanceof Rejected gone && gone.code() == 404
        ? new StepOutcome.Conflict(owner.key() + " is gone")
        : written(answer);
  }

  private StepOutcome remove(ApiPath path, WritePrecondition seen) {
    DeleteOptions options = deleteOptions(seen).withPropagationPolicy("Background").build();
    return switch (api.delete(path, JsonConverter.fromModel(options))) {
      case Accepted done -> new StepOutcome.Done(done.version().orElse(seen.version()));
      case Rejected gone when gone.code() == 404 -> new StepOutcome.Unchanged();
      case Rejected no -> mapper.outcome(no);
      case Unanswered none -> mapper.outcome(none);
    };
  }

  private StepOutcome rescale(
      ClusterResource owner, Step step, int replicas, WritePrecondition seen) {
    return merge(
        owner,
        step,
        JsonObject.build()
            .put("metadata", same(seen))
            .put("spec", JsonObject.build().put("replicas", replicas).build())
            .build());
  }

  private StepOutcome mark(ClusterResource owner, Step.RecordConfigHash mark) {
    return annotate(
        owner,
        mark,
        Map.of(ObjectNames.CONFIG_HASH, mark.configHash(), ObjectNames.CHANGED_IN, mark.process()),
        mark.precondition());
  }

  private StepOutcome annotate(
      ClusterResource owner, Step step, Map<String, String> annotations, WritePrecondition seen) {
    JsonObject metadata = same(seen).with("annotations", JsonObject.ofTexts(annotations));
    return merge(owner, step, JsonObject.EMPTY.with("metadata", metadata));
  }

  /** One condition of the pod; what its kubelet says beside it stays. */
  private StepOutcome vouch(ClusterResource owner, Step.SetReadinessGate vouch) {
    JsonObject condition =
        JsonObject.build()
            .put("type", ObjectNames.READINESS_GATE)
            .put("status", vouch.holds() ? "True" : "False")
            .put("reason", vouch.why())
            .put("message", vouch.message())
            .put("lastTransitionTime", vouch.at().toString())
            .build();
    JsonObject patch =
        JsonObject.build()
            .put("metadata", JsonObject.build().put("uid", vouch.uid().text()).build())
            .put("status", JsonObject.build().put("conditions", JsonArray.of(condition)).build())
            .build();
    ApiPath path =
        ApiPath.pod(owner.key(), vouch.pod()).below("status").with("fieldManager", fieldManager);
    return unlessGone(vouch, api.patch(path, ContentType.STRATEGIC_PATCH, patch));
  }

  /** What must not have changed; the API server refuses the patch otherwise. */
  private static JsonObject same(WritePrecondition seen) {
    return JsonObject.build()
        .put("uid", seen.uid().text())
        .put("resourceVersion", seen.version().text())
        .build();
  }

  private StepOutcome merge(ClusterResource owner, Step step, JsonObject patch) {
    return unlessGone(step, api.patch(path(owner, step), ContentType.MERGE_PATCH, patch));
  }

  private StepOutcome unlessGone(Step step, ApiResponse answer) {
    return answer instanceof Rejected gone && gone.code() == 404
        ? new StepOutcome.Conflict(step.target() + " is gone")
        : written(answer);
  }

  /** Whoever was to go and is gone already was taken by somebody else. */
  private StepOutcome delete(ClusterResource owner, String pod, WritePrecondition seen) {
    ApiPath path = ApiPath.pod(owner.key(), pod);
    StepOutcome outcome = remove(path, seen);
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
      case Rejected gone when gone.code() == 404 ->
          new StepOutcome.Conflict("pod " + pod + " is gone");
      case Rejected no -> mapper.outcome(no);
      case Unanswered none -> mapper.outcome(none);
    };
  }

  /**
   * An eviction does not say which version it made, and the next pass must not decide on a view
   * from before it.
   */
  private ResourceVersion versionAfter(ApiPath pod, WritePrecondition seen) {
    return api.get(pod) instanceof Accepted now
        ? now.version().orElse(seen.version())
        : seen.version();
  }

  private StepOutcome written(ApiResponse answer) {
    return switch (answer) {
      case Accepted done -> new StepOutcome.Done(done.version().orElse(ResourceVersion.ZERO));
      case Rejected no -> mapper.outcome(no);
      case Unanswered none -> mapper.outcome(none);
    };
  }

  private ApiPath path(ClusterResource owner, Step step) {
    return ApiPath.of(owner.key(), step.target()).with("fieldManager", fieldManager);
  }

  private static JsonObject inVersion(JsonObject body, Optional<ResourceVersion> version) {
    return version
        .map(seen -> marked(body, "resourceVersion", JsonValue.of(seen.text())))
        .orElse(body);
  }

  private static JsonObject marked(JsonObject body, String field, JsonValue value) {
    return body.with("metadata", body.map("metadata").with(field, value));
  }

  private static DeleteOptionsBuilder deleteOptions(WritePrecondition seen) {
    return new DeleteOptionsBuilder()
        .withPreconditions(
            new PreconditionsBuilder()
                .withUid(seen.uid().text())
                .withResourceVersion(seen.version().text())
                .build());
  }
}
