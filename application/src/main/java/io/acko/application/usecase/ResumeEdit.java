package io.acko.application.usecase;

import io.acko.domain.json.JsonObject;

/** A paused cluster is worked on again. */
public record ResumeEdit() implements SpecEdit {

  @Override
  public Intent on(JsonObject stored) {
    return PauseEdit.isPaused(stored)
        ? new Change(
            stored.map("spec").without("paused"), "is resumed: the operator works on it again")
        : new Keep("is not paused");
  }
}
