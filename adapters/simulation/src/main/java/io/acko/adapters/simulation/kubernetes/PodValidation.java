package io.acko.adapters.simulation.kubernetes;

import io.acko.adapters.simulation.kubernetes.WriteResponse.Rejected;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.Quantity;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A few of the rules by which the API server validates pods and pod templates. */
final class PodValidation {

  private PodValidation() {}

  static Optional<Rejected> rejection(WriteRequest request) {
    if (!request.kind().equals(Kinds.POD)) {
      return toleration("spec.template.spec", request.spec().map("template").map("spec"));
    }
    List<JsonObject> containers = request.spec().list("containers").maps();
    Stream<Rejected> ofContainers =
        IntStream.range(0, containers.size())
            .boxed()
            .flatMap(i -> container(request, "spec.containers[" + i + "]", containers.get(i)));
    return ofContainers.findFirst().or(() -> toleration("spec", request.spec()));
  }

  /**
   * Rejects a toleration key with a space. This rule represents all the API server's rules that the
   * operator's own validation does not check.
   */
  private static Optional<Rejected> toleration(String path, JsonObject pod) {
    List<String> keys = pod.objects("tolerations").map(one -> one.text("key").orElse("")).toList();
    return keys.stream()
        .filter(key -> key.contains(" "))
        .findFirst()
        .map(
            key ->
                Rejected.invalid(
                    path + ".tolerations[" + keys.indexOf(key) + "].key",
                    invalidValue(key) + ": name part must consist of alphanumeric characters"));
  }

  private static Stream<Rejected> container(
      WriteRequest request, String path, JsonObject container) {
    List<String> mounts =
        container.objects("volumeMounts").map(mount -> mount.text("name").orElse("")).toList();
    return Stream.concat(
        cpuAboveLimit(container.map("resources"))
            .map(why -> Rejected.invalid(path + ".resources.requests", why))
            .stream(),
        mounts.stream()
            .filter(name -> request.spec().objects("volumes").noneMatch(v -> v.has("name", name)))
            .map(
                name ->
                    Rejected.invalid(
                        path + ".volumeMounts[" + mounts.indexOf(name) + "].name",
                        "Not found: \"" + name + "\"")));
  }

  private static Optional<String> cpuAboveLimit(JsonObject resources) {
    String requested = resources.text("requests", "cpu").orElse("0");
    return resources
        .text("limits", "cpu")
        .filter(limit -> Quantity.isLarger(requested, limit))
        .map(
            limit ->
                invalidValue(requested) + ": must be less than or equal to cpu limit of " + limit);
  }

  private static String invalidValue(String value) {
    return "Invalid value: \"" + value + "\"";
  }
}
