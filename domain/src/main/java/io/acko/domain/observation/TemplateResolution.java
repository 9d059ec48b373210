package io.acko.domain.observation;

import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.TemplateSnapshot;
import java.util.Optional;

/** The result of resolving {@code spec.templateRef} in one reconcile. */
public sealed interface TemplateResolution {
  /** Returns the template's values; not found if there is no reference. */
  default ReadResult<JsonObject> values() {
    return switch (this) {
      case None _ -> new ReadResult.NotFound<>();
      case Applied(TemplateSnapshot snapshot) -> new ReadResult.Found<>(snapshot.spec());
      case Unavailable(_, String why) -> new ReadResult.Unknown<>(why);
    };
  }

  /** Returns the snapshot to store in the status, given the current one. */
  default Optional<TemplateSnapshot> snapshotToStore(Optional<TemplateSnapshot> before) {
    return switch (this) {
      case None _ -> Optional.empty();
      case Applied(TemplateSnapshot snapshot) -> Optional.of(snapshot);
      case Unavailable _ -> before;
    };
  }

  /** The spec has no template reference. */
  record None() implements TemplateResolution {}

  /** A snapshot is in use. It is already in the status, or this reconcile stores it. */
  record Applied(TemplateSnapshot snapshot) implements TemplateResolution {}

  /** The referenced template cannot be read, so nothing may be applied. */
  record Unavailable(String name, String why) implements TemplateResolution {}
}
