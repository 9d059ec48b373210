package io.acko.bootstrap.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the parts of the documentation that tests compare with the code. */
public final class DocPages {
  private DocPages() {}

  /** Returns the shell blocks of the quick start, in order. */
  public static List<String> quickStart() {
    return blocks("guide/quick-start.md", "sh");
  }

  /** Returns the manifest that the quick start tells the reader to save. */
  public static String quickStartCluster() {
    return blocks("guide/quick-start.md", "yaml").getFirst();
  }

  /** Returns the complete client program that the manual shows in a language. */
  public static String clientProgram(String language) {
    String page = language.equals("java") ? "guide/quick-start.md" : "guide/connect.md";
    return blocks(page, language).getFirst();
  }

  /** Returns the code blocks of a page in one language. The path is relative to {@code docs}. */
  public static List<String> blocks(String page, String language) {
    return matches(Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL), page);
  }

  private static List<String> matches(Pattern pattern, String page) {
    return pattern.matcher(read(Path.of("docs", page))).results().map(m -> m.group(1)).toList();
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
