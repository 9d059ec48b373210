package io.acko.domain.capacity;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import java.time.Duration;
import java.util.List;

/**
 * Whether the cluster can hold migrations, or else why it cannot.
 *
 * <p>Normally the other Aerospike nodes copy the records of a pod that is away. A hold pauses that
 * copying until the pod is back, so that nodes with little room do not fill up.
 */
public enum HoldSupport {
  AVAILABLE(""),
  MIGRATING("migrations that have begun cannot be held"),
  FORBIDDEN("spec.lifecycle.maxMigrationHold forbids holding migrations"),
  OLDER_PODS(
      "migrations can be held only after all pods have been started by this operator version"),
  SHORT_GRACE_PERIOD("holding migrations needs a terminationGracePeriodSeconds of at least 10");

  /**
   * The shortest grace period that allows a hold. It must cover the preStop hook and leave the
   * server time to flush its writes.
   */
  private static final Duration MIN_GRACE_PERIOD = Duration.ofSeconds(10);

  private final String obstacle;

  HoldSupport(String obstacle) {
    this.obstacle = obstacle;
  }

  /**
   * Returns whether these members support a hold, which needs the migration agent in each pod. A
   * missing pod is no obstacle, because it will be created with the agent.
   */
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
