package io.acko.application.usecase;

import io.acko.domain.json.JsonObject;

/** Resumes reconciliation by removing {@code spec.paused}. */
public record UnpauseEdit() implements SpecEdit {

  @Override
  public Intent on(JsonObject stored) {
    return PauseEdit.isPaused(stored)
        ? new Change(
            stored.map("spec").without("paused"), "is resumed: the operator reconciles it again")
        : new EditResult.Unchanged("is not paused");
  }
}
