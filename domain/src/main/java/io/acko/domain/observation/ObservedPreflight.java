package io.acko.domain.observation;

import java.util.List;
import java.util.Optional;

/**
 * The preflight pods of a cluster. They are never among its database pods.
 *
 * @param pods the pods that the AerospikeCluster controls directly, sorted by name
 * @param quotaRejection why a ResourceQuota has just rejected the dry run of a preflight pod
 */
public record ObservedPreflight(List<ObservedPod> pods, Optional<String> quotaRejection) {
  /** No preflight pod exists or was rejected. */
  public static final ObservedPreflight NONE = new ObservedPreflight(List.of(), Optional.empty());

  public ObservedPreflight {
    pods = List.copyOf(pods);
  }

  public Optional<ObservedPod> pod(String name) {
    return pods.stream().filter(pod -> pod.name().equals(name)).findFirst();
  }
}
