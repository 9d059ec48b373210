package io.acko.adapters.testkit.apiserver;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.acko.adapters.crd.mapping.StatusMapping;
import io.acko.adapters.simulation.engine.VirtualClock;
import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStatus;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.PodSerializer;
import io.acko.adapters.simulation.kubernetes.PodState;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.status.ClusterStatus;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Converts between stored objects and their API representation. */
final class ObjectSerializer {
  private static final List<String> GIVEN_BY_SERVER =
      List.of(
          "uid",
          "resourceVersion",
          "generation",
          "creationTimestamp",
          "deletionTimestamp",
          "deletionGracePeriodSeconds",
          "managedFields",
          "selfLink");

  /** The default of a cluster's status in the CRD. */
  private static final JsonObject DEFAULT_STATUS =
      JsonObject.build().put("observedGeneration", 0).build();

  /** The resolution of Kubernetes timestamps. */
  private static final ChronoUnit TIME_RESOLUTION = ChronoUnit.SECONDS;

  private final ObjectStore store;

  ObjectSerializer(ObjectStore store) {
    this.store = store;
  }

  JsonObject of(StoredObject stored) {
    Optional<Resource> resource = Resource.ofKind(stored.key().kind());
    JsonObject body = stored.body();
    JsonObject named =
        body.with("apiVersion", JsonValue.of(resource.map(Resource::apiVersion).orElse("v1")))
            .with("kind", JsonValue.of(stored.key().kind()))
            .with("metadata", metadata(stored, body.map("metadata")));
    JsonObject status = status(stored);
    JsonObject bound = bound(stored, named);
    return status.isEmpty() ? bound.without("status") : bound.with("status", status);
  }

  JsonObject list(Resource resource, List<JsonObject> items) {
    JsonObject metadata = JsonObject.build().put("resourceVersion", "" + store.version()).build();
    return JsonObject.build()
        .put("apiVersion", resource.apiVersion())
        .put("kind", resource.kind() + "List")
        .put("metadata", metadata)
        .put("items", JsonArray.of(items))
        .build();
  }

  private static JsonObject metadata(StoredObject stored, JsonObject known) {
    JsonObject full =
        known
            .with("name", JsonValue.of(stored.key().name()))
            .with("creationTimestamp", JsonValue.of(VirtualClock.START.toString()));
    JsonObject placed =
        stored.key().namespace().isEmpty()
            ? full
            : full.with("namespace", JsonValue.of(stored.key().namespace()));
    return stored
        .deletedAt()
        .map(
            at ->
                placed.with(
                    "deletionTimestamp", JsonValue.of(at.truncatedTo(TIME_RESOLUTION).toString())))
        .orElse(placed);
  }

  /** Adds {@code spec.nodeName} if the object is a scheduled pod. */
  private static JsonObject bound(StoredObject stored, JsonObject body) {
    String node = stored.pod().node();
    return node.isEmpty()
        ? body
        : body.with("spec", body.map("spec").with("nodeName", JsonValue.of(node)));
  }

  private JsonObject status(StoredObject stored) {
    if (stored.key().kind().equals(Resource.BUDGETS.kind())) {
      return new EvictionApi(store).status(stored);
    }
    if (stored.key().kind().equals(Resource.DEFINITIONS.kind())) {
      JsonObject established =
          JsonObject.build().put("type", "Established").put("status", "True").build();
      return JsonObject.EMPTY.with("conditions", JsonArray.of(established));
    }
    return switch (stored.status()) {
      case ObjectStatus.OfCluster(var status) ->
          status.equals(ClusterStatus.NONE) ? DEFAULT_STATUS : StatusMapping.write(status);
      case ObjectStatus.Fields(var fields) -> fields;
      case PodState _ -> PodSerializer.status(stored, TIME_RESOLUTION);
    };
  }

  /** Returns the fields of a request body that are stored as written. */
  static JsonObject toStored(Resource resource, JsonObject body) {
    JsonObject metadata = body.map("metadata");
    for (String name : GIVEN_BY_SERVER) {
      metadata = metadata.without(name);
    }
    for (String name : List.of("finalizers", "ownerReferences", "labels", "annotations")) {
      boolean nothing = metadata.get(name).filter(JsonValue::isEmpty).isPresent();
      metadata = nothing ? metadata.without(name) : metadata;
    }
    return decoded(resource, body).with("metadata", metadata).without("status");
  }

  /**
   * Returns the body that replaces an existing object. A client may send back fields that {@link
   * #of} added: the API version, kind, name, namespace and a pod's {@code nodeName}. Each of them
   * is dropped unless the stored object already has it.
   */
  static JsonObject toStored(Resource resource, StoredObject live, JsonObject body) {
    JsonObject requested = toStored(resource, body);
    for (String name : List.of("apiVersion", "kind")) {
      requested = live.written().get(name).isPresent() ? requested : requested.without(name);
    }
    JsonObject metadata = requested.map("metadata");
    for (String name : List.of("name", "namespace")) {
      metadata = live.metadata().get(name).isPresent() ? metadata : metadata.without(name);
    }
    JsonObject placed = requested.with("metadata", metadata);
    return live.key().kind().equals(Kinds.POD) && live.spec().get("nodeName").isEmpty()
        ? unbound(live, placed)
        : placed;
  }

  private static JsonObject unbound(StoredObject live, JsonObject pod) {
    JsonObject spec = pod.map("spec").without("nodeName");
    return spec.isEmpty() && live.written().get("spec").isEmpty()
        ? pod.without("spec")
        : pod.with("spec", spec);
  }

  /** Moves a Secret's write-only {@code stringData} into {@code data}. */
  private static JsonObject decoded(Resource resource, JsonObject body) {
    JsonObject texts = body.map("stringData");
    if (resource != Resource.SECRETS || texts.isEmpty()) {
      return body;
    }
    JsonObject data = body.map("data");
    for (var entry : texts.texts().entrySet()) {
      String encoded = Base64.getEncoder().encodeToString(entry.getValue().getBytes(UTF_8));
      data = data.with(entry.getKey(), JsonValue.of(encoded));
    }
    return body.without("stringData").with("data", data);
  }
}
