package io.acko.application.port.kubernetes;

import io.acko.domain.failure.Failure;
import io.acko.domain.observation.ObservedResourceVersions;
import io.acko.domain.spec.ClusterKey;

/** Asks the API server itself, past every cache, for what a disruption rests on. */
public interface LiveVersionReader {

  /**
   * In which versions a cluster, its StatefulSets and its pods are stored at this moment; none if
   * there is no such cluster. Never throws.
   *
   * @param seen what a view shows; such a StatefulSet is found even if its label was changed
   */
  Latest of(ClusterKey key, ObservedResourceVersions seen);

  /** What came of it. */
  sealed interface Latest {}

  /** They were read. */
  record Stored(ObservedResourceVersions versions) implements Latest {}

  /** They were not. */
  record Unread(Failure why) implements Latest {}
}
