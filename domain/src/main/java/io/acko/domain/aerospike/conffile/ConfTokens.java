package io.acko.domain.aerospike.conffile;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The token syntax of {@code aerospike.conf}. White space separates tokens, {@code #} starts a
 * comment, and braces delimit blocks. There is no quoting or escaping.
 */
public final class ConfTokens {
  /** The maximum line length, in bytes. */
  public static final int MAX_LINE_BYTES = 1023;

  /** The code of the DEL character. All characters between the space and DEL are printable. */
  private static final int ASCII_END = 0x7f;

  /** The maximum number of values in a line. The server ignores further values. */
  public static final int MAX_VALUES = 3;

  private ConfTokens() {}

  /** Returns whether the text is a single valid token. */
  public static boolean isToken(String text) {
    return !text.isEmpty() && text.indexOf(' ') < 0 && hasOnlyValidCharacters(text);
  }

  /** Returns whether the text contains only spaces and characters that are valid in a token. */
  public static boolean hasOnlyValidCharacters(String text) {
    for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
      int c = text.codePointAt(i);
      if (c != ' ' && !isTokenCharacter(c)) {
        return false;
      }
    }
    return text.indexOf('#') < 0;
  }

  /** Excludes control characters, Unicode white space, lone surrogates and braces. */
  private static boolean isTokenCharacter(int c) {
    if (c < ASCII_END) {
      return c > ' ' && c != '{' && c != '}';
    }
    boolean blank =
        Character.isISOControl(c) || Character.isWhitespace(c) || Character.isSpaceChar(c);
    return !blank && Character.getType(c) != Character.SURROGATE;
  }

  /** Splits a text at spaces. */
  public static List<String> of(String text) {
    String bare = text.strip();
    if (bare.indexOf(' ') < 0) {
      return bare.isEmpty() ? List.of() : List.of(bare);
    }
    return List.of(bare.split(" +"));
  }

  /** Returns the length in bytes of a line at this nesting depth. */
  public static int length(int depth, String name, List<String> values) {
    int length = depth + bytes(name);
    for (String value : values) {
      length += 1 + bytes(value);
    }
    return length;
  }

  /** Returns the length of a text in UTF-8 bytes. */
  public static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  static void require(String name, List<String> values) {
    if (!isToken(name)
        || !values.stream().allMatch(ConfTokens::isToken)
        || values.size() > MAX_VALUES) {
      throw new IllegalArgumentException("invalid name or values for a line of aerospike.conf");
    }
  }
}
