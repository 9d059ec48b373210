package io.acko.domain.observation;

import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.MonitoringSettings;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.status.ConditionType;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What a pass needs to know that no watch tells.
 *
 * @param objects of kinds that no watch follows
 * @param machines whether it matters where else pods could run
 * @param volumes names of PersistentVolumes of which it matters from where they can be reached
 */
public record UnwatchedResourceQuery(
    SortedSet<ObjectRef> objects, boolean machines, SortedSet<String> volumes) {
  public UnwatchedResourceQuery {
    objects = Collections.unmodifiableSortedSet(new TreeSet<>(objects));
    volumes = Collections.unmodifiableSortedSet(new TreeSet<>(volumes));
  }

  /**
   * What the next pass over a cluster needs: objects for Prometheus as they are wanted or were last
   * brought about, and where else pods could run that are on nodes they are to leave, or that wait
   * for a volume which may have gone with its node.
   */
  public static UnwatchedResourceQuery of(ObservedCluster cluster) {
    ClusterResource resource = cluster.resource();
    if (resource.deleting() || resource.spec().paused()) {
      return new UnwatchedResourceQuery(new TreeSet<>(), false, new TreeSet<>());
    }
    List<ObservedPod> moving =
        cluster.pods().stream()
            .filter(
                pod ->
                    pod.isOnAnyNodeOf(resource.spec().blockedMachines())
                        || mayBeStranded(resource, pod))
            .toList();
    TreeSet<String> volumes = new TreeSet<>();
    moving.forEach(pod -> volumes.addAll(ReschedulingCheck.volumes(cluster, pod.name()).values()));
    return new UnwatchedResourceQuery(forPrometheus(resource), !moving.isEmpty(), volumes);
  }

  /**
   * Only where the user lets claims go with their nodes: nobody else would do anything about it.
   */
  private static boolean mayBeStranded(ClusterResource resource, ObservedPod pod) {
    return pod.awaitsNode() && !resource.spec().storage().releasedOnRestart().isEmpty();
  }

  private static SortedSet<ObjectRef> forPrometheus(ClusterResource resource) {
    List<MonitoringSettings> wishes =
        Stream.concat(
                Stream.of(resource.spec().monitoring()),
                resource.status().appliedSpec().map(ClusterSpec::read).stream()
                    .map(ClusterSpec::monitoring))
            .toList();
    TreeSet<ObjectRef> refs = new TreeSet<>();
    // Told of until they have gone: else nobody would know that they were ever wanted.
    if (resource.status().condition(ConditionType.MONITORING_ACTIVE).isPresent()) {
      refs.add(resource.names().serviceMonitor());
      refs.add(resource.names().prometheusRule());
    }
    if (wishes.stream().anyMatch(MonitoringSettings::isScraped)) {
      refs.add(resource.names().serviceMonitor());
    }
    if (wishes.stream().anyMatch(MonitoringSettings::hasAlerts)) {
      refs.add(resource.names().prometheusRule());
    }
    return refs;
  }

  /** Whether there is nothing to ask. */
  public boolean isEmpty() {
    return objects.isEmpty() && !machines && volumes.isEmpty();
  }
}
