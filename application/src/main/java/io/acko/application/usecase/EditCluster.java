package io.acko.application.usecase;

import io.acko.application.port.kubernetes.ClusterEditor;
import io.acko.application.port.kubernetes.ClusterReader;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.spec.ClusterKey;
import java.util.Optional;

/**
 * Use case: pauses, resumes or restarts a cluster by editing its spec.
 *
 * <p>The write is conditional on the version that was read. Conflicts are common because the
 * operator updates the status, so the edit is recomputed and retried.
 */
public final class EditCluster {
  private static final int MAX_ATTEMPTS = 5;

  private final ClusterReader reader;
  private final ClusterEditor editor;

  public EditCluster(ClusterReader reader, ClusterEditor editor) {
    this.reader = reader;
    this.editor = editor;
  }

  /** Applies the edit to the stored resource. */
  public EditResult apply(ClusterKey key, SpecEdit edit) {
    for (int i = 0; i < MAX_ATTEMPTS; i++) {
      Optional<EditResult> now = attempt(key, edit);
      if (now.isPresent()) {
        return now.get();
      }
    }
    return new EditResult.Rejected("was modified concurrently", "try again");
  }

  /** Tries the edit once. Returns empty after a conflict. */
  private Optional<EditResult> attempt(ClusterKey key, SpecEdit edit) {
    return switch (reader.stored(key)) {
      case ReadResult.Unknown<JsonObject>(String why) ->
          Optional.of(new EditResult.Rejected("cannot be read: " + why, "nothing was changed"));
      case ReadResult.NotFound<JsonObject> _ ->
          Optional.of(
              new EditResult.Rejected(
                  "does not exist", "list clusters with: kubectl get asc --all-namespaces"));
      case ReadResult.Found(JsonObject stored) -> applyIntent(key, stored, edit.on(stored));
    };
  }

  private Optional<EditResult> applyIntent(
      ClusterKey key, JsonObject stored, SpecEdit.Intent intent) {
    return switch (intent) {
      case EditResult.Unchanged unchanged -> Optional.of(unchanged);
      case EditResult.Rejected rejected -> Optional.of(rejected);
      case SpecEdit.Change(JsonObject spec, String message) -> write(key, stored, spec, message);
    };
  }

  private Optional<EditResult> write(
      ClusterKey key, JsonObject stored, JsonObject spec, String message) {
    return switch (editor.edit(key, WritePrecondition.of(stored), spec)) {
      case StepOutcome.Done _, StepOutcome.Unchanged _ -> Optional.of(new EditResult.Done(message));
      case StepOutcome.Conflict _, StepOutcome.Deferred _ -> Optional.empty();
      case StepOutcome.Failed(Failure failure) ->
          Optional.of(new EditResult.Rejected(failure.message(), fix(failure)));
    };
  }

  private static String fix(Failure failure) {
    // A server error can also occur after the write was stored.
    boolean mayBeApplied =
        failure instanceof Failure.NoResponse
            || failure instanceof Failure.Unexpected
            || failure.reason() == FailureReason.API_SERVER_ERROR;
    return mayBeApplied
        ? "the change may have been applied; check the resource before trying again"
        : "nothing was changed; correct the reported error and try again";
  }
}
