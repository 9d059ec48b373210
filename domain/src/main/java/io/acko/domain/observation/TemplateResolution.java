package io.acko.domain.observation;

import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.TemplateSnapshot;
import java.util.Optional;

/** What a cluster has of its template in one pass. */
public sealed interface TemplateResolution {
  /** It refers to none. */
  TemplateResolution NONE = new None();

  /** The values that lie under the cluster's own; nothing where there is no template. */
  ReadResult<JsonObject> values();

  /** The copy to be kept in the status, given the one that is there. */
  Optional<TemplateSnapshot> kept(Optional<TemplateSnapshot> before);

  /** The cluster's spec refers to no template. */
  record None() implements TemplateResolution {
    @Override
    public ReadResult<JsonObject> values() {
      return new ReadResult.NotFound<>();
    }

    @Override
    public Optional<TemplateSnapshot> kept(Optional<TemplateSnapshot> before) {
      return Optional.empty();
    }
  }

  /** The values of a copy, which the status has already or is to have after this pass. */
  record Applied(TemplateSnapshot snapshot) implements TemplateResolution {
    @Override
    public ReadResult<JsonObject> values() {
      return new ReadResult.Found<>(snapshot.spec());
    }

    @Override
    public Optional<TemplateSnapshot> kept(Optional<TemplateSnapshot> before) {
      return Optional.of(snapshot);
    }
  }

  /** It refers to one that cannot be had now; nothing may be done without its values. */
  record Unavailable(String name, String why) implements TemplateResolution {
    @Override
    public ReadResult<JsonObject> values() {
      return new ReadResult.Unknown<>(why);
    }

    @Override
    public Optional<TemplateSnapshot> kept(Optional<TemplateSnapshot> before) {
      return before;
    }
  }
}
