package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The changes that mutating webhooks commonly make to a pod spec. Each one is idempotent. */
public enum MutatingAdmission {
  /** Moves every image to a registry mirror. */
  MIRROR,
  /** Appends a digest to every image. */
  DIGEST,
  /** Sets the CPU request of every container, as GKE Autopilot does. */
  REQUESTS,
  /** Inserts a container before all others, as a service mesh does. */
  SIDECAR;

  private static final String MIRROR_PREFIX = "mirror.example/";
  private static final String DIGEST_PREFIX = "@sha256:";
  private static final String PROXY = "mesh-proxy";

  /** Returns the image of a container as it was before admission. */
  public static String requestedImage(JsonObject container) {
    return image(container).replace(MIRROR_PREFIX, "").split(DIGEST_PREFIX, -1)[0];
  }

  /** Mutates every pod that is created from now on. */
  public void installForPods(ObjectStore store) {
    store.mutate(
        (key, object) ->
            key.kind().equals(Kinds.POD) && store.get(key).isEmpty() ? mutate(object) : object);
  }

  /** Mutates the pod template in every later write of a StatefulSet. */
  public void installForStatefulSets(ObjectStore store) {
    store.mutate(
        (key, object) -> {
          JsonObject spec = object.map("spec");
          return key.kind().equals(Kinds.STATEFUL_SET)
              ? object.with("spec", spec.with("template", mutate(spec.map("template"))))
              : object;
        });
  }

  private JsonObject mutate(JsonObject pod) {
    JsonObject spec = pod.map("spec");
    return pod.with(
        "spec",
        switch (this) {
          case MIRROR -> eachContainer(spec, MutatingAdmission::mirrored);
          case DIGEST -> eachContainer(spec, MutatingAdmission::pinned);
          case REQUESTS -> eachContainer(spec, MutatingAdmission::resized);
          case SIDECAR -> withProxy(spec);
        });
  }

  static JsonObject eachContainer(JsonObject spec, UnaryOperator<JsonObject> change) {
    JsonObject changed = spec;
    for (String list : List.of("initContainers", "containers")) {
      changed =
          changed.with(list, JsonArray.of(spec.list(list).maps().stream().map(change).toList()));
    }
    return changed;
  }

  private static JsonObject mirrored(JsonObject container) {
    String image = image(container).replace(MIRROR_PREFIX, "");
    return container.with("image", JsonValue.of(MIRROR_PREFIX + image));
  }

  private static JsonObject pinned(JsonObject container) {
    String digest = DIGEST_PREFIX + JsonDigest.of(requestedImage(container)).repeat(4);
    return container.with("image", JsonValue.of(image(container).replace(digest, "") + digest));
  }

  private static JsonObject resized(JsonObject container) {
    JsonObject requests = JsonObject.of("requests", JsonObject.of("cpu", "750m"));
    return container.overlaidBy(JsonObject.of("resources", requests));
  }

  private static JsonObject withProxy(JsonObject spec) {
    List<JsonObject> containers = spec.list("containers").maps();
    Predicate<JsonObject> isProxy = one -> one.text("name").equals(Optional.of(PROXY));
    JsonObject proxy =
        containers.stream()
            .filter(isProxy)
            .findFirst()
            .orElse(JsonObject.build().put("name", PROXY).put("image", "proxy:1").build());
    Stream<JsonObject> others = containers.stream().filter(isProxy.negate());
    return spec.with("containers", JsonArray.of(Stream.concat(Stream.of(proxy), others).toList()));
  }

  private static String image(JsonObject container) {
    return container.text("image").orElse("");
  }
}
