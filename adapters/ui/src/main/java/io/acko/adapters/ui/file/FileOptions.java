package io.acko.adapters.ui.file;

import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The input files of a command. Every command that reads a file uses this mixin, so each takes
 * {@code FILE}, {@code -f FILE} and {@code -}. The methods throw {@link UsageException} if the user
 * named too few or too many files.
 */
public final class FileOptions {
  @Parameters(
      paramLabel = "FILE",
      arity = "0..*",
      description = "Input file, or - for standard input.")
  private List<String> arguments = List.of();

  @Option(
      names = {"-f", "--filename"},
      paramLabel = "FILE",
      arity = "1..*",
      description = "The same as the argument FILE.")
  private List<String> options = List.of();

  /** Returns at least one name, in the order of the command line. */
  public List<String> names() {
    if (given().isEmpty()) {
      throw missing();
    }
    return given();
  }

  /** Returns the name, for a command that needs exactly one file. */
  public String one() {
    return atMostOne().orElseThrow(FileOptions::missing);
  }

  /** Returns the name, for a command that also runs without a file. */
  public Optional<String> atMostOne() {
    if (given().size() > 1) {
      throw new UsageException(
          "this command reads one file, but got " + text() + "; run it once for each file");
    }
    return given().stream().findFirst();
  }

  /** Returns the names for a message. */
  public String text() {
    return String.join(", ", given());
  }

  /**
   * Returns the file names. Mixing {@code FILE} and {@code -f FILE} is an error, because the order
   * of the files would be lost. {@code acko plan} uses that order to find the current spec.
   */
  private List<String> given() {
    if (!arguments.isEmpty() && !options.isEmpty()) {
      throw new UsageException(
          "unexpected argument '"
              + arguments.getFirst()
              + "'; name all files with -f, or all without it");
    }
    return List.copyOf(options.isEmpty() ? arguments : options);
  }

  private static UsageException missing() {
    return new UsageException("no input file; specify FILE or -f FILE, or - for standard input");
  }
}
