package io.acko.adapters.kubernetes.write;

import io.acko.adapters.kubernetes.client.JsonPatch;
import io.acko.domain.cluster.ResourceVersion;
import io.acko.domain.cluster.Uid;
import io.acko.domain.decision.Precondition;
import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Value;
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
final class PeerFields {
  /** What the API server calls a program by that does not name itself: the peer's binary. */
  private static final Value PEER = Value.of("manager");

  private final MapValue metadata;
  private final Value manager;

  PeerFields(MapValue object, String fieldManager) {
    this.metadata = object.map("metadata");
    this.manager = Value.of(fieldManager);
  }

  /** The JSON patch that does it; nothing once the operator has applied the object itself. */
  Optional<ListValue> handover() {
    List<MapValue> peers = entries().filter(PeerFields::isPeers).toList();
    return peers.isEmpty() || entries().anyMatch(this::isOwn)
        ? Optional.empty()
        : Optional.of(
            JsonPatch.ofVersion(seen()).add("/metadata/managedFields", handedOver(peers)).build());
  }

  private ListValue handedOver(List<MapValue> peers) {
    MapValue fields =
        peers.stream()
            .map(entry -> entry.map("fieldsV1"))
            .reduce(MapValue.EMPTY, MapValue::overlaidBy);
    MapValue own =
        peers
            .getLast()
            .with("manager", manager)
            .with("operation", Value.of("Apply"))
            .with("fieldsV1", fields);
    return ListValue.of(
        Stream.concat(entries().filter(entry -> !isPeers(entry)), Stream.of(own)).toList());
  }

  private Stream<MapValue> entries() {
    return metadata.list("managedFields").maps().stream();
  }

  private static boolean isPeers(MapValue entry) {
    return entry.get("manager").equals(Optional.of(PEER))
        && entry.text("operation").equals(Optional.of("Update"))
        && entry.text("subresource").isEmpty();
  }

  private boolean isOwn(MapValue entry) {
    return entry.get("manager").equals(Optional.of(manager))
        && entry.text("operation").equals(Optional.of("Apply"));
  }

  private Precondition seen() {
    return new Precondition(
        new Uid(metadata.text("uid").orElse("")),
        metadata.text("resourceVersion").map(ResourceVersion::new).orElse(ResourceVersion.ZERO));
  }
}
