package io.acko.application.usecase;

/** What became of a wish. */
public sealed interface EditResult {

  /** It is in the resource; what follows is the operator's to do. */
  record Done(String told) implements EditResult {}

  /** There was nothing to change. */
  record Already(String why) implements EditResult {}

  /**
   * Nothing was changed.
   *
   * @param fix what to do instead
   */
  record Refused(String why, String fix) implements EditResult {}
}
