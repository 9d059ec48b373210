package io.acko.domain.observation;

import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.Optional;

/**
 * A Kubernetes object, as last read from the API server.
 *
 * @param owner the UID of its controller
 * @param body the whole object
 */
public record ObservedObject(
    ObjectRef ref,
    Uid uid,
    ResourceVersion version,
    Optional<Uid> owner,
    boolean terminating,
    JsonObject body) {

  /** Returns {@code metadata.creationTimestamp}. */
  public Optional<Instant> creationTime() {
    return body.text("metadata", "creationTimestamp").map(Instant::parse);
  }

  /** Returns whether this object was created before the other one; false if a time is unknown. */
  public boolean isOlderThan(ObservedObject other) {
    return creationTime()
        .flatMap(created -> other.creationTime().filter(created::isBefore))
        .isPresent();
  }

  public Optional<String> annotation(String name) {
    return body.text("metadata", "annotations", name);
  }

  public Optional<String> label(String name) {
    return body.text("metadata", "labels", name);
  }

  /** Returns the UID in the metadata of an object. */
  public static Uid uidOf(JsonObject object) {
    return new Uid(object.text("metadata", "uid").orElse(""));
  }

  /** Returns the version in the metadata of an object or list, or zero. */
  public static ResourceVersion versionOf(JsonObject object) {
    return object
        .text("metadata", "resourceVersion")
        .map(ResourceVersion::new)
        .orElse(ResourceVersion.ZERO);
  }
}
