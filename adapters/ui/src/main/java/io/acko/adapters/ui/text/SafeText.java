package io.acko.adapters.ui.text;

import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Makes text from outside safe to show. Database clients, Jobs and tenants can all put text into a
 * status, and a terminal would execute the control characters in it.
 */
public final class SafeText {
  /**
   * The C0 and C1 controls except tab and line feed, Unicode's line and paragraph separators, the
   * controls that reorder bidirectional text, and the two characters that XML forbids in addition.
   */
  static final Pattern CONTROL =
      Pattern.compile(
          "[\\x00-\\x08\\x0B-\\x1F\\x7F-\\x9F\\u2028\\u2029"
              + "\\u061C\\u200E\\u200F\\u202A-\\u202E\\u2066-\\u2069\\uFFFE\\uFFFF]");

  private SafeText() {}

  /**
   * Replaces each control character with its Unicode escape, and keeps tabs and line breaks. JSON
   * and double-quoted YAML read that escape as the original character, so they keep their value.
   */
  public static String escape(String text) {
    return CONTROL
        .matcher(text.replace("\r\n", "\n"))
        .replaceAll(found -> "\\\\u" + HexFormat.of().toHexDigits(found.group().charAt(0)));
  }

  /** Escapes a text and replaces its line breaks with spaces, so that it cannot forge a line. */
  public static String oneLine(String text) {
    return escape(text).replace('\n', ' ');
  }
}
