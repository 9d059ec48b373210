package io.acko.domain.pod.conf;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces the names that stand for a pod's values in {@code aerospike.conf}. */
public final class Placeholders {
  private Placeholders() {}

  /**
   * Replaces a name where it is a whole word, so {@code DUMMY_POD_NAME} stays. An empty value
   * replaces nothing.
   */
  public static String fill(String text, String name, String value) {
    return value.isEmpty()
        ? text
        : wholeWord(Pattern.quote(name)).matcher(text).replaceAll(Matcher.quoteReplacement(value));
  }

  static Pattern wholeWord(String regex) {
    return Pattern.compile("\\b" + regex + "\\b");
  }
}
