package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The commands that the README's section on the command line shows. */
public final class Readme {
  static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  private static final String COMMAND = "bootstrap/bin/acko ";

  private Readme() {}

  static String text() {
    return text("README.md");
  }

  static String text(String page) {
    try {
      return Files.readString(ROOT.resolve(page));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** The one that installs the chart. */
  public static String helmInstall() {
    return command("helm install acko ");
  }

  /** The first that begins so, be it a line of a block or within a sentence. */
  public static String command(String beginning) {
    return command("README.md", beginning);
  }

  /** The same of another page, by its path in the project. */
  public static String command(String page, String beginning) {
    return Pattern.compile("(?m)(?:^|`)(" + Pattern.quote(beginning) + "[^`\n]*)")
        .matcher(text(page))
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError(page + " has no " + beginning))
        .group(1);
  }

  /** Those that need no cluster. */
  public static List<String[]> withoutACluster() {
    return block(0);
  }

  /** Those that need one named {@code memory-3}. */
  public static List<String[]> withACluster() {
    return block(1);
  }

  /** Those that print what the operator is watched with, without where it is sent. */
  public static List<String[]> watching() {
    return text()
        .split("\n## Watching it\n", -1)[1]
        .split("\n## ", -1)[0]
        .lines()
        .filter(line -> line.startsWith(COMMAND))
        .map(line -> line.substring(COMMAND.length()).split(" [|>]", -1)[0].split(" ", -1))
        .toList();
  }

  private static List<String[]> block(int number) {
    String section = text().split("\n## Command line\n", -1)[1].split("\n## ", -1)[0];
    String block =
        Pattern.compile("```\n(.*?)```", Pattern.DOTALL)
            .matcher(section)
            .results()
            .skip(number)
            .findFirst()
            .orElseThrow()
            .group(1);
    List<String[]> commands =
        block
            .lines()
            .filter(line -> line.startsWith(COMMAND))
            .map(line -> line.substring(COMMAND.length()).replace("bootstrap/samples", "samples"))
            .map(line -> line.split(" ", -1))
            .toList();
    assertThat(commands).hasSameSizeAs(block.lines().toList()).hasSizeGreaterThan(3);
    return commands;
  }
}
