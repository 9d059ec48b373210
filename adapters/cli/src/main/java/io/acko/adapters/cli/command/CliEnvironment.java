package io.acko.adapters.cli.command;

import io.acko.application.port.runtime.TimeSource;
import java.io.Console;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;

/**
 * What the commands need from the process and from other adapters.
 *
 * @param environment the environment variables
 * @param input the standard input, which the file name {@code -} stands for
 * @param version the operator version
 * @param simulator empty if this distribution has no simulator
 */
public record CliEnvironment(
    Map<String, String> environment,
    InputStream input,
    TimeSource time,
    String version,
    ClusterConnector connector,
    Optional<PlanSimulator> simulator) {
  private static final int DEFAULT_WIDTH = 100;

  public CliEnvironment {
    environment = Map.copyOf(environment);
  }

  /** Returns whether the output goes to a terminal that can redraw a line. */
  boolean isTerminal() {
    return !environment.getOrDefault("TERM", "dumb").equals("dumb")
        && Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
  }

  /** Returns the terminal width in characters. */
  int columns() {
    String width = environment.getOrDefault("COLUMNS", "");
    return width.matches("[1-9]\\d{1,3}") ? Integer.parseInt(width) : DEFAULT_WIDTH;
  }
}
