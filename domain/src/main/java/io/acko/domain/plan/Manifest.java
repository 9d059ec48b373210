package io.acko.domain.plan;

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
 * A whole object as it is to be: every field that the operator owns, and no other.
 *
 * <p>It bears a digest of itself, so that a field dropped from it is noticed although the object in
 * the API server still holds every field that is left.
 */
public record Manifest(ObjectRef ref, JsonObject body) {

  /** The annotation that bears the digest. */
  public static final String DIGEST = "acko.io/manifest-digest";

  /** Builds an object owned by the cluster, with its digest. */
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
    JsonObject whole =
        content
            .with("apiVersion", JsonValue.of(ref.kind().apiVersion()))
            .with("kind", JsonValue.of(ref.kind().kind()))
            .with("metadata", metadata);
    JsonObject signed =
        annotations.with(DIGEST, JsonValue.of(JsonDigest.of(withoutReplicas(whole))));
    return new Manifest(ref, whole.with("metadata", metadata.with("annotations", signed)));
  }

  /**
   * A number of pods is always told and compared by itself, and changed by itself when a set
   * shrinks: it would cost a second write to bring the digest after it.
   */
  private static JsonObject withoutReplicas(JsonObject whole) {
    return whole.get("spec").isPresent()
        ? whole.with("spec", whole.map("spec").without("replicas"))
        : whole;
  }

  /** Whether an object already is as this says; what others added to it does not matter. */
  public boolean isHeldBy(ObservedObject object) {
    return ManifestMatcher.holds(object.body(), body);
  }

  /** The digest that it bears. */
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
