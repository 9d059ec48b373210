package io.acko.application.plan;

/** What a preview came to. */
public sealed interface PreviewResult {

  /** It could be told. */
  record Available(ChangePreview preview) implements PreviewResult {}

  /** The cluster could not be seen, and nothing is guessed. */
  record Unavailable(String why) implements PreviewResult {}
}
