package io.acko.adapters.kubernetes.write;

import io.acko.adapters.kubernetes.client.GuardedJsonPatch;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.WritePrecondition;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Transfers the Go operator's managed fields to this operator before its first apply to an object.
 *
 * <p>Server-side apply removes only fields that the same field manager applied earlier. Fields from
 * the Go operator's updates would remain: a sidecar that is no longer in the spec, or an old port
 * that the API server rejects as a duplicate.
 */
final class FieldManagerMigration {
  /** The Go operator's field manager name, which defaults to the name of its binary. */
  private static final JsonValue ACKO_MANAGER = JsonValue.of("manager");

  private final JsonObject object;
  private final JsonValue manager;

  FieldManagerMigration(JsonObject object, String fieldManager) {
    this.object = object;
    this.manager = JsonValue.of(fieldManager);
  }

  /** Returns the JSON Patch, or empty if no migration is needed. */
  Optional<JsonArray> patch() {
    List<JsonObject> ackoEntries = entries().filter(FieldManagerMigration::isAckoEntry).toList();
    return ackoEntries.isEmpty() || entries().anyMatch(this::isOwn)
        ? Optional.empty()
        : Optional.of(
            GuardedJsonPatch.ofVersion(WritePrecondition.of(object))
                .add("/metadata/managedFields", migrated(ackoEntries))
                .build());
  }

  private JsonArray migrated(List<JsonObject> ackoEntries) {
    JsonObject fields =
        ackoEntries.stream()
            .map(entry -> entry.map("fieldsV1"))
            .reduce(JsonObject.EMPTY, JsonObject::overlaidBy);
    JsonObject own =
        ackoEntries
            .getLast()
            .with("manager", manager)
            .with("operation", JsonValue.of("Apply"))
            .with("fieldsV1", fields);
    return JsonArray.of(
        Stream.concat(entries().filter(entry -> !isAckoEntry(entry)), Stream.of(own)).toList());
  }

  private Stream<JsonObject> entries() {
    return object.map("metadata").list("managedFields").maps().stream();
  }

  private static boolean isAckoEntry(JsonObject entry) {
    return entry.get("manager").equals(Optional.of(ACKO_MANAGER))
        && entry.text("operation").equals(Optional.of("Update"))
        && entry.text("subresource").isEmpty();
  }

  private boolean isOwn(JsonObject entry) {
    return entry.get("manager").equals(Optional.of(manager))
        && entry.text("operation").equals(Optional.of("Apply"));
  }
}
