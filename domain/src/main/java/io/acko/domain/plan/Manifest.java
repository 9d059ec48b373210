package io.acko.domain.plan;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.api.Provisional;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import java.util.Map;

/**
 * The desired state of a Kubernetes object: exactly the fields that the operator owns.
 *
 * <p>A manifest carries its own hash in an annotation. When a field is removed from the manifest,
 * the stored object still matches all remaining fields. The changed hash then shows that the object
 * must be written again.
 */
@Provisional(only = {"ref", "body"})
public record Manifest(ObjectRef ref, JsonObject body) {

  /** The annotation that contains the hash. */
  public static final String DIGEST = PersistedKey.MANIFEST_DIGEST.key();

  /** Builds the manifest of an object that the cluster owns, including the hash annotation. */
  public static Manifest owned(
      ClusterResource owner,
      ObjectRef ref,
      Map<String, String> labels,
      JsonObject annotations,
      JsonObject content) {
    JsonObject metadata =
        JsonObject.build()
            .put("name", ref.name())
            .put("namespace", owner.key().namespace())
            .put("labels", JsonObject.ofTexts(labels))
            .put("ownerReferences", JsonArray.of(reference(owner.key(), owner.uid())))
            .put("annotations", annotations)
            .build();
    JsonObject object =
        content
            .with("apiVersion", JsonValue.of(ref.kind().apiVersion()))
            .with("kind", JsonValue.of(ref.kind().kind()))
            .with("metadata", metadata);
    JsonObject withDigest =
        annotations.with(DIGEST, JsonValue.of(JsonDigest.of(withoutReplicas(object))));
    return new Manifest(ref, object.with("metadata", metadata.with("annotations", withDigest)));
  }

  /**
   * Removes the replica count before the object is hashed. A scale-down patches only that field,
   * and updating the hash would need a second write.
   */
  private static JsonObject withoutReplicas(JsonObject object) {
    return object.get("spec").isPresent()
        ? object.with("spec", object.map("spec").without("replicas"))
        : object;
  }

  /** Returns whether the object has every field of this manifest. Additional fields are ignored. */
  public boolean matches(ObservedObject object) {
    return ManifestMatcher.matches(object.body(), body);
  }

  /** Returns the value of the hash annotation. */
  public String digest() {
    return body.text("metadata", "annotations", DIGEST).orElse("");
  }

  private static JsonObject reference(ClusterKey cluster, Uid uid) {
    ObjectRef self = new ObjectNames(cluster).self();
    return JsonObject.build()
        .put("apiVersion", self.kind().apiVersion())
        .put("kind", self.kind().kind())
        .put("name", self.name())
        .put("uid", uid.text())
        .put("controller", true)
        .put("blockOwnerDeletion", true)
        .build();
  }
}
