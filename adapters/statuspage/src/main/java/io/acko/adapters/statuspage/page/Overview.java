package io.acko.adapters.statuspage.page;

import io.acko.domain.observation.ObservedCluster;
import java.time.Instant;
import java.util.List;

/**
 * The input of the status page at one point in time.
 *
 * @param clusters the watched clusters; only their resources and pods are read
 * @param leading whether this process is the leader
 * @param following whether all watches are currently connected
 * @param version the operator's version
 */
public record Overview(
    List<ObservedCluster> clusters,
    boolean leading,
    boolean following,
    String version,
    Instant now) {
  public Overview {
    clusters = List.copyOf(clusters);
  }
}
