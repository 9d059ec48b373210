package io.acko.application.port;

import io.acko.domain.cluster.ClusterKey;
import io.acko.domain.failure.Failure;
import io.acko.domain.observation.Versions;

/** Asks the API server itself, past every cache, for what a disruption rests on. */
public interface LatestVersions {

  /**
   * In which versions a cluster, its StatefulSets and its pods are stored at this moment; none if
   * there is no such cluster. Never throws.
   *
   * @param seen what a view shows; such a StatefulSet is found even if its label was changed
   */
  Latest of(ClusterKey key, Versions seen);

  /** What came of it. */
  sealed interface Latest {}

  /** They were read. */
  record Stored(Versions versions) implements Latest {}

  /** They were not. */
  record Unread(Failure why) implements Latest {}
}
