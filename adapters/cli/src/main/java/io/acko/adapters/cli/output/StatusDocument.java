package io.acko.adapters.cli.output;

import io.acko.application.port.kubernetes.ClusterReader.Event;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.ClusterEvent;
import java.util.Optional;

/** The JSON form of {@code acko status}. Scripts rely on its fields, so only add to them. */
public final class StatusDocument {
  private StatusDocument() {}

  /** Returns the document. A part that could not be read is named in {@code unknown} instead. */
  public static JsonObject of(ClusterReport report) {
    JsonObject metadata = report.object().map("metadata");
    return JsonObject.build()
        .put("namespace", metadata.get("namespace"))
        .put("name", metadata.get("name"))
        .put("generation", metadata.get("generation"))
        .put("status", report.object().map("status"))
        .put("podNodes", report.podNodes().known().map(JsonObject::ofTexts))
        .put(
            "backups",
            report
                .backups()
                .known()
                .map(all -> JsonArray.of(all.stream().map(StatusDocument::backup).toList())))
        .put(
            "events",
            report
                .events()
                .known()
                .map(all -> JsonArray.of(all.stream().map(StatusDocument::event).toList())))
        .put(
            "unknown",
            JsonObject.build()
                .put("podNodes", cause(report.podNodes()))
                .put("backups", cause(report.backups()))
                .put("events", cause(report.events()))
                .build())
        .build();
  }

  private static Optional<JsonValue> cause(Reading<?> reading) {
    return reading instanceof Reading.Unknown<?>(String why)
        ? Optional.of(JsonValue.of(why))
        : Optional.empty();
  }

  private static JsonObject backup(JsonObject resource) {
    return JsonObject.build()
        .put("kind", resource.get("kind"))
        .put("name", resource.at("metadata", "name"))
        .put("status", resource.map("status"))
        .build();
  }

  private static JsonObject event(Event event) {
    return JsonObject.build()
        .put("type", event.severity() == ClusterEvent.Severity.WARNING ? "Warning" : "Normal")
        .put("reason", event.reason())
        .put("message", event.message())
        .put("at", event.at().map(at -> JsonValue.of(at.toString())))
        .build();
  }
}
