package io.acko.application.port.kubernetes;

import io.acko.domain.api.PublicApi;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.ClusterEvent;

/** Records Kubernetes Events for a cluster. */
@PublicApi
public interface EventRecorder {

  /** Records an event, unless one with the same deduplication key exists. Never throws. */
  void record(ClusterResource about, ClusterEvent event);
}
