package io.acko.domain.json;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** Reads the RFC 3339 times in Kubernetes objects. */
public final class Timestamps {
  private Timestamps() {}

  /** Returns empty if the text is malformed. */
  public static Optional<Instant> parse(String text) {
    try {
      return Optional.of(OffsetDateTime.parse(text).toInstant());
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }
}
