package io.acko.adapters.simulation.aerospike.conf;

import io.acko.domain.observation.PodProblem;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
  private static final Pattern INVALID_ADDRESS =
      Pattern.compile("Invalid (?:access )?address: (.*)");

  /** The errors that are not from cfg.c, by log context. No error matches two patterns. */
  private static final Map<String, Pattern> CONTEXTS =
      Map.of(
          "as", Pattern.compile("is not set up properly"),
          "misc", Pattern.compile("^can't open "),
          "hb", Pattern.compile("^no multicast groups"),
          "namespace", Pattern.compile("(duplicate|too many) namespace|namespace name too long"),
          "storage", Pattern.compile("^Community Edition limit"),
          "drv_ssd", Pattern.compile("but not erased|^unable to open file|^usable device size"));

  /**
   * The exit code that a simulated container reports for every startup error. One code is enough,
   * because the operator treats an abort like any other startup error.
   */
  public static final int IN_A_CONTAINER = 1;

  /** Returns what the supervisor of a pod reports for the error. */
  public static String terminationMessage(String text) {
    return PodProblem.NEVER_STARTED + "\n" + logLines(text);
  }

  /** An error of a socket or of the resolver is a warning, which the fatal line follows. */
  private static String logLines(String text) {
    if (text.startsWith("Error while binding")) {
      return "WARNING (socket): "
          + text
          + "\nCRITICAL (service): couldn't initialize service socket";
    }
    String fatal = "CRITICAL (" + context(text) + "): " + text;
    Matcher address = INVALID_ADDRESS.matcher(text);
    return address.matches()
        ? "WARNING (socket): Error while converting address '%s': Name or service not known\n%s"
            .formatted(address.group(1), fatal)
        : fatal;
  }

  /** Returns the log context of the server's source file that has this error. */
  private static String context(String text) {
    return CONTEXTS.entrySet().stream()
        .filter(context -> context.getValue().matcher(text).find())
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse("config");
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
