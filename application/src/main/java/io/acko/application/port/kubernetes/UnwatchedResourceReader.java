package io.acko.application.port.kubernetes;

import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.spec.ClusterKey;

/** Looks up what no watch follows, for one pass that needs it. */
public interface UnwatchedResourceReader {

  /** What there is of it now. Never throws: what cannot be told is unclear or unknown. */
  UnwatchedResources survey(ClusterKey cluster, UnwatchedResourceQuery inquiry);
}
