package io.acko.application.port.kubernetes;

import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.ClusterEvent;

/** Tells users what happened to a cluster, as events. */
public interface EventRecorder {

  /** Tells a notice; telling one with the same {@code once} again changes nothing. Never throws. */
  void tell(ClusterResource about, ClusterEvent notice);
}
