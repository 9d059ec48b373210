package io.acko.domain.spec;

import java.util.stream.Stream;

/**
 * Decides which text may become part of a path: in a backup store, on a volume or in an API
 * request.
 */
public final class RelativePath {
  private RelativePath() {}

  /** Returns whether the text names exactly one entry of a directory. */
  public static boolean isSegment(String text) {
    return !text.isEmpty()
        && !text.equals(".")
        && !text.equals("..")
        && text.chars().noneMatch(c -> c == '/' || Character.isISOControl(c));
  }

  /** Returns whether a path stays below the directory that it is appended to. */
  public static boolean isValid(String path) {
    return Stream.of(path.split("/", -1)).allMatch(RelativePath::isSegment);
  }
}
