package io.acko.application.usecase;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterSpec;

/** Nothing of the cluster is changed until it is resumed. */
public record PauseEdit() implements SpecEdit {
  private static final String PAUSED = "paused";

  @Override
  public Intent on(JsonObject stored) {
    return isPaused(stored)
        ? new Keep("is paused already (spec.paused is true)")
        : new Change(
            stored.map("spec").with(PAUSED, JsonValue.of(true)),
            "is paused: the operator changes nothing of it; pods and data stay as they are");
  }

  static boolean isPaused(JsonObject stored) {
    return ClusterSpec.read(stored.map("spec")).paused();
  }
}
