package io.acko.adapters.testkit.apiserver;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Serves API discovery. */
final class Discovery {
  private static final JsonArray VERBS =
      JsonArray.of(
          JsonValue.of("create"),
          JsonValue.of("delete"),
          JsonValue.of("get"),
          JsonValue.of("list"),
          JsonValue.of("patch"),
          JsonValue.of("update"),
          JsonValue.of("watch"));

  private Discovery() {}

  /** Lists the resources of the requested API version, or returns empty if it is not served. */
  static Optional<Response> of(Request request) {
    List<String> path = request.path();
    String version =
        path.size() == 2 && path.getFirst().equals("api")
            ? path.get(1)
            : path.size() == 3 && path.getFirst().equals("apis")
                ? path.get(1) + "/" + path.get(2)
                : "";
    List<JsonObject> found =
        Arrays.stream(Resource.values())
            .filter(resource -> resource.apiVersion().equals(version))
            .map(Discovery::describe)
            .toList();
    return found.isEmpty() || !request.method().equals("GET")
        ? Optional.empty()
        : Optional.of(
            Response.ok(
                JsonObject.build()
                    .put("kind", "APIResourceList")
                    .put("apiVersion", "v1")
                    .put("groupVersion", version)
                    .put("resources", JsonArray.of(found))
                    .build()));
  }

  private static JsonObject describe(Resource resource) {
    return JsonObject.build()
        .put("name", resource.plural())
        .put("singularName", "")
        .put("namespaced", !resource.is(Resource.Flag.GLOBAL))
        .put("kind", resource.kind())
        .put("verbs", VERBS)
        .build();
  }
}
