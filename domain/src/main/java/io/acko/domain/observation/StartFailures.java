package io.acko.domain.observation;

import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Recognizes why a server has aborted, from the CRITICAL line in its log (server 8.1.2).
 *
 * <p>It covers the failures that are caused by the volumes, the data on them, the resolver, or the
 * limits of the Kubernetes node. The spec alone causes none of them. Each failure maps to a {@link
 * Reason}, whose action says how to fix it.
 */
public final class StartFailures {
  /**
   * The beginning of the line with which a script refuses to start a server on a data file, or to
   * delete that file. The path follows. The line has the form of the server's own fatal errors, so
   * that it reaches the status in the same way.
   */
  public static final String FILE_IN_USE = "CRITICAL (lock): another server uses the data file";

  private static final String DRIVER = "drv[_-]\\w+";
  private static final String FILES = DRIVER + "|smd|udf|as";

  /**
   * The first matching row is used. The order matters, because the log line of a failed write also
   * names the more specific error, such as a full volume.
   */
  private static final List<Row> TABLE =
      List.of(
          new Row(Reason.DATA_FILE_IN_USE, Pattern.compile(Pattern.quote(FILE_IN_USE))),
          row(Reason.VOLUME_OUT_OF_SPACE, FILES, "No space left|quota exceeded|errno (28|122)\\b"),
          row(
              Reason.VOLUME_NOT_WRITABLE,
              FILES,
              "Permission denied|Operation not permitted|Read-only file system"),
          row(
              Reason.DISK_FAILED,
              FILES,
              "Input/output error|errno 5\\b|read failed|DEVICE FAILED write"),
          row(
              Reason.STORAGE_DAMAGED,
              DRIVER,
              "but not erased|bad n-devices|bad device-id|random signature is 0|unpack bins failed"),
          row(Reason.STORAGE_MISMATCH, DRIVER, "previous namespace|unmatched headers"),
          row(
              Reason.STORAGE_FORMAT_UNSUPPORTED,
              DRIVER,
              "has old format|unknown version|can't change write-block-size|'single-bin' data"),
          row(Reason.STORAGE_TRUNCATED, DRIVER, "bad pristine offset"),
          row(
              Reason.INDEX_EXCEEDS_MEMORY,
              DRIVER,
              "hit stop-writes limit|can't add record to index"),
          row(Reason.METADATA_DAMAGED, "smd", "invalid file"),
          new Row(
              Reason.NAME_NOT_RESOLVED,
              Pattern.compile("Error while converting address '.*; CRITICAL \\(config\\)")),
          row(Reason.OPEN_FILE_LIMIT_TOO_LOW, "config", "system file descriptors not enough"));

  private record Row(Reason reason, Pattern line) {}

  private StartFailures() {}

  /** Returns whether the reason is a start failure that this class recognizes. */
  public static boolean includes(Reason reason) {
    return TABLE.stream().anyMatch(row -> row.reason() == reason);
  }

  /**
   * Returns the failure that the server's last log lines show; empty if no failure is recognized.
   */
  static Optional<Reason> in(String log) {
    return TABLE.stream()
        .filter(row -> row.line().matcher(log).find())
        .map(Row::reason)
        .findFirst();
  }

  private static Row row(Reason reason, String contexts, String messages) {
    return new Row(
        reason, Pattern.compile("CRITICAL \\((" + contexts + ")\\).*(" + messages + ")"));
  }
}
