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
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.spec.ObjectNames;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** Runs the operator's steps against the store. */
final class StoreResourceWriter implements ResourceWriter {
  /** How soon a budget that allows no eviction is asked again. */
  private static final Duration BUDGET_PAUSE = Duration.ofSeconds(30);

  private final FaultInjectingApi front;

  StoreResourceWriter(FaultInjectingApi front) {
    this.front = front;
  }

  @Override
  public StepOutcome write(ClusterResource owner, Step.OnObject step) {
    ObjectKey key = ObjectKey.of(owner.key().namespace(), step.target());
    return switch (step) {
      case Step.Apply(var manifest, var uid, var version) ->
          strangerApart(owner, key, apply(key, manifest.body(), new WriteCondition(uid, version)));
      case Step.PatchMetadata(var _, MetadataPatch amendment, WritePrecondition precondition) ->
          lost(
              amendment,
              gone(WriteResponseMapper.of(amend(key, amendment, precondition)), superseded(key)));
      case Step.Delete(var _, WritePrecondition precondition, var _) ->
          gone(WriteResponseMapper.of(delete(key, precondition)), new StepOutcome.Unchanged());
      case Step.Scale(var _, var _, int replicas, WritePrecondition precondition, var _) ->
          gone(WriteResponseMapper.of(rescale(key, replicas, precondition)), superseded(key));
      case Step.RecordConfigHash mark ->
          gone(WriteResponseMapper.of(mark(key, mark)), superseded(key));
      case Step.Annotate annotate ->
          gone(WriteResponseMapper.of(annotate(key, annotate)), superseded(key));
      case Step.SetReadinessGate vouch ->
          gone(WriteResponseMapper.of(vouch(key, vouch)), superseded(key));
      case Step.RestartPod(var _, WritePrecondition precondition, var _, Step.Method manner) ->
          gone(taken(key, precondition, manner), superseded(key));
    };
  }

  @Override
  public Optional<Failure> rehearse(ClusterResource owner, Step.Apply step) {
    ObjectKey key = ObjectKey.of(owner.key().namespace(), step.target());
    if (!front.store().get(key).map(StoredObject::uid).equals(step.expected())) {
      return Optional.empty(); // An API server tells a conflict before it looks at the content.
    }
    return front
        .store()
        .review(StoreWriter.OPERATOR, key, step.manifest().body())
        .map(WriteResponseMapper::of)
        .filter(StepOutcome.Failed.class::isInstance)
        .map(failed -> ((StepOutcome.Failed) failed).failure());
  }

  private WriteResponse apply(ObjectKey key, JsonObject body, WriteCondition expected) {
    return front.write(
        expected.uid().isPresent() ? Verb.APPLY : Verb.CREATE,
        key,
        expected,
        () -> front.store().apply(StoreWriter.OPERATOR, key, body, expected));
  }

  /**
   * A name that our own earlier write took is a lost race; one that a stranger has is in the way.
   */
  private StepOutcome strangerApart(ClusterResource owner, ObjectKey key, WriteResponse answer) {
    boolean taken =
        answer instanceof WriteResponse.Rejected refused
            && refused.reason().equals("AlreadyExists");
    boolean strange =
        taken
            && front
                .store()
                .get(key)
                .filter(there -> !there.owner().equals(Optional.of(owner.uid())))
                .isPresent();
    return strange
        ? new StepOutcome.Failed(
            new Failure.Rejected(
                FailureReason.CONFLICTING_OWNER, key + " exists and belongs to somebody else"))
        : WriteResponseMapper.of(answer);
  }

  private WriteResponse delete(ObjectKey key, WritePrecondition precondition) {
    WriteCondition expected = WriteCondition.of(precondition);
    return front.write(
        Verb.DELETE,
        key,
        expected,
        () -> front.store().delete(StoreWriter.OPERATOR, key, expected));
  }

  private WriteResponse rescale(ObjectKey key, int replicas, WritePrecondition precondition) {
    return edit(
        key,
        precondition,
        written ->
            written.with("spec", written.map("spec").with("replicas", JsonValue.of(replicas))));
  }

  private WriteResponse mark(ObjectKey key, Step.RecordConfigHash mark) {
    return edit(key, mark.precondition(), written -> marked(written, mark));
  }

  private WriteResponse edit(
      ObjectKey key, WritePrecondition seen, UnaryOperator<JsonObject> change) {
    WriteCondition expected = WriteCondition.of(seen);
    return front.write(
        Verb.PATCH,
        key,
        expected,
        () -> front.store().edit(StoreWriter.OPERATOR, key, expected, change));
  }

  private WriteResponse annotate(ObjectKey key, Step.Annotate step) {
    return edit(
        key, step.precondition(), written -> annotated(written, step.annotation(), step.value()));
  }

  private WriteResponse vouch(ObjectKey key, Step.SetReadinessGate vouch) {
    WriteCondition same = new WriteCondition(Optional.of(vouch.uid()), Optional.empty());
    return front.write(
        Verb.STATUS,
        key,
        same,
        () ->
            front
                .store()
                .updateStatus(
                    StoreWriter.OPERATOR,
                    key,
                    same,
                    front
                        .store()
                        .get(key)
                        .map(StoredObject::pod)
                        .orElse(PodState.PENDING)
                        .gated(vouch.holds())));
  }

  private static JsonObject marked(JsonObject pod, Step.RecordConfigHash mark) {
    JsonObject hashed = annotated(pod, ObjectNames.CONFIG_HASH, mark.configHash());
    return annotated(hashed, ObjectNames.CHANGED_IN, mark.process());
  }

  private static JsonObject annotated(JsonObject object, String name, String value) {
    JsonObject metadata = object.map("metadata");
    return object.with(
        "metadata",
        metadata.with("annotations", metadata.map("annotations").with(name, JsonValue.of(value))));
  }

  private StepOutcome taken(ObjectKey key, WritePrecondition precondition, Step.Method manner) {
    return switch (manner) {
      case EVICTED -> kept(evict(key, precondition));
      case DELETED -> WriteResponseMapper.of(delete(key, precondition));
    };
  }

  private WriteResponse evict(ObjectKey key, WritePrecondition precondition) {
    WriteCondition expected = WriteCondition.of(precondition);
    return front.write(
        Verb.DELETE,
        key,
        expected,
        () -> new EvictionApi(front.store()).evict(StoreWriter.OPERATOR, key, expected));
  }

  /** A pod that a budget protects is for somebody else to let go. */
  private static StepOutcome kept(WriteResponse answer) {
    return answer instanceof WriteResponse.Rejected refused
            && refused.reason().equals(EvictionApi.PROTECTED)
        ? new StepOutcome.Deferred(refused.message(), BUDGET_PAUSE)
        : WriteResponseMapper.of(answer);
  }

  /**
   * Taking an annotation away is tested by its value; the status write before it moved the version.
   * Putting one there rests on nothing else of the resource.
   */
  private WriteResponse amend(
      ObjectKey key, MetadataPatch amendment, WritePrecondition precondition) {
    WriteCondition expected =
        amendment instanceof MetadataPatch.RemoveAnnotation
            ? new WriteCondition(Optional.of(precondition.uid()), Optional.empty())
            : WriteCondition.of(precondition);
    return front.write(
        Verb.PATCH,
        key,
        expected,
        () ->
            front
                .store()
                .edit(StoreWriter.OPERATOR, key, expected, written -> amended(written, amendment)));
  }

  private static JsonObject amended(JsonObject written, MetadataPatch amendment) {
    JsonObject metadata = written.map("metadata");
    TreeSet<String> finalizers = new TreeSet<>(metadata.list("finalizers").texts());
    JsonObject changed =
        switch (amendment) {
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

  /** An object that is not there is gone; an answer of any other kind says nothing of that. */
  private static StepOutcome gone(StepOutcome outcome, StepOutcome instead) {
    return outcome instanceof StepOutcome.Failed(Failure failure)
            && failure.reason() == FailureReason.NOT_FOUND
        ? instead
        : outcome;
  }

  /** An annotation that does not have the handled value any more is a new wish. */
  private static StepOutcome lost(MetadataPatch amendment, StepOutcome outcome) {
    return amendment instanceof MetadataPatch.RemoveAnnotation
            && outcome instanceof StepOutcome.Unchanged
        ? new StepOutcome.Conflict("the annotation has another value")
        : outcome;
  }

  private static StepOutcome superseded(ObjectKey key) {
    return new StepOutcome.Conflict(key + " is gone");
  }
}
