package io.acko.domain.state.topology;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.status.HibernationState;
import java.util.List;

/**
 * Whom servers wait for before they take clients, while a cluster falls asleep or wakes.
 *
 * <p>A few that are up without the others would give records that they do not have a first
 * generation again, and lose them to the older ones when those come back ({@code
 * conflict-resolution-policy generation}, 8.1.2). So they are all or none.
 */
public final class MinClusterSize {
  /** The setting that keeps servers from being a smaller cluster. */
  public static final String SETTING = "min-cluster-size";

  private MinClusterSize() {}

  /** How many servers have to be together; 0 when those that sleep are all back, or none do. */
  public static int of(ObservedCluster observed) {
    return observed
        .resource()
        .status()
        .ledger()
        .hibernation()
        .filter(sleep -> !missing(observed, sleep).isEmpty())
        .map(sleep -> sleep.served().size())
        .orElse(0);
  }

  /** Those of a sleeping cluster that do not serve. */
  public static List<String> missing(ObservedCluster observed, HibernationState sleep) {
    return sleep.served().keySet().stream()
        .filter(pod -> observed.pod(pod).filter(ObservedPod::isServerReady).isEmpty())
        .toList();
  }
}
