package io.acko.domain.observation;

/**
 * The state of a pod's Aerospike container, as the kubelet last reported it. Unlike pod readiness,
 * it does not depend on sidecars. If the pod's Node shows that this report is outdated, {@link
 * ObservedCluster#withUnwatched} changes the state to {@link #UNKNOWN}.
 */
public enum ServerContainerState {
  /**
   * Never started in this pod: it waits for scheduling, a volume, an image, an init container, or
   * the restart after a {@link PodProblem#isPlannedEnd planned end}.
   */
  ABSENT,
  /** Terminated, and may be restarted. */
  ENDED,
  /** Running but not ready: it is starting, loading its index or hanging. */
  RUNNING,
  /**
   * Running and not ready, but the server has reported a partition map, so it serves requests. It
   * is usually receiving its first migration. Only an info response shows this state.
   */
  JOINING,
  /** Running and ready. */
  READY,
  /** Unknown, for example because the kubelet is unreachable. The process may be running. */
  UNKNOWN;

  /** Returns whether the server serves requests. */
  public boolean isServing() {
    return this == JOINING || this == READY;
  }

  /** Returns whether it is certain that no server process runs in the pod. */
  public boolean isKnownToBeDown() {
    return this == ABSENT || this == ENDED;
  }
}
