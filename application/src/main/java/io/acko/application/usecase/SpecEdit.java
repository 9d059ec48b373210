package io.acko.application.usecase;

import io.acko.domain.json.JsonObject;

/** A change to a cluster's spec that a user requests, as a pure function of the stored resource. */
public sealed interface SpecEdit permits PauseEdit, UnpauseEdit, RestartEdit {

  /** Computes the edit for the complete stored resource. */
  Intent on(JsonObject stored);

  /** What to do with the stored resource. */
  sealed interface Intent permits Change, EditResult.Unchanged, EditResult.Rejected {}

  /**
   * Replace the spec.
   *
   * @param message a message for the user that describes what happens next
   */
  record Change(JsonObject spec, String message) implements Intent {}
}
