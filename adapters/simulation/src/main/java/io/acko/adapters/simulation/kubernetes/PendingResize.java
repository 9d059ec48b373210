package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.Quantity;
import io.acko.domain.observation.ContainerSize;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.stream.Stream;

/**
 * A resize that the kubelet has not carried out.
 *
 * @param inEffect the resources with which the server container runs
 * @param isDeferred whether the kubelet has found that the Kubernetes node has no room
 */
public record PendingResize(JsonObject inEffect, boolean isDeferred) {
  /** Returns the resources with which the server of a pod runs. */
  static JsonObject inEffect(StoredObject pod) {
    return pod.pod().resize().map(PendingResize::inEffect).orElseGet(() -> requested(pod));
  }

  static JsonObject requested(StoredObject pod) {
    return pod.spec()
        .objects("containers")
        .filter(one -> one.has("name", ObjectNames.SERVER_CONTAINER))
        .findFirst()
        .orElse(JsonObject.EMPTY)
        .map("resources");
  }

  /** Returns whether the pod asks the Kubernetes node for more than it has now. */
  static boolean needsRoom(StoredObject pod) {
    ContainerSize now = ContainerSize.read(inEffect(pod));
    ContainerSize next = ContainerSize.read(requested(pod));
    return Stream.of(ContainerSize.Amount.CPU_REQUEST, ContainerSize.Amount.MEMORY_REQUEST)
        .anyMatch(one -> Quantity.isLarger(next.get(one).orElse("0"), now.get(one).orElse("0")));
  }

  /** Merges the containers of a patch into a pod, by their names. */
  static JsonObject patched(JsonObject pod, JsonObject patch) {
    List<JsonObject> containers =
        pod.objects("spec", "containers")
            .map(
                one ->
                    patch
                        .objects("containers")
                        .filter(change -> change.get("name").equals(one.get("name")))
                        .reduce(one, JsonObject::overlaidBy))
            .toList();
    return pod.with("spec", pod.map("spec").with("containers", JsonArray.of(containers)));
  }
}
