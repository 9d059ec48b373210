package io.acko.adapters.simulation.aerospike.conf;

import java.util.Optional;

/**
 * What the scripts of a pod have noted for the next run of its server container.
 *
 * @param isUnfilled whether the pod has started without its records, and still lacks some
 * @param lastMinimum the {@code min-cluster-size} of the pod's last server, if that stored records
 */
public record PodNotes(boolean isUnfilled, Optional<Integer> lastMinimum) {
  /** The notes of a pod that has run no server. */
  public static final PodNotes NONE = new PodNotes(/* isUnfilled= */ false, Optional.empty());
}
