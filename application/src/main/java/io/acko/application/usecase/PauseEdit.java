package io.acko.application.usecase;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterSpec;

/** Pauses reconciliation by setting {@code spec.paused}. */
public record PauseEdit() implements SpecEdit {
  private static final String PAUSED = "paused";

  @Override
  public Intent on(JsonObject stored) {
    return isPaused(stored)
        ? new EditResult.Unchanged("is already paused (spec.paused is true)")
        : new Change(
            stored.map("spec").with(PAUSED, JsonValue.of(true)),
            "is paused: the operator makes no changes to it, and its pods keep running");
  }

  static boolean isPaused(JsonObject stored) {
    return ClusterSpec.read(stored.map("spec")).paused();
  }
}
