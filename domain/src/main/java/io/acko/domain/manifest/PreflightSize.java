package io.acko.domain.manifest;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.Quantity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Upper bounds for the requests and limits of each container in a small preflight pod. A preflight
 * pod is a short-lived pod that tests a change before any database pod is restarted.
 *
 * <p>The pod can be small because its server is empty. The server reserves address space for {@code
 * data-size}, but uses that memory only as records arrive.
 *
 * @param requests the upper bound of each request
 * @param limits the upper bound of each limit. A container that has no limit stays without a limit
 */
record PreflightSize(Map<String, String> requests, Map<String, String> limits) {

  private static final String ZERO = "0";

  /** No upper bounds, so that each container keeps its own limits. */
  private static final Map<String, String> OWN_LIMITS = Map.of();

  private static final Map<String, String> LOW_LIMITS = amounts("500m", "512Mi");

  /**
   * The sizes in the order in which they are offered to the API server. Requests of zero fit on a
   * full Kubernetes node, but a LimitRange or a policy may demand more. The limits are lowered only
   * if a quota or a LimitRange refuses the container's own limits, because the container may fail
   * with lower limits.
   */
  static final List<PreflightSize> ALL =
      Stream.of(amounts(ZERO, ZERO), amounts("10m", "16Mi"), amounts("100m", "128Mi"), LOW_LIMITS)
          .flatMap(
              requests ->
                  Stream.of(OWN_LIMITS, LOW_LIMITS)
                      .map(limits -> new PreflightSize(requests, limits)))
          .toList();

  private static Map<String, String> amounts(String cpu, String memory) {
    return Map.of("cpu", cpu, "memory", memory);
  }

  /** Returns the spec of a pod with all its containers reduced to this size. */
  JsonObject applyTo(JsonObject podSpec) {
    JsonObject reduced = podSpec;
    for (String list : List.of("initContainers", "containers")) {
      reduced = reduced.with(list, JsonArray.of(podSpec.objects(list).map(this::reduce).toList()));
    }
    return reduced;
  }

  private JsonObject reduce(JsonObject container) {
    JsonObject resources = container.map("resources");
    for (String name : List.of("cpu", "memory")) {
      Optional<String> limit = resources.text("limits", name);
      // Without a request, Kubernetes would take the limit or the default of a LimitRange.
      Optional<String> request =
          requests.containsValue(ZERO)
              ? Optional.of(ZERO)
              : resources.text("requests", name).or(() -> limit);
      resources = withAtMost(resources, "requests", name, request, requests);
      resources = withAtMost(resources, "limits", name, limit, limits);
    }
    return container.with("resources", resources);
  }

  private static JsonObject withAtMost(
      JsonObject resources,
      String field,
      String name,
      Optional<String> own,
      Map<String, String> bounds) {
    String bound = bounds.get(name);
    if (own.isEmpty() || bound == null) {
      return resources;
    }
    String amount = Quantity.isLarger(own.get(), bound) ? bound : own.get();
    return resources.with(field, resources.map(field).overlaidBy(JsonObject.of(name, amount)));
  }
}
