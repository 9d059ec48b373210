package io.acko.domain.plan;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether to apply a StatefulSet again when its templates differ from what the operator
 * wrote (ADR 0067).
 *
 * <p>A manual change must be reverted. A change by a mutating webhook must be accepted, because the
 * webhook would repeat it after every write.
 *
 * <p>To find out who made the change, the operator applies the manifest once more, and records the
 * observed generation in an annotation. If this write reverts a manual change, the stored spec
 * changes, and the API server increments the generation. If a webhook repeats its change instead,
 * the stored spec stays the same. The generation then still equals the annotation, and the operator
 * stops writing.
 */
public final class StatefulSetMutations {

  private static final String MARKER = ObjectNames.REAPPLIED_GENERATION;

  private StatefulSetMutations() {}

  /**
   * Returns the manifest to apply at the observed version; empty if applying the manifest would
   * have no effect.
   */
  public static Optional<Manifest> toApply(Manifest desired, ObservedObject stored) {
    if (desired.matches(stored)) {
      return Optional.empty();
    }
    if (changedFields(desired, stored).isEmpty()) {
      return Optional.of(desired);
    }
    String generation =
        stored.uid().text() + "/" + stored.body().text("metadata", "generation").orElse("");
    return annotations(stored.body()).has(MARKER, generation)
            && ManifestMatcher.matches(stored.body(), requiredFields(desired.body()))
        ? Optional.empty()
        : Optional.of(
            withAnnotations(
                desired, annotations(desired.body()).with(MARKER, JsonValue.of(generation))));
  }

  /** Returns the template fields that differ although this manifest was the last one applied. */
  public static List<String> changedFields(Manifest desired, ObservedObject stored) {
    boolean wasApplied = annotations(stored.body()).has(Manifest.DIGEST, desired.digest());
    if (desired.ref().kind() != ObjectKind.STATEFUL_SET || !wasApplied) {
      return List.of();
    }
    JsonObject spec = desired.body().map("spec");
    JsonObject templates =
        JsonObject.build()
            .put("template", spec.get("template"))
            .put("volumeClaimTemplates", spec.get("volumeClaimTemplates"))
            .build();
    return ManifestMatcher.differences("spec", stored.body().map("spec"), templates);
  }

  /** Returns whether the manifests differ at most in the recorded generation. */
  static boolean isSameManifest(Manifest one, Manifest other) {
    return withAnnotations(one, annotations(one.body()).without(MARKER))
        .equals(withAnnotations(other, annotations(other.body()).without(MARKER)));
  }

  /**
   * Returns the fields that must match even if a webhook changes the templates. A safe rollout
   * depends on the replica count, the update strategy and the pods' two hashes.
   */
  private static JsonObject requiredFields(JsonObject set) {
    JsonObject spec = set.map("spec");
    JsonObject all = annotations(spec.map("template"));
    JsonObject hashes =
        JsonObject.build()
            .put(ObjectNames.CONFIG_HASH, all.get(ObjectNames.CONFIG_HASH))
            .put(ObjectNames.POD_SPEC_HASH, all.get(ObjectNames.POD_SPEC_HASH))
            .build();
    JsonObject template = JsonObject.of("metadata", JsonObject.of("annotations", hashes));
    return set.with("spec", spec.without("volumeClaimTemplates").with("template", template));
  }

  private static JsonObject annotations(JsonObject object) {
    return object.map("metadata").map("annotations");
  }

  private static Manifest withAnnotations(Manifest manifest, JsonObject annotations) {
    JsonObject body = manifest.body();
    return new Manifest(
        manifest.ref(),
        body.with("metadata", body.map("metadata").with("annotations", annotations)));
  }
}
