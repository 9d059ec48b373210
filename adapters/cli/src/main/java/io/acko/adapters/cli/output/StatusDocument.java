package io.acko.adapters.cli.output;

import io.acko.application.port.kubernetes.ClusterReader.Event;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.ClusterEvent;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The JSON form of {@code acko status}. Scripts rely on its fields, so never rename or remove a
 * field.
 */
public final class StatusDocument {
  private StatusDocument() {}

  /** Returns the document. A part that could not be read is named in {@code unknown} instead. */
  public static JsonObject of(ClusterReport report) {
    return resource(report.object())
        .put("podNodes", report.podNodes().known().map(JsonObject::ofTexts))
        .put("backups", array(report.backups(), StatusDocument::backup))
        .put("events", array(report.events(), StatusDocument::event))
        .put(
            "unknown",
            JsonObject.build()
                .putText("podNodes", report.podNodes().unknownReason())
                .putText("backups", report.backups().unknownReason())
                .putText("events", report.events().unknownReason())
                .build())
        .build();
  }

  static JsonObjectBuilder resource(JsonObject object) {
    JsonObject metadata = object.map("metadata");
    return JsonObject.build()
        .put("namespace", metadata.get("namespace"))
        .put("name", metadata.get("name"))
        .put("generation", metadata.get("generation"))
        .put("status", object.map("status"));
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

  private static <T> Optional<JsonArray> array(
      Reading<List<T>> items, Function<T, JsonObject> toJson) {
    return items.known().map(all -> JsonArray.of(all.stream().map(toJson).toList()));
  }
}
