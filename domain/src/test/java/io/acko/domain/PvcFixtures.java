package io.acko.domain;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds PVCs as the StatefulSet controller creates them. */
public final class PvcFixtures {
  private PvcFixtures() {}

  /** Returns the PVCs of one pod. */
  public static List<ObservedObject> of(ObservedObject set, String pod) {
    return set.body().map("spec").list("volumeClaimTemplates").maps().stream()
        .map(template -> made(template, pod))
        .toList();
  }

  private static ObservedObject made(JsonObject template, String pod) {
    ObjectRef ref = ObjectNames.pvc(template.text("metadata", "name").orElseThrow(), pod);
    JsonObject metadata =
        template
            .map("metadata")
            .with("name", JsonValue.of(ref.name()))
            .with("namespace", JsonValue.of(Clusters.KEY.namespace()));
    JsonObject bound =
        JsonObject.build()
            .put("phase", "Bound")
            .put("capacity", template.at("spec", "resources", "requests"))
            .build();
    return stored(
        ref, "uid-" + ref.name(), template.with("metadata", metadata).with("status", bound), false);
  }

  /** Returns a copy with only these labels. */
  public static ObservedObject labelled(ObservedObject claim, Map<String, String> labels) {
    JsonObject metadata = claim.body().map("metadata");
    return stored(
        claim.ref(),
        claim.uid().text(),
        claim
            .body()
            .with(
                "metadata",
                metadata.with("labels", JsonObject.ofTexts(labels)).without("annotations")),
        false);
  }

  /** Returns a copy with an additional annotation. */
  public static ObservedObject annotated(ObservedObject claim, String name, String value) {
    JsonObject metadata = claim.body().map("metadata");
    JsonObject more = metadata.map("annotations").with(name, JsonValue.of(value));
    return stored(
        claim.ref(),
        claim.uid().text(),
        claim.body().with("metadata", metadata.with("annotations", more)),
        claim.terminating());
  }

  /** Returns a spec with a block volume and an init method. */
  public static JsonObject device(String size, String init) {
    JsonObject volume = storage(size, false).list("volumes").maps().getFirst();
    JsonObject claim = volume.map("source").map("persistentVolume");
    JsonObject source =
        JsonObject.EMPTY.with("persistentVolume", claim.with("volumeMode", JsonValue.of("Block")));
    return JsonObject.EMPTY.with(
        "volumes",
        JsonArray.of(volume.with("source", source).with("initMethod", JsonValue.of(init))));
  }

  /** Returns a spec with local storage, optionally deleted on restart. */
  public static ClusterSpec local(int size, String storageClass, boolean releases) {
    JsonObject volume = storage("1Gi", false).list("volumes").maps().getFirst();
    JsonObject claim =
        volume
            .map("source")
            .map("persistentVolume")
            .with("storageClass", JsonValue.of(storageClass));
    JsonObject storage =
        JsonObject.build()
            .put(
                "volumes",
                JsonArray.of(
                    volume.with("source", JsonObject.EMPTY.with("persistentVolume", claim))))
            .put("localStorageClasses", JsonArray.ofTexts(List.of("local")))
            .put("deleteLocalStorageOnRestart", releases)
            .build();
    return ClusterSpec.read(TestCluster.spec(size).document().with("storage", storage));
  }

  /** Returns a copy with a different body. */
  public static ObservedObject withBody(ObservedObject claim, JsonObject body) {
    return stored(claim.ref(), claim.uid().text(), body, claim.terminating());
  }

  /** Returns an unbound copy. */
  public static ObservedObject unbound(ObservedObject claim) {
    return stored(claim.ref(), claim.uid().text(), claim.body().without("status"), false);
  }

  /** Returns a terminating copy. */
  public static ObservedObject terminating(ObservedObject claim) {
    return stored(claim.ref(), claim.uid().text(), claim.body(), true);
  }

  private static ObservedObject stored(
      ObjectRef ref, String uid, JsonObject body, boolean terminating) {
    return new ObservedObject(
        ref, new Uid(uid), new ResourceVersion("180"), Optional.empty(), terminating, body);
  }

  /** Returns a spec with one PVC. */
  public static JsonObject storage(String size, boolean cascade) {
    JsonObject source =
        JsonObject.build()
            .put("persistentVolume", JsonObject.build().put("size", size).build())
            .build();
    return JsonObject.build()
        .put(
            "volumes",
            JsonArray.of(
                JsonObject.build()
                    .put("name", "data")
                    .put("source", source)
                    .put("aerospike", JsonObject.build().put("path", "/opt/aerospike/data").build())
                    .put("cascadeDelete", cascade)
                    .build()))
        .build();
  }
}
