package io.acko.domain.manifest;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.Manifest;
import io.acko.domain.spec.CustomMetadata;

/** Builds the PodDisruptionBudget of a cluster. */
public final class PdbManifest {

  private PdbManifest() {}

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
