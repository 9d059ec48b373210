package io.acko.adapters.simulation.aerospike.conf;

/**
 * Why a server did not start.
 *
 * @param text what follows the source position in the log line, as measured on CE 8.1.2
 * @param exitCode of a process beside others: 1, or 134 where it aborts
 */
public record StartupError(String text, int exitCode) {
  private static final int ABORTED = 134;

  /** The exit code of the first process of a container, which cannot abort. */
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
