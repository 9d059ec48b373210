package io.acko.domain.observation;

import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.TemplateSnapshot;
import java.util.Optional;

/** The result of resolving {@code spec.templateRef} in one reconcile. */
public sealed interface TemplateResolution {
  /** The spec has no template reference. */
  TemplateResolution NONE = new None();

  /** Returns the template's values; not found if there is no reference. */
  ReadResult<JsonObject> values();

  /** Returns the snapshot to store in the status, given the current one. */
  Optional<TemplateSnapshot> snapshotToStore(Optional<TemplateSnapshot> before);

  /** The spec has no template reference. */
  record None() implements TemplateResolution {
    @Override
    public ReadResult<JsonObject> values() {
      return new ReadResult.NotFound<>();
    }

    @Override
    public Optional<TemplateSnapshot> snapshotToStore(Optional<TemplateSnapshot> before) {
      return Optional.empty();
    }
  }

  /** A snapshot is in use. It is already in the status, or this reconcile stores it. */
  record Applied(TemplateSnapshot snapshot) implements TemplateResolution {
    @Override
    public ReadResult<JsonObject> values() {
      return new ReadResult.Found<>(snapshot.spec());
    }

    @Override
    public Optional<TemplateSnapshot> snapshotToStore(Optional<TemplateSnapshot> before) {
      return Optional.of(snapshot);
    }
  }

  /** The referenced template cannot be read, so nothing may be applied. */
  record Unavailable(String name, String why) implements TemplateResolution {
    @Override
    public ReadResult<JsonObject> values() {
      return new ReadResult.Unknown<>(why);
    }

    @Override
    public Optional<TemplateSnapshot> snapshotToStore(Optional<TemplateSnapshot> before) {
      return before;
    }
  }
}
