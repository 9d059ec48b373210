package io.acko.adapters.kubernetes.write;

import io.acko.adapters.kubernetes.client.GuardedJsonPatch;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes the fields of an object that the peer wrote the operator's own, before its first apply.
 *
 * <p>An apply takes away only what its own manager applied before. What the peer wrote by updates
 * would stay for ever: a sidecar that the spec no longer names, or a port beside the one that it
 * names now, which the API server refuses as a double (ADR 0035).
 */
final class FieldManagerMigration {
  /** What the API server calls a program by that does not name itself: the peer's binary. */
  private static final JsonValue PEER = JsonValue.of("manager");

  private final JsonObject metadata;
  private final JsonValue manager;

  FieldManagerMigration(JsonObject object, String fieldManager) {
    this.metadata = object.map("metadata");
    this.manager = JsonValue.of(fieldManager);
  }

  /** The JSON patch that does it; nothing once the operator has applied the object itself. */
  Optional<JsonArray> handover() {
    List<JsonObject> peers = entries().filter(FieldManagerMigration::isPeers).toList();
    return peers.isEmpty() || entries().anyMatch(this::isOwn)
        ? Optional.empty()
        : Optional.of(
            GuardedJsonPatch.ofVersion(seen())
                .add("/metadata/managedFields", handedOver(peers))
                .build());
  }

  private JsonArray handedOver(List<JsonObject> peers) {
    JsonObject fields =
        peers.stream()
            .map(entry -> entry.map("fieldsV1"))
            .reduce(JsonObject.EMPTY, JsonObject::overlaidBy);
    JsonObject own =
        peers
            .getLast()
            .with("manager", manager)
            .with("operation", JsonValue.of("Apply"))
            .with("fieldsV1", fields);
    return JsonArray.of(
        Stream.concat(entries().filter(entry -> !isPeers(entry)), Stream.of(own)).toList());
  }

  private Stream<JsonObject> entries() {
    return metadata.list("managedFields").maps().stream();
  }

  private static boolean isPeers(JsonObject entry) {
    return entry.get("manager").equals(Optional.of(PEER))
        && entry.text("operation").equals(Optional.of("Update"))
        && entry.text("subresource").isEmpty();
  }

  private boolean isOwn(JsonObject entry) {
    return entry.get("manager").equals(Optional.of(manager))
        && entry.text("operation").equals(Optional.of("Apply"));
  }

  private WritePrecondition seen() {
    return new WritePrecondition(
        new Uid(metadata.text("uid").orElse("")),
        metadata.text("resourceVersion").map(ResourceVersion::new).orElse(ResourceVersion.ZERO));
  }
}
