package io.acko.adapters.cli.importer;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The variables of a configuration that a script or a chart fills in before the server starts.
 *
 * <p>A placeholder does not matter in a setting that the import drops, such as an address. Anywhere
 * else it is an error, even if it has a default, because the old server may have had another value.
 */
final class Placeholders {
  private static final Pattern PLACEHOLDER =
      Pattern.compile(
          String.join(
              "|",
              "\\$\\(.*\\)", // shell command
              "\\$\\{.*}", // shell variable
              "(?<!\\S)\\$[A-Z_]\\w+", // shell variable without braces
              "\\{\\{.*?}}|\\{%.*?%}", // Helm and Jinja
              "<%.*?%>", // ERB
              "<[\\w-]+>|(__|%|@)[A-Z][A-Z0-9_]*\\1")); // markers for sed

  /** The characters at which the parser would split a placeholder into several tokens. */
  private static final String SYNTAX = "{} ";

  /**
   * The Unicode private-use characters that replace those of {@link #SYNTAX}, in the same order.
   */
  private static final String MASKS = "\uE001\uE002\uE003";

  /**
   * The settings that may contain a placeholder, because the import replaces their paths anyway.
   */
  private static final List<String> PATHS = List.of("file", "device");

  private Placeholders() {}

  /** Turns each placeholder into one token, so that the file can be parsed. */
  static String mask(String text) {
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(swap(found.group(), SYNTAX, MASKS)));
  }

  /** Restores the placeholders in a message. */
  static String unmask(String text) {
    return swap(text, MASKS, SYNTAX);
  }

  /** Rejects each entry below a section that needs the value of a placeholder. */
  static void reject(ConfEntry section, ConfEditor editor) {
    for (ConfEntry entry : section.children()) {
      if (!PATHS.contains(entry.name()) && PLACEHOLDER.matcher(unmask(entry.text())).find()) {
        editor.reject(
            entry,
            "this line has a placeholder; replace it with the value that the old server runs with");
      }
      reject(entry, editor);
    }
  }

  private static String swap(String text, String from, String to) {
    String result = text;
    for (int i = 0; i < from.length(); i++) {
      result = result.replace(from.charAt(i), to.charAt(i));
    }
    return result;
  }
}
