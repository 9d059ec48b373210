package io.acko.adapters.ui.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Text for the HTML pages. */
public final class HtmlText {

  private HtmlText() {}

  /**
   * Replaces control characters, which are invalid in XHTML or reorder the text. It does not escape
   * markup.
   */
  public static String replaceInvalidCharacters(String text) {
    return SafeText.CONTROL.matcher(text).replaceAll("\uFFFD");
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
