package io.acko.adapters.simulation.kubernetes;

import io.acko.adapters.simulation.kubernetes.WriteResponse.Rejected;
import io.acko.domain.json.JsonObject;
import java.util.Locale;
import java.util.Optional;

/**
 * A create or an update, as admission and validation see it.
 *
 * @param old the object that is updated; empty for a create, even if the name is taken
 */
record WriteRequest(StoreWriter by, ObjectKey key, Optional<StoredObject> old, JsonObject object) {

  /** Returns the kind in the Kubernetes API, where the pod of a Job is a pod like any other. */
  String kind() {
    return key.kind().equals(Kinds.JOB_POD) ? Kinds.POD : key.kind();
  }

  /** Returns the plural name that the API server's messages use for the kind. */
  String resource() {
    String singular = kind().toLowerCase(Locale.ROOT);
    return singular.endsWith("y") ? singular.replaceAll("y$", "ies") : singular + "s";
  }

  boolean isCreate() {
    return old.isEmpty();
  }

  JsonObject spec() {
    return object.map("spec");
  }

  WriteRequest withObject(JsonObject other) {
    return new WriteRequest(by, key, old, other);
  }

  Rejected forbidden(String why) {
    return Rejected.because(
        403, "Forbidden", "%s \"%s\" is forbidden: %s".formatted(resource(), key.name(), why));
  }
}
