package io.acko.adapters.cli.output;

import io.acko.application.port.kubernetes.ClusterReader.Event;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.ClusterEvent;
import java.util.List;

/** The JSON form of {@code acko status}: the stored status and the events. */
public final class StatusDocument {
  private StatusDocument() {}

  public static JsonObject of(JsonObject object, Reading<List<Event>> events) {
    JsonObject metadata = object.map("metadata");
    return JsonObject.build()
        .put("namespace", metadata.get("namespace"))
        .put("name", metadata.get("name"))
        .put("generation", metadata.get("generation"))
        .put("status", object.map("status"))
        .put("events", events.known().map(StatusDocument::events))
        .build();
  }

  private static JsonArray events(List<Event> all) {
    return JsonArray.of(
        all.stream()
            .map(
                event ->
                    JsonObject.build()
                        .put(
                            "type",
                            event.severity() == ClusterEvent.Severity.WARNING
                                ? "Warning"
                                : "Normal")
                        .put("reason", event.reason())
                        .put("message", event.message())
                        .put("at", event.at().map(at -> JsonValue.of(at.toString())))
                        .build())
            .toList());
  }
}
