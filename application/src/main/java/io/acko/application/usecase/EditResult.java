package io.acko.application.usecase;

/** The result of a {@link SpecEdit}. */
public sealed interface EditResult {

  /** The spec was updated. The operator acts on it asynchronously. */
  record Done(String message) implements EditResult {}

  /** The spec was already in the requested state. */
  record Unchanged(String why) implements EditResult, SpecEdit.Intent {}

  /**
   * The edit was rejected or failed.
   *
   * @param fix what the user can do about it
   */
  record Rejected(String why, String fix) implements EditResult, SpecEdit.Intent {}
}
