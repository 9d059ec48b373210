package io.acko.application.usecase;

import io.acko.domain.json.JsonObject;

/** What is wanted of a cluster; a pure function of the resource as it is stored. */
public sealed interface SpecEdit permits PauseEdit, ResumeEdit, RestartEdit {

  /** What to change of the whole object, or why nothing. */
  Intent on(JsonObject stored);

  /** What a wish comes to on one state of a resource. */
  sealed interface Intent {}

  /**
   * The spec becomes another.
   *
   * @param told what happens now, for a person
   */
  record Change(JsonObject spec, String told) implements Intent {}

  /** It is so already. */
  record Keep(String why) implements Intent {}

  /**
   * It must not be done now.
   *
   * @param fix what to do instead
   */
  record Refuse(String why, String fix) implements Intent {}
}
