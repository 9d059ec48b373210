package io.acko.domain.manifest;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.Manifest;
import io.acko.domain.spec.CustomMetadata;
import io.acko.domain.spec.ObjectKind;
import java.util.Optional;

/** Builds the PodDisruptionBudget of a cluster. */
public final class PdbManifest {

  private PdbManifest() {}

  /** Returns whether the manifest is that of a PDB that allows no eviction. */
  public static boolean blocksEvictions(Manifest manifest) {
    return manifest.ref().kind() == ObjectKind.POD_DISRUPTION_BUDGET
        && manifest.body().at("spec", "maxUnavailable").equals(Optional.of(JsonValue.of(0)));
  }

  /**
   * The desired PDB.
   *
   * @param maxUnavailable a number or a percentage; 0 blocks all evictions
   */
  public static Manifest of(ClusterResource owner, JsonValue maxUnavailable) {
    return ManifestFragments.owned(
        owner,
        owner.names().disruptionBudget(),
        CustomMetadata.NONE,
        JsonObject.build()
            .put("maxUnavailable", maxUnavailable)
            .put("selector", ManifestFragments.podSelector(owner.names())));
  }
}
