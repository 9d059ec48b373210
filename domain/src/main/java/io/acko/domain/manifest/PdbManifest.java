package io.acko.domain.manifest;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.Manifest;
import io.acko.domain.spec.CustomMetadata;
import io.acko.domain.spec.ObjectKind;
import java.util.Optional;

/** Builds the PodDisruptionBudget of a cluster. */
public final class PdbManifest {
  private static final String MAX = "maxUnavailable";
  private static final String MIN = "minAvailable";
  private static final String UNREADY_PODS = "unhealthyPodEvictionPolicy";
  private static final JsonValue ZERO = JsonValue.of(0);

  /**
   * The {@code maxUnavailable} that blocks all evictions. Kubernetes treats 0% like the number 0,
   * but Gatekeeper's stock policy denies a PDB with the number 0 (ADR 0027).
   */
  private static final JsonValue NONE = JsonValue.of("0%");

  private static final JsonValue ALL = JsonValue.of("100%");

  private PdbManifest() {}

  /** Returns whether the manifest describes a PDB that allows no eviction. */
  public static boolean blocksEvictions(Manifest manifest) {
    return manifest.ref().kind() == ObjectKind.POD_DISRUPTION_BUDGET
        && blocksEvictions(manifest.body())
        && manifest.body().at("spec", UNREADY_PODS).isEmpty();
  }

  /** Returns whether a PDB, given as the whole object, allows no eviction of a ready pod. */
  public static boolean blocksEvictions(JsonObject pdb) {
    return pdb.at("spec", MAX).filter(most -> most.equals(NONE) || most.equals(ZERO)).isPresent()
        || pdb.at("spec", MIN).equals(Optional.of(ALL));
  }

  /** Returns whether a PDB, given as the whole object, uses {@code minAvailable}. */
  public static boolean hasMinAvailable(JsonObject pdb) {
    return pdb.at("spec", MIN).isPresent();
  }

  /**
   * Returns a PDB that allows no eviction. It uses {@code minAvailable} if the existing PDB does,
   * and otherwise {@code maxUnavailable}.
   */
  public static Manifest blocking(ClusterResource owner, Optional<JsonObject> existing) {
    return build(owner, closed(existing));
  }

  /** Like {@link #blocking}, but allows the eviction of pods that are not ready. */
  public static Manifest allowingOnlyUnreadyPods(
      ClusterResource owner, Optional<JsonObject> existing) {
    return build(owner, closed(existing).put(UNREADY_PODS, "AlwaysAllow"));
  }

  private static JsonObjectBuilder closed(Optional<JsonObject> existing) {
    return existing.filter(PdbManifest::hasMinAvailable).isPresent()
        ? JsonObject.build().put(MIN, ALL)
        : JsonObject.build().put(MAX, NONE);
  }

  /** Returns a PDB that keeps this number of pods available. */
  public static Manifest withMinAvailable(ClusterResource owner, int pods) {
    return build(owner, JsonObject.build().put(MIN, pods));
  }

  /**
   * The desired PDB.
   *
   * @param maxUnavailable a number or a percentage; 0 blocks all evictions, and is written as 0%
   */
  public static Manifest of(ClusterResource owner, JsonValue maxUnavailable) {
    return build(
        owner, JsonObject.build().put(MAX, maxUnavailable.equals(ZERO) ? NONE : maxUnavailable));
  }

  private static Manifest build(ClusterResource owner, JsonObjectBuilder spec) {
    return ManifestFragments.owned(
        owner,
        owner.names().disruptionBudget(),
        CustomMetadata.NONE,
        spec.put("selector", ManifestFragments.podSelector(owner.names())));
  }
}
