package io.acko.application.plan;

/** The result of previewing a change. */
public sealed interface PreviewResult {

  /** The preview was computed. */
  record Available(ChangePreview preview) implements PreviewResult {}

  /** The cluster could not be read. */
  record Unavailable(String why) implements PreviewResult {}
}
