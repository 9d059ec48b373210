package io.acko.domain.observation;

import io.acko.domain.failure.Reading;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.Rack;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Estimates whether a pod can run on a different Kubernetes node. Only the scheduler knows all
 * constraints, so the result may be too optimistic, but it never moves a pod off the only node that
 * can access its data.
 */
public final class ReschedulingEstimator {

  private ReschedulingEstimator() {}

  /** Returns why the pod cannot move; empty if it may be able to. */
  public static Optional<String> blocker(ObservedCluster cluster, ObservedPod pod, Rack rack) {
    Reading<SortedSet<String>> nodes = cluster.unwatched().schedulableNodes();
    if (nodes instanceof Reading.Unknown<SortedSet<String>>(String why)) {
      return Optional.of("the Kubernetes nodes could not be listed: " + why);
    }
    SortedSet<String> candidates = free(cluster, pod, nodes.known().orElse(new TreeSet<>()));
    Optional.ofNullable(rack.placement().get(Rack.HOSTNAME_LABEL))
        .ifPresent(only -> candidates.retainAll(Set.of(only)));
    if (candidates.isEmpty()) {
      return Optional.of("no other Kubernetes node is ready and eligible for this pod");
    }
    for (Map.Entry<String, String> volume : volumes(cluster, pod.name()).entrySet()) {
      Reading<SortedSet<String>> reach =
          cluster
              .unwatched()
              .volumeNodes()
              .getOrDefault(volume.getValue(), new Reading.Known<>(candidates));
      switch (reach) {
        case Reading.Unknown<SortedSet<String>>(String why) -> {
          return Optional.of("the node affinity of PVC " + volume.getKey() + " is unknown: " + why);
        }
        case Reading.Known<SortedSet<String>>(SortedSet<String> from) -> candidates.retainAll(from);
      }
      if (candidates.isEmpty()) {
        return Optional.of(
            "PVC "
                + volume.getKey()
                + " is not accessible from any other Kubernetes node. Once the other Aerospike "
                + "nodes hold all its records, delete the PVC and then the pod");
      }
    }
    return Optional.empty();
  }

  private static SortedSet<String> free(
      ObservedCluster cluster, ObservedPod pod, SortedSet<String> nodes) {
    TreeSet<String> free = new TreeSet<>(nodes);
    free.removeAll(cluster.resource().spec().blockedNodes());
    pod.nodeName().ifPresent(free::remove);
    if (!cluster.resource().spec().pod().multiPodPerHost()) {
      cluster.pods().forEach(other -> other.nodeName().ifPresent(free::remove));
    }
    return free;
  }

  /** Returns the PersistentVolume names of a pod by PVC name. */
  static SortedMap<String, String> volumes(ObservedCluster cluster, String pod) {
    TreeMap<String, String> volumes = new TreeMap<>();
    cluster
        .objects(ObjectKind.PERSISTENT_VOLUME_CLAIM)
        .filter(pvc -> pvc.ref().name().endsWith("-" + pod))
        .forEach(
            pvc ->
                pvc.body()
                    .text("spec", "volumeName")
                    .filter(name -> !name.isEmpty())
                    .ifPresent(name -> volumes.put(pvc.ref().name(), name)));
    return volumes;
  }
}
