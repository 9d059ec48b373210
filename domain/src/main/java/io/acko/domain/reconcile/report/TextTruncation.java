package io.acko.domain.reconcile.report;

import java.nio.charset.StandardCharsets;

/** Truncates text to the size limit of a field. */
public final class TextTruncation {
  private static final String ELLIPSIS = "...";

  private TextTruncation() {}

  /** Truncates to at most {@code bytes} UTF-8 bytes at a code point boundary, ending in "...". */
  public static String truncate(String text, int bytes) {
    if (text.getBytes(StandardCharsets.UTF_8).length <= bytes) {
      return text;
    }
    StringBuilder kept = new StringBuilder();
    int used = ELLIPSIS.length();
    for (int i = 0; i < text.length(); ) {
      int point = text.codePointAt(i);
      String character = Character.toString(point);
      used += character.getBytes(StandardCharsets.UTF_8).length;
      if (used > bytes) {
        break;
      }
      kept.append(character);
      i += character.length();
    }
    return kept + ELLIPSIS;
  }
}
