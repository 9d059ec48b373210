package io.acko.domain.observation;

import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ResourceVersion;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An Event that a Kubernetes controller recorded. Events are best effort, so they only explain a
 * wait in the status and never decide a write.
 *
 * @param version changes whenever the Event recurs, and is more precise than its timestamps
 */
public record ObservedEvent(
    boolean warning, String reason, String message, ResourceVersion version) {

  /**
   * Matches the parts of a message that differ at each attempt. These parts are removed, because
   * each difference would cause a status write.
   */
  private static final Pattern VARYING =
      Pattern.compile("^\\(combined from similar events\\): | ?\"?\\b[0-9a-f]{64}\\b\"?");

  /** Reads an Event of the core API group. */
  public static ObservedEvent of(JsonObject event) {
    return new ObservedEvent(
        event.has("type", "Warning"),
        event.text("reason").orElse(""),
        VARYING
            .matcher(event.text("message").orElse(""))
            .replaceAll("")
            .strip()
            .replaceAll("\\s+", " "),
        ObservedObject.versionOf(event));
  }

  /** Returns the Event that occurred last. */
  public static Optional<ObservedEvent> latest(Stream<ObservedEvent> events) {
    return events.reduce((one, other) -> other.version.isAtLeast(one.version) ? other : one);
  }

  /** Returns the reason and the message in one line. */
  public String text() {
    return reason + ": " + message;
  }
}
