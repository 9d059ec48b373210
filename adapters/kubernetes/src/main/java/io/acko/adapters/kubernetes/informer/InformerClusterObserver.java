package io.acko.adapters.kubernetes.informer;

import io.acko.adapters.kubernetes.client.UncachedReader;
import io.acko.adapters.kubernetes.read.NodeAddressReader;
import io.acko.adapters.kubernetes.read.OpenShiftDetector;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads a cluster from the informer caches, with the objects that it controls or may adopt.
 *
 * <p>PVCs are selected by label. They have no owner reference, so that they outlive the cluster.
 */
public final class InformerClusterObserver implements ClusterObserver {
  private final InformerClusterWatch watch;
  private final ConversionCache conversions;
  private final NodeAddressReader nodeAddresses;
  private final OpenShiftDetector openShift;

  public InformerClusterObserver(
      InformerClusterWatch watch, ConversionCache conversions, UncachedReader reader) {
    this.watch = watch;
    this.conversions = conversions;
    this.nodeAddresses = new NodeAddressReader(reader);
    this.openShift = new OpenShiftDetector(reader);
  }

  @Override
  public ReadResult<ObservedCluster> observe(ClusterKey key) {
    try {
      return switch (watch.syncedCaches(key.namespace())) {
        case Reading.Known(NamespaceInformers caches) -> openShift.addTo(observe(key, caches));
        case Reading.Unknown<NamespaceInformers>(String why) -> new ReadResult.Unknown<>(why);
      };
    } catch (RuntimeException e) {
      return new ReadResult.Unknown<>("the informer caches could not be read: " + e);
    }
  }

  private ReadResult<ObservedCluster> observe(ClusterKey key, NamespaceInformers caches) {
    // First note the resource version that each informer has reached. The objects that are read
    // afterwards then include every change up to that version.
    Map<ObjectKind, ResourceVersion> seenUpTo = caches.seenUpTo();
    Optional<String> unreadable = caches.unreadablePartOf(key);
    if (unreadable.isPresent()) {
      return new ReadResult.Unknown<>(unreadable.get());
    }
    return ReadResult.of(caches.cluster(key).map(conversions::cluster))
        .map(resource -> assemble(resource, caches, seenUpTo));
  }

  /** Returns the cluster with only its pods. */
  static ObservedCluster withPodsOnly(
      GenericKubernetesResource cluster, NamespaceInformers caches, ConversionCache conversions) {
    ClusterResource resource = conversions.cluster(cluster);
    return ObservedCluster.of(
        resource, Collections.emptySortedMap(), pods(resource, caches, conversions), Map.of());
  }

  private ObservedCluster assemble(
      ClusterResource resource,
      NamespaceInformers caches,
      Map<ObjectKind, ResourceVersion> seenUpTo) {
    List<ObservedPod> pods = pods(resource, caches, conversions);
    return ObservedCluster.of(resource, objects(resource, caches), pods, seenUpTo)
        // A preflight pod tests a change before a restart. Its owner is the AerospikeCluster
        // itself, whereas a database pod belongs to a StatefulSet.
        .withPreflightPods(
            caches
                .podsOf(resource.uid())
                .map(conversions::pod)
                .sorted(Comparator.comparing(ObservedPod::name))
                .toList())
        .withBackups(caches.backupsOf(resource.key()).map(conversions::backup).toList())
        .withUnserved(caches.unserved())
        .withEvictedPods(caches.deletions().evictedMembersOf(resource.status()))
        .withForceDeletedPods(caches.deletions().forceDeletedMembersOf(resource.status()))
        .withHosts(nodeAddresses.nodeAddresses(pods));
  }

  private SortedMap<ObjectRef, ObservedObject> objects(
      ClusterResource cluster, NamespaceInformers caches) {
    SortedMap<ObjectRef, ObservedObject> objects = new TreeMap<>();
    for (ObjectKind kind : ObjectKind.watched()) {
      if (kind == ObjectKind.POD || kind == ObjectKind.AEROSPIKE_CLUSTER) {
        continue;
      }
      objects(cluster, kind, caches, conversions).forEach(one -> objects.put(one.ref(), one));
    }
    return objects;
  }

  private static Stream<ObservedObject> objects(
      ClusterResource cluster,
      ObjectKind kind,
      NamespaceInformers caches,
      ConversionCache conversions) {
    return caches
        .candidatesOf(cluster, kind)
        .map(object -> conversions.read(kind, object))
        .filter(object -> kind == ObjectKind.PERSISTENT_VOLUME_CLAIM || cluster.manages(object));
  }

  private static List<ObservedPod> pods(
      ClusterResource cluster, NamespaceInformers caches, ConversionCache conversions) {
    return objects(cluster, ObjectKind.STATEFUL_SET, caches, conversions)
        .map(ObservedObject::uid)
        .distinct()
        .flatMap(caches::podsOf)
        .map(conversions::pod)
        .sorted(Comparator.comparing(ObservedPod::name))
        .toList();
  }
}
