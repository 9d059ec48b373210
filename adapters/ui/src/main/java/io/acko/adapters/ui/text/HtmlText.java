package io.acko.adapters.ui.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Pattern;

/** Text for the HTML pages. */
public final class HtmlText {
  private static final Pattern INVALID =
      Pattern.compile("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\uFFFE\\uFFFF]");

  private HtmlText() {}

  /** Replaces the characters that are not valid in XHTML. It does not escape markup. */
  public static String replaceInvalidCharacters(String text) {
    return INVALID.matcher(text).replaceAll("\uFFFD");
  }

  /** Reads a template, style sheet or script from the package of a class. */
  public static String resource(Class<?> owner, String name) {
    try (InputStream in = owner.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
