package io.acko.domain.spec;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The name of a backup's directory, such as {@code 20260131T020000Z-nightly-1-5f0c2a9e}: the start
 * time, the name of the AerospikeBackup, and a suffix that is unique to the attempt. Newer backups
 * sort last.
 */
public record BackupId(String text) implements Comparable<BackupId> {
  /** The form of an id, as an extended regular expression. */
  public static final String PATTERN = "[0-9]{8}T[0-9]{6}Z-[a-z0-9.-]+";

  /**
   * The ID for a backup that was made without the operator, with Aerospike's tools asbackup or
   * absctl. Such a backup has no manifest.
   */
  public static final BackupId PLAIN = new BackupId("plain");

  private static final int MAX_NAME = 63;
  private static final Pattern FORM = Pattern.compile(PATTERN);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Returns the id without the suffix of the attempt. */
  public static String prefix(Instant startedAt, String backupName) {
    return TIME.format(startedAt)
        + "-"
        + backupName.substring(0, Math.min(MAX_NAME, backupName.length()));
  }

  /** Parses an id; empty if it is malformed. */
  public static Optional<BackupId> parse(String text) {
    try {
      // startedAt() is called only to check the time: it throws if the time cannot be parsed.
      return Optional.of(new BackupId(text))
          .filter(id -> FORM.matcher(text).matches() && id.startedAt().isAfter(Instant.MIN));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  /** Returns when the attempt started, to the second. The id must be well-formed. */
  public Instant startedAt() {
    return Instant.from(TIME.parse(text.substring(0, text.indexOf('-'))));
  }

  @Override
  public int compareTo(BackupId other) {
    return text.compareTo(other.text);
  }

  @Override
  public String toString() {
    return text;
  }
}
