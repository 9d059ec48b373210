package io.acko.adapters.simulation.operator;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.observation.KubernetesNodeAddresses;
import io.acko.domain.observation.KubernetesNodeHealth;
import io.acko.domain.observation.ObjectLookup;
import io.acko.domain.observation.ObservedEvent;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.PodSelector;
import io.acko.domain.observation.SchedulingFacts;
import io.acko.domain.observation.SchedulingQuery;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reads the resources that the operator does not watch from the simulated API server. This reader
 * reports no missing CRD or PriorityClass, and no ResourceQuota objects. A volume is node-local
 * only if {@link SimulatedKubernetes#loseVolumesOf} has simulated the loss of its machine.
 */
public final class StoreUnwatchedResourceReader implements UnwatchedResourceReader {
  private final SimulatedKubernetes kubernetes;

  public StoreUnwatchedResourceReader(SimulatedKubernetes kubernetes) {
    this.kubernetes = kubernetes;
  }

  @Override
  public UnwatchedResources read(ClusterKey cluster, UnwatchedResourceQuery query) {
    TreeMap<ObjectRef, ObjectLookup> objects = new TreeMap<>();
    query.objects().forEach(ref -> objects.put(ref, lookup(cluster, ref)));
    Map<Uid, List<ObservedEvent>> events = new TreeMap<>(Comparator.comparing(Uid::text));
    query.eventsOf().forEach(object -> events.put(object, events(object)));
    TreeMap<String, Reading<KubernetesNodeHealth>> health = new TreeMap<>();
    query
        .healthOf()
        .forEach(node -> health.put(node, new Reading.Known<>(kubernetes.health(node))));
    Map<ObjectKind, Reading<List<PodSelector>>> selectors = new TreeMap<>();
    query
        .selectorsOf()
        .forEach(kind -> selectors.put(kind, new Reading.Known<>(selectors(cluster, kind))));
    TreeMap<String, Reading<SortedSet<String>>> volumeNodes = new TreeMap<>();
    query.volumes().stream()
        .filter(volume -> volume.startsWith(SimulatedKubernetes.LOST_VOLUME))
        .forEach(volume -> volumeNodes.put(volume, new Reading.Known<>(new TreeSet<>())));
    return new UnwatchedResources(
        objects,
        query.listNodes()
            ? new Reading.Known<>(kubernetes.schedulableNodes())
            : new Reading.Unknown<>("not requested"),
        volumeNodes,
        events,
        query.nodeAddresses()
            ? new Reading.Known<>(
                kubernetes.nodes().stream()
                    .map(kubernetes::nodeObject)
                    .map(KubernetesNodeAddresses::read)
                    .toList())
            : new Reading.Unknown<>("not requested"),
        health,
        Collections.emptySortedMap(),
        query.scheduling().map(asked -> new Reading.Known<>(scheduling(asked))),
        selectors);
  }

  private List<PodSelector> selectors(ClusterKey cluster, ObjectKind kind) {
    return kubernetes.store().list(kind.kind()).stream()
        .filter(one -> one.key().namespace().equals(cluster.namespace()))
        .flatMap(one -> PodSelector.read(kind, one.body()).stream())
        .toList();
  }

  private SchedulingFacts scheduling(SchedulingQuery query) {
    Map<JsonObject, Set<String>> matching = new TreeMap<>(Comparator.comparing(JsonPrinter::print));
    query
        .selectors()
        .forEach(selector -> matching.put(selector, kubernetes.nodesMatching(selector)));
    Map<String, List<JsonObject>> pods = new TreeMap<>();
    for (String node : query.nodesToInspect(kubernetes.schedulableNodes(), matching.values())) {
      pods.put(
          node,
          kubernetes.store().list(Kinds.POD).stream()
              .filter(pod -> pod.pod().node().equals(node))
              .map(StoredObject::body)
              .toList());
    }
    return new SchedulingFacts(
        kubernetes.nodes().stream().map(kubernetes::nodeObject).toList(),
        matching,
        pods,
        Set.of(),
        List.of());
  }

  private List<ObservedEvent> events(Uid object) {
    return kubernetes.store().list(Kinds.EVENT).stream()
        .filter(
            event ->
                event.written().text("involvedObject", "uid").equals(Optional.of(object.text())))
        .map(event -> ObservedEvent.of(event.body()))
        .toList();
  }

  private ObjectLookup lookup(ClusterKey cluster, ObjectRef ref) {
    return kubernetes
        .store()
        .get(ObjectKey.of(cluster.namespace(), ref))
        .<ObjectLookup>map(found -> new ObjectLookup.Found(object(ref, found)))
        .orElseGet(ObjectLookup.Absent::new);
  }

  private static ObservedObject object(ObjectRef ref, StoredObject found) {
    return new ObservedObject(
        ref,
        found.uid(),
        found.resourceVersion(),
        found.owner(),
        found.terminating(),
        found.body());
  }
}
