package io.acko.domain.manifest;

import io.acko.domain.cluster.CustomMetadata;
import io.acko.domain.decision.Manifest;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Value;
import io.acko.domain.observation.ClusterResource;

/** Builds the PodDisruptionBudget of a cluster. */
public final class PdbManifest {

  private PdbManifest() {}

  /**
   * The desired PDB.
   *
   * @param maxUnavailable a number or a percentage; 0 blocks all evictions
   */
  public static Manifest of(ClusterResource owner, Value maxUnavailable) {
    return Fragments.owned(
        owner,
        owner.names().disruptionBudget(),
        CustomMetadata.NONE,
        MapValue.build()
            .put("maxUnavailable", maxUnavailable)
            .put("selector", Fragments.podSelector(owner.names())));
  }
}
