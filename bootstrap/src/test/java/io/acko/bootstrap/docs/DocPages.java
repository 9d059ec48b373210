package io.acko.bootstrap.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the parts of the documentation that tests compare with the code. */
public final class DocPages {
  private static final Pattern SHELL_BLOCK = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);
  private static final Pattern YAML_BLOCK = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL);
  private static final Pattern NAMED = Pattern.compile("`([A-Z][A-Za-z0-9]{3,})`");

  private DocPages() {}

  /** Returns the shell blocks of the quick start, in order. */
  public static List<String> quickStart() {
    return matches(SHELL_BLOCK, "guide/quick-start.md");
  }

  /** Returns the manifest that the quick start tells the reader to save. */
  public static String quickStartCluster() {
    return matches(YAML_BLOCK, "guide/quick-start.md").getFirst();
  }

  /** Returns the conditions, phases and reasons that the troubleshooting page names. */
  public static List<String> troubleshootingTerms() {
    return matches(NAMED, "reference/troubleshooting.md").stream().distinct().toList();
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
