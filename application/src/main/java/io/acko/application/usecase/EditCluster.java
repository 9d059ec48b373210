package io.acko.application.usecase;

import io.acko.application.port.kubernetes.ClusterEditor;
import io.acko.application.port.kubernetes.ClusterReader;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.util.Optional;

/**
 * The use case: puts a wish into a cluster's resource.
 *
 * <p>A resource that changed between the look and the write is looked at again, since the operator
 * writes its status often and a wish may come to something else on what is there now.
 */
public final class EditCluster {
  private static final int TRIES = 5;

  private final ClusterReader records;
  private final ClusterEditor editor;

  public EditCluster(ClusterReader records, ClusterEditor editor) {
    this.records = records;
    this.editor = editor;
  }

  /** What came of it; whatever was refused changed nothing. */
  public EditResult ask(ClusterKey key, SpecEdit wish) {
    for (int i = 0; i < TRIES; i++) {
      Optional<EditResult> now = attempt(key, wish);
      if (now.isPresent()) {
        return now.get();
      }
    }
    return new EditResult.Refused("keeps changing", "try again in a moment");
  }

  /** Nothing if somebody else was first. */
  private Optional<EditResult> attempt(ClusterKey key, SpecEdit wish) {
    return switch (records.stored(key)) {
      case ReadResult.Unknown<JsonObject>(String why) ->
          Optional.of(new EditResult.Refused("cannot be read: " + why, "nothing was changed"));
      case ReadResult.NotFound<JsonObject> _ ->
          Optional.of(
              new EditResult.Refused(
                  "does not exist", "look for it with: kubectl get asc --all-namespaces"));
      case ReadResult.Found(JsonObject stored) -> pursue(key, stored, wish.on(stored));
    };
  }

  private Optional<EditResult> pursue(ClusterKey key, JsonObject stored, SpecEdit.Intent intent) {
    return switch (intent) {
      case SpecEdit.Keep(String why) -> Optional.of(new EditResult.Already(why));
      case SpecEdit.Refuse(String why, String fix) -> Optional.of(new EditResult.Refused(why, fix));
      case SpecEdit.Change(JsonObject spec, String told) -> write(key, stored, spec, told);
    };
  }

  private Optional<EditResult> write(
      ClusterKey key, JsonObject stored, JsonObject spec, String told) {
    WritePrecondition seen =
        new WritePrecondition(
            new Uid(stored.text("metadata", "uid").orElse("")),
            new ResourceVersion(stored.text("metadata", "resourceVersion").orElse("")));

    return switch (editor.edit(key, seen, spec)) {
      case StepOutcome.Done _, StepOutcome.Unchanged _ -> Optional.of(new EditResult.Done(told));
      case StepOutcome.Conflict _, StepOutcome.Deferred _ -> Optional.empty();
      case StepOutcome.Failed(Failure failure) ->
          Optional.of(new EditResult.Refused(failure.message(), fix(failure)));
    };
  }

  private static String fix(Failure failure) {
    return failure.kind() == FailureKind.PERMANENT
        ? "correct what is refused"
        : "nothing is known to be changed; look at the resource before trying again";
  }
}
