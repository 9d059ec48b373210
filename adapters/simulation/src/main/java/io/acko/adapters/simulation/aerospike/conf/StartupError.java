package io.acko.adapters.simulation.aerospike.conf;

import io.acko.domain.observation.PodProblem;

/**
 * A server startup failure.
 *
 * @param text the log message of server 8.1.2
 * @param exitCode 1, or 134 if the process aborts
 */
public record StartupError(String text, int exitCode) {
  private static final int ABORTED = 134;

  private static final String NOT_ERASED =
      ": not an Aerospike device but not erased - check config or erase device";

  /**
   * The exit code that a simulated container reports for every startup error. One code is enough,
   * because the operator treats an abort like any other startup error.
   */
  public static final int IN_A_CONTAINER = 1;

  /** Returns what the start script of a pod reports for the error. */
  public static String terminationMessage(String text) {
    String lines =
        text.startsWith("Error while binding")
            ? "WARNING (socket): "
                + text
                + "\nCRITICAL (service): couldn't initialize service socket"
            : "CRITICAL (" + (text.endsWith(NOT_ERASED) ? "drv_ssd" : "config") + "): " + text;
    return PodProblem.NEVER_STARTED + "\n" + lines;
  }

  /** Returns the error for a file or device whose header was overwritten. */
  public static StartupError damagedHeader(String path) {
    return aborting(path + NOT_ERASED);
  }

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
