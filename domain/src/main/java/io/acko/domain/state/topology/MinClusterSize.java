package io.acko.domain.state.topology;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.status.HibernationState;
import java.util.List;

/**
 * Calculates the temporary {@code min-cluster-size} for hibernation and resume.
 *
 * <p>A partial cluster would recreate missing records at generation 1 and lose those writes when
 * the other nodes return ({@code conflict-resolution-policy generation}, server 8.1.2). So either
 * all nodes accept clients or none does.
 */
public final class MinClusterSize {
  /** The name of the server parameter. */
  public static final String SETTING = "min-cluster-size";

  private MinClusterSize() {}

  /** Returns the required cluster size; 0 if no hibernated pod is missing. */
  public static int of(ObservedCluster observed) {
    return observed
        .storedState()
        .hibernation()
        .filter(hibernation -> !missing(observed, hibernation).isEmpty())
        .map(hibernation -> hibernation.memberPods().size())
        .orElse(0);
  }

  /** Returns the hibernated pods that are not ready yet. */
  public static List<String> missing(ObservedCluster observed, HibernationState hibernation) {
    return hibernation.memberPods().keySet().stream()
        .filter(pod -> observed.pod(pod).filter(ObservedPod::isServerReady).isEmpty())
        .toList();
  }
}
