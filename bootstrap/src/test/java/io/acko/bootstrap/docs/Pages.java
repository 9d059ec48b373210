package io.acko.bootstrap.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The pages on tasks. */
public final class Pages {
  /** Where they are. */
  public static final Path FOLDER = Path.of("docs").toAbsolutePath();

  private static final Pattern BLOCK = Pattern.compile("```(\\w*)\n(.*?)```", Pattern.DOTALL);
  private static final Pattern NAMED = Pattern.compile("`([A-Z][A-Za-z]{3,})`");

  private Pages() {}

  /** One page. */
  public record Page(Path file, String text) {
    /** The commands that it shows, block by block. */
    public List<String> commands() {
      return BLOCK
          .matcher(text)
          .results()
          .filter(block -> block.group(1).equals("sh"))
          .map(block -> block.group(2))
          .toList();
    }

    /** The languages of its blocks. */
    List<String> languages() {
      return BLOCK.matcher(text).results().map(block -> block.group(1)).toList();
    }

    /** Whether it changes or reads a Kubernetes cluster. */
    public boolean needsACluster() {
      return commands().stream().anyMatch(block -> block.contains("kubectl"));
    }

    @Override
    public String toString() {
      return file.getFileName().toString();
    }
  }

  /** All of them, by name. */
  public static List<Page> all() {
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files
          .filter(file -> file.toString().endsWith(".md"))
          .sorted()
          .map(Pages::read)
          .toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** The conditions, phases and reasons that the page on troubleshooting names. */
  public static List<String> wordsOfTrouble() {
    String text = read(FOLDER.resolve("troubleshooting.md")).text();
    return NAMED.matcher(text).results().map(found -> found.group(1)).distinct().toList();
  }

  static Page read(Path file) {
    try {
      return new Page(file, Files.readString(file));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
