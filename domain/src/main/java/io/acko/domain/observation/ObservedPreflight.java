package io.acko.domain.observation;

import io.acko.domain.failure.Failure;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The preflight pods of a cluster. A preflight pod is a short-lived pod that tests a change before
 * any database pod is restarted. It is never counted as a database pod.
 *
 * @param pods the pods that the AerospikeCluster controls directly, sorted by name
 * @param rejections why the API server has just refused the dry run of a preflight pod, by the name
 *     of the pod
 */
public record ObservedPreflight(List<ObservedPod> pods, Map<String, Failure> rejections) {
  /** No preflight pod exists or was rejected. */
  public static final ObservedPreflight NONE = new ObservedPreflight(List.of(), Map.of());

  public ObservedPreflight {
    pods = List.copyOf(pods);
    rejections = Map.copyOf(rejections);
  }

  public Optional<ObservedPod> pod(String name) {
    return pods.stream().filter(pod -> pod.name().equals(name)).findFirst();
  }
}
