package io.acko.adapters.observability.metrics;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs Prometheus' query engine, which {@code rule-engine/build} builds once. Without Go, tests are
 * skipped unless {@code control-plane.required} is set.
 */
final class RuleEngine {
  private static final int NO_GO = 3;
  private static final long MINUTES = 8;
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"((?:[^\"\\\\]|\\\\.)*)\"");

  /**
   * An alert that started firing or was resolved.
   *
   * @param firing false if it was resolved
   * @param labels in Prometheus' format
   * @param annotations the expanded annotations
   */
  record AlertEvent(Instant at, boolean firing, String labels, String annotations) {

    String label(String name) {
      return LABEL
          .matcher(labels)
          .results()
          .filter(found -> found.group(1).equals(name))
          .map(found -> found.group(2))
          .findFirst()
          .orElse("");
    }

    String alert() {
      return label("alertname");
    }
  }

  private final Path program;

  private RuleEngine(Path program) {
    this.program = program;
  }

  static RuleEngine built() throws IOException, InterruptedException {
    Process build =
        new ProcessBuilder("rule-engine/build")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (!build.waitFor(MINUTES, TimeUnit.MINUTES) || build.exitValue() != 0) {
      if (build.exitValue() == NO_GO && !Boolean.getBoolean("control-plane.required")) {
        abort("Go is not installed, so the alerts are NOT TESTED");
      }
      throw new IllegalStateException("rule-engine/build exited with " + build.exitValue());
    }
    return new RuleEngine(Path.of(output.strip()));
  }

  /** Evaluates the rules on the scrapes. */
  List<AlertEvent> evaluate(String rules, String scrapes) throws IOException, InterruptedException {
    Path file = Files.createTempFile("rules", ".yaml");
    try {
      Files.writeString(file, rules);
      return run(List.of("-rules", file.toString()), usedBy(rules, scrapes)).stream()
          .map(line -> line.split("\t", 4))
          .map(
              part ->
                  new AlertEvent(
                      Instant.ofEpochSecond(Long.parseLong(part[0])),
                      part[1].equals("firing"),
                      part[2],
                      part[3]))
          .toList();
    } finally {
      Files.delete(file);
    }
  }

  /** Drops the metrics that no rule names. Storing them would take most of the engine's time. */
  private static String usedBy(String rules, String scrapes) {
    Set<String> words = Set.copyOf(List.of(rules.split("\\W+")));
    return scrapes
        .lines()
        .filter(line -> line.startsWith("@") || words.contains(metricName(line)))
        .collect(Collectors.joining("\n", "", "\n"));
  }

  private static String metricName(String line) {
    int labels = line.indexOf('{');
    return line.substring(0, Math.max(0, labels < 0 ? line.indexOf(' ') : labels));
  }

  /** Returns the number of series that each expression yields after the last scrape. */
  List<Integer> query(List<String> expressions, String scrapes)
      throws IOException, InterruptedException {
    Path file = Files.createTempFile("queries", ".txt");
    try {
      Files.write(file, expressions);
      return run(List.of("-queries", file.toString()), scrapes).stream()
          .map(line -> Integer.valueOf(line.split("\t", 3)[1]))
          .toList();
    } finally {
      Files.delete(file);
    }
  }

  private List<String> run(List<String> arguments, String scrapes)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(arguments);
    Path input = Files.createTempFile("scrapes", ".txt");
    Path errors = Files.createTempFile("errors", ".txt");
    try {
      Files.writeString(input, scrapes);
      ProcessBuilder builder =
          new ProcessBuilder(command).redirectInput(input.toFile()).redirectError(errors.toFile());
      // With its small heap, the engine would otherwise collect garbage most of the time.
      builder.environment().put("GOGC", "800");
      Process process = builder.start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.waitFor() != 0) {
        throw new IllegalStateException(Files.readString(errors));
      }
      return output.lines().toList();
    } finally {
      Files.delete(input);
      Files.delete(errors);
    }
  }

  /** Returns the names of the alerts, in order. */
  static List<String> alertsIn(String rules) {
    return Pattern.compile("\"?alert\"?: ?\"?(\\w+)")
        .matcher(rules)
        .results()
        .map(found -> found.group(1))
        .toList();
  }
}
