package io.acko.domain.observation;

import io.acko.domain.failure.Reading;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The resources without an informer that were read for one reconcile.
 *
 * @param objects the result of each lookup
 * @param schedulableNodes the names of the ready, schedulable Kubernetes nodes
 * @param volumeNodes for each PersistentVolume, the Kubernetes nodes that can access it; no entry
 *     if all can
 * @param events the Events of each object; no entry if they could not be read
 * @param nodeAddresses the addresses of all Kubernetes nodes
 * @param nodeHealth the health of the requested Kubernetes nodes and of those in {@code
 *     volumeHosts}
 * @param volumeHosts for each PersistentVolume that only one Kubernetes node can access, that node
 * @param scheduling empty if it was not requested
 */
public record UnwatchedResources(
    SortedMap<ObjectRef, ObjectLookup> objects,
    Reading<SortedSet<String>> schedulableNodes,
    SortedMap<String, Reading<SortedSet<String>>> volumeNodes,
    Map<Uid, List<ObservedEvent>> events,
    Reading<List<KubernetesNodeAddresses>> nodeAddresses,
    SortedMap<String, Reading<KubernetesNodeHealth>> nodeHealth,
    SortedMap<String, String> volumeHosts,
    Optional<Reading<SchedulingFacts>> scheduling) {

  /** Nothing was read. */
  public static final UnwatchedResources NOT_QUERIED =
      new UnwatchedResources(
          Collections.emptySortedMap(),
          new Reading.Unknown<>("not queried"),
          Collections.emptySortedMap(),
          Map.of(),
          new Reading.Unknown<>("not queried"),
          new TreeMap<>(),
          new TreeMap<>());

  public UnwatchedResources {
    objects = ImmutableSortedMap.copyOf(objects);
    schedulableNodes =
        schedulableNodes.map(names -> Collections.unmodifiableSortedSet(new TreeSet<>(names)));
    volumeNodes = ImmutableSortedMap.copyOf(volumeNodes);
    nodeAddresses = nodeAddresses.map(List::copyOf);
    events = Map.copyOf(events);
    nodeHealth = ImmutableSortedMap.copyOf(nodeHealth);
    volumeHosts = ImmutableSortedMap.copyOf(volumeHosts);
  }

  /** Creates the answer to a query that does not concern the scheduling constraints. */
  public UnwatchedResources(
      SortedMap<ObjectRef, ObjectLookup> objects,
      Reading<SortedSet<String>> schedulableNodes,
      SortedMap<String, Reading<SortedSet<String>>> volumeNodes,
      Map<Uid, List<ObservedEvent>> events,
      Reading<List<KubernetesNodeAddresses>> nodeAddresses,
      SortedMap<String, Reading<KubernetesNodeHealth>> nodeHealth,
      SortedMap<String, String> volumeHosts) {
    this(
        objects,
        schedulableNodes,
        volumeNodes,
        events,
        nodeAddresses,
        nodeHealth,
        volumeHosts,
        Optional.empty());
  }

  /** Returns the result of a lookup, which is unclear if there was none. */
  public ObjectLookup of(ObjectRef ref) {
    return objects.getOrDefault(ref, new ObjectLookup.Failed("not queried"));
  }
}
