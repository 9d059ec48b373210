package io.acko.adapters.ui.text;

import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Makes untrusted text safe to show. Database clients, Jobs and tenants can all put text into a
 * status, and a terminal would execute the control characters in it.
 */
public final class SafeText {
  /**
   * Matches the characters that are unsafe to show.
   *
   * <ul>
   *   <li>The C0 and C1 control characters, except tab and line feed.
   *   <li>Unicode's line and paragraph separators.
   *   <li>The control characters that reorder bidirectional text.
   *   <li>U+FFFE and U+FFFF, which XML forbids.
   * </ul>
   */
  static final Pattern CONTROL =
      Pattern.compile(
          "[\\x00-\\x08\\x0B-\\x1F\\x7F-\\x9F\\u2028\\u2029"
              + "\\u061C\\u200E\\u200F\\u202A-\\u202E\\u2066-\\u2069\\uFFFE\\uFFFF]");

  private SafeText() {}

  /**
   * Replaces each control character with its Unicode escape, and keeps tabs and line breaks. JSON
   * and double-quoted YAML read that escape as the original character, so escaping does not change
   * the strings in such a document.
   */
  public static String escape(String text) {
    return CONTROL
        .matcher(text.replace("\r\n", "\n"))
        .replaceAll(found -> "\\\\u" + HexFormat.of().toHexDigits(found.group().charAt(0)));
  }

  /**
   * Escapes a text and replaces its line breaks with spaces, so that no part of the text can look
   * like a separate line of the program's output.
   */
  public static String oneLine(String text) {
    return escape(text).replace('\n', ' ');
  }
}
