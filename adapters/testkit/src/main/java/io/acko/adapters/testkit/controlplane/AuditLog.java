package io.acko.adapters.testkit.controlplane;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads an API server's audit log.
 *
 * <p>Each read first sends a marker request and waits for it to be logged, so that earlier requests
 * are included.
 */
public final class AuditLog {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final String PROBE = "/version?audit-probe=";
  private static final JsonMapper JSON = new JsonMapper();

  private final Content content;
  private final Consumer<String> get;

  AuditLog(Content content, Consumer<String> get) {
    this.content = content;
    this.get = get;
  }

  /** A position in the log, in bytes. It can be within a line that was still being written. */
  public record Mark(long position) {}

  /** The raw text of the log. */
  interface Content {
    long size();

    /** Returns the text from a byte offset. */
    String from(long position);
  }

  /** Returns the current end of the log. */
  public Mark mark() {
    catchUp();
    return new Mark(content.size());
  }

  /** Returns the requests logged after the mark, oldest first. */
  public List<AuditEntry> entriesAfter(Mark mark) {
    catchUp();
    return completeLinesFrom(mark.position())
        .filter(line -> !line.isBlank() && !line.contains(PROBE))
        .map(AuditLog::parse)
        .filter(event -> event.path("stage").asString("").equals("ResponseComplete"))
        .map(AuditLog::entry)
        .toList();
  }

  /**
   * Returns the complete lines after a position. The first and the last line can be partial,
   * because the API server may have been writing them.
   */
  private Stream<String> completeLinesFrom(long position) {
    // Reading starts one byte early. The first line is then either empty or the rest of a partial
    // line, so it can always be skipped.
    String text = position == 0 ? "\n" + content.from(0) : content.from(position - 1);
    return text.substring(0, text.lastIndexOf('\n') + 1).lines().skip(1);
  }

  private void catchUp() {
    long from = content.size();
    String probe = PROBE + UUID.randomUUID();
    try {
      get.accept(probe);
    } catch (RuntimeException unreachable) {
      return; // The API server is stopped, so the log is complete.
    }
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!content.from(from).contains(probe)) {
      if (System.nanoTime() > deadline) {
        throw new IllegalStateException(
            "The marker request is not in the audit log after " + TIMEOUT);
      }
      Pause.of(Duration.ofMillis(10));
    }
  }

  static JsonNode parse(String line) {
    return JSON.readTree(line);
  }

  static AuditEntry entry(JsonNode event) {
    JsonNode object = event.path("objectRef");
    JsonNode impersonated = event.path("impersonatedUser");
    JsonNode user = impersonated.isMissingNode() ? event.path("user") : impersonated;
    return new AuditEntry(
        text(event, "verb"),
        text(object, "apiGroup"),
        text(object, "resource"),
        text(object, "subresource"),
        text(object, "namespace"),
        text(object, "name"),
        text(user, "username"),
        text(event, "userAgent"),
        text(event, "requestURI").contains("dryRun=All"),
        event.path("responseStatus").path("code").asInt(0),
        Instant.parse(text(event, "stageTimestamp")));
  }

  private static String text(JsonNode node, String field) {
    return node.path(field).asString("");
  }
}
