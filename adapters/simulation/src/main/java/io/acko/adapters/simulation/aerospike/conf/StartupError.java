package io.acko.adapters.simulation.aerospike.conf;

/**
 * A server startup failure.
 *
 * @param text the log message of server 8.1.2
 * @param exitCode 1, or 134 if the process aborts
 */
public record StartupError(String text, int exitCode) {
  private static final int ABORTED = 134;

  /** The exit code as PID 1 of a container, which cannot abort. */
  public static final int IN_A_CONTAINER = 1;

  static StartupError of(String text) {
    return new StartupError(text, 1);
  }

  static StartupError noFile(String path) {
    return of("couldn't open configuration file " + path + ": No such file or directory");
  }

  static StartupError atLine(int line, String text) {
    return of("line " + line + " :: " + text);
  }

  static StartupError aborting(String text) {
    return new StartupError(text, ABORTED);
  }
}
