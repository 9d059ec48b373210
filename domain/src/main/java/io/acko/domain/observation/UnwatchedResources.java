package io.acko.domain.observation;

import io.acko.domain.api.Provisional;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.ObjectKind;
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
 * The Kubernetes resources that were read directly for one reconcile, because no informer watches
 * them. It answers an {@link UnwatchedResourceQuery}.
 *
 * @param objects the result of each lookup
 * @param schedulableNodes the names of the ready, schedulable Kubernetes nodes
 * @param volumeNodes for each PersistentVolume, the Kubernetes nodes that can access it; no entry
 *     if every node can access the volume
 * @param events the Events of each object; no entry if they could not be read
 * @param nodeAddresses the addresses of all Kubernetes nodes
 * @param nodeHealth the health of the requested Kubernetes nodes and of those in {@code
 *     volumeHosts}
 * @param volumeHosts for each PersistentVolume that only one Kubernetes node can access, that node
 * @param scheduling the data that predicts whether a pod could be scheduled; empty if it was not
 *     requested
 * @param selectors for each requested kind, its objects in the Kubernetes namespace that have a
 *     selector, including the operator's own objects. Lists of PDBs and NetworkPolicies can be half
 *     a minute old
 */
@Provisional(only = "NOT_QUERIED")
public record UnwatchedResources(
    SortedMap<ObjectRef, ObjectLookup> objects,
    Reading<SortedSet<String>> schedulableNodes,
    SortedMap<String, Reading<SortedSet<String>>> volumeNodes,
    Map<Uid, List<ObservedEvent>> events,
    Reading<List<KubernetesNodeAddresses>> nodeAddresses,
    SortedMap<String, Reading<KubernetesNodeHealth>> nodeHealth,
    SortedMap<String, String> volumeHosts,
    Optional<Reading<SchedulingFacts>> scheduling,
    Map<ObjectKind, Reading<List<PodSelector>>> selectors) {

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
    selectors = Map.copyOf(selectors);
  }

  /** Creates the answer to a query that needs no selectors. */
  public UnwatchedResources(
      SortedMap<ObjectRef, ObjectLookup> objects,
      Reading<SortedSet<String>> schedulableNodes,
      SortedMap<String, Reading<SortedSet<String>>> volumeNodes,
      Map<Uid, List<ObservedEvent>> events,
      Reading<List<KubernetesNodeAddresses>> nodeAddresses,
      SortedMap<String, Reading<KubernetesNodeHealth>> nodeHealth,
      SortedMap<String, String> volumeHosts,
      Optional<Reading<SchedulingFacts>> scheduling) {
    this(
        objects,
        schedulableNodes,
        volumeNodes,
        events,
        nodeAddresses,
        nodeHealth,
        volumeHosts,
        scheduling,
        Map.of());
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

  /** Returns the result of a lookup. An object that was not queried counts as a failed lookup. */
  public ObjectLookup of(ObjectRef ref) {
    return objects.getOrDefault(ref, new ObjectLookup.Failed("not queried"));
  }

  /** Returns a copy that also has the selectors of all objects of a kind. */
  public UnwatchedResources withSelectors(ObjectKind kind, Reading<List<PodSelector>> read) {
    Map<ObjectKind, Reading<List<PodSelector>>> all = new TreeMap<>(selectors);
    all.put(kind, read);
    return new UnwatchedResources(
        objects,
        schedulableNodes,
        volumeNodes,
        events,
        nodeAddresses,
        nodeHealth,
        volumeHosts,
        scheduling,
        all);
  }

  /** Returns the PDBs, or the Services, that select a pod with these labels. */
  public Reading<List<PodSelector>> selecting(ObjectKind kind, Map<String, String> labels) {
    return selectors
        .getOrDefault(kind, new Reading.Unknown<>("not queried"))
        .map(all -> all.stream().filter(one -> one.selects(labels)).toList());
  }
}
