package io.acko.application.port.kubernetes;

import io.acko.domain.api.Provisional;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.spec.ClusterKey;

/** Reads resources that have no informer: Nodes, PVs and Prometheus Operator objects. */
@Provisional
public interface UnwatchedResourceReader {

  /** Reads the requested resources. Never throws: a failed read is reported as unknown. */
  UnwatchedResources read(ClusterKey cluster, UnwatchedResourceQuery query);
}
