package io.acko.application.port.kubernetes;

import io.acko.domain.api.Provisional;
import io.acko.domain.failure.Failure;
import io.acko.domain.observation.ObservedResourceVersions;
import io.acko.domain.spec.ClusterKey;

/** Reads resource versions without a cache, to verify the observed state before a disruption. */
@Provisional
public interface LiveVersionReader {

  /**
   * Returns the current versions of a cluster, its StatefulSets, pods and PVCs, or no versions if
   * the cluster does not exist. Never throws.
   *
   * @param seen the cached versions; a StatefulSet listed here is found even if its labels have
   *     changed
   */
  Result read(ClusterKey key, ObservedResourceVersions seen);

  /** The result of the read. */
  sealed interface Result {}

  /** The versions were read. */
  record Read(ObservedResourceVersions versions) implements Result {}

  /** The request failed. */
  record Failed(Failure why) implements Result {}
}
