package io.acko.domain.capacity;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import java.time.Duration;
import java.util.List;

/** Whether the nodes can hold migrations while a pod is away, instead of copying its records. */
public enum HoldSupport {
  AVAILABLE(""),
  MIGRATING("migrations that have begun cannot be held"),
  FORBIDDEN("spec.lifecycle.maxMigrationHold forbids holding migrations"),
  OLDER_PODS(
      "pods can hold migrations only once all of them were started by this operator version"),
  SHORT_GRACE_PERIOD("holding migrations needs a terminationGracePeriodSeconds of at least 10");

  /** The preStop hook must have ended, with time left for the server to flush. */
  private static final Duration MIN_GRACE_PERIOD = Duration.ofSeconds(10);

  private final String obstacle;

  HoldSupport(String obstacle) {
    this.obstacle = obstacle;
  }

  /** Judges the members. One that does not exist will be created with the agent. */
  public static HoldSupport of(ObservedCluster observed, List<String> members) {
    if (!observed.spec().lifecycle().migrations().allowsHolds()) {
      return FORBIDDEN;
    }
    if (observed
        .resource()
        .desiredAndAppliedSpecs()
        .anyMatch(spec -> spec.pod().terminationGracePeriod().compareTo(MIN_GRACE_PERIOD) < 0)) {
      return SHORT_GRACE_PERIOD;
    }
    boolean haveAgents =
        members.stream()
            .flatMap(pod -> observed.pod(pod).stream())
            .allMatch(ObservedPod::hasMigrationAgent);
    return haveAgents ? AVAILABLE : OLDER_PODS;
  }

  /** Says why there is no hold; empty for {@link #AVAILABLE}. */
  String obstacle() {
    return obstacle;
  }
}
