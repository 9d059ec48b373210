package io.acko.adapters.testkit.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * One call of the CLI, whose CPU time is measured.
 *
 * @param name the name in the report
 * @param arguments separated by spaces
 * @param exitCodes the codes with which the command has done its work. A call that fails early
 *     would otherwise look fast
 */
record TimedCommand(String name, String arguments, Set<Integer> exitCodes) {
  /** Java cannot read the CPU time of a process that has ended, but its parent shell can. */
  private static final String SCRIPT = "\"$@\" </dev/null >output 2>&1; code=$?; times; exit $code";

  /** A time in the output of {@code times}, such as {@code 0m1.250s}. */
  private static final Pattern TIME = Pattern.compile("(\\d+)m(\\d+)[.,](\\d+)s");

  /** Creates a command that must exit with 0. */
  TimedCommand(String name, String arguments) {
    this(name, arguments, Set.of(0));
  }

  /** Creates a command that is named after its arguments. */
  TimedCommand(String arguments) {
    this(arguments, arguments);
  }

  /**
   * Runs the command in a directory, and returns its user and system time.
   *
   * @throws IllegalStateException if it exits with another code than expected
   */
  Duration run(Path launcher, Path directory, Path kubeconfig) {
    List<String> command = new ArrayList<>(List.of("sh", "-c", SCRIPT, "sh", launcher.toString()));
    command.addAll(List.of(arguments.split(" ", -1)));
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().put("ACKO_KUBECONFIG", kubeconfig.toString());
    builder.environment().put("KUBECONFIG", kubeconfig.toString());
    try {
      Process process = builder.start();
      String times = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      int code = process.onExit().join().exitValue();
      if (!exitCodes.contains(code)) {
        throw new IllegalStateException(
            "%s %s exited with %d:%n%s"
                .formatted(
                    launcher, arguments, code, Files.readString(directory.resolve("output"))));
      }
      // The second line has the times of the shell's children.
      return TIME.matcher(times.lines().toList().getLast())
          .results()
          .map(
              time ->
                  Duration.parse(
                      "PT%sM%s.%sS".formatted(time.group(1), time.group(2), time.group(3))))
          .reduce(Duration::plus)
          .orElseThrow();
    } catch (IOException unstartable) {
      throw new UncheckedIOException(unstartable);
    }
  }
}
