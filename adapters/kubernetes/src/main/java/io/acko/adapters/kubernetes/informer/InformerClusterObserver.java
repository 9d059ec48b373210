package io.acko.adapters.kubernetes.informer;

import io.acko.adapters.kubernetes.read.NodeAddressReader;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Sees a cluster in the informers' caches; what belongs to it is told by owner UIDs alone.
 *
 * <p>Claims have no owner, or they would go with it: all that bear the cluster's name are seen.
 */
public final class InformerClusterObserver implements ClusterObserver {
  private final InformerClusterWatch watch;
  private final ConversionCache conversions;
  private final NodeAddressReader waiting;

  public InformerClusterObserver(
      InformerClusterWatch watch, ConversionCache conversions, NodeAddressReader waiting) {
    this.watch = watch;
    this.conversions = conversions;
    this.waiting = waiting;
  }

  @Override
  public ReadResult<ObservedCluster> observe(ClusterKey key) {
    try {
      return watch
          .of(key)
          .map(caches -> observe(key, caches))
          .orElseGet(
              () ->
                  new ReadResult.Unknown<>("the namespace " + key.namespace() + " is not watched"));
    } catch (RuntimeException mistake) {
      return new ReadResult.Unknown<>("the caches could not be read: " + mistake);
    }
  }

  private ReadResult<ObservedCluster> observe(ClusterKey key, NamespaceInformers caches) {
    Optional<ObjectKind> unsynced = caches.unsynced();
    if (unsynced.isPresent()) {
      return new ReadResult.Unknown<>(
          "the " + unsynced.get().plural() + " have not been listed yet");
    }
    // Before the objects: they are then at least as new as this says.
    Map<ObjectKind, ResourceVersion> seenUpTo = caches.seenUpTo();
    return ReadResult.of(caches.cluster(key).map(conversions::cluster))
        .map(resource -> view(resource, caches, seenUpTo));
  }

  /** A cluster with its pods alone. */
  static ObservedCluster glance(
      GenericKubernetesResource cluster, NamespaceInformers caches, ConversionCache conversions) {
    ClusterResource resource = conversions.cluster(cluster);
    return ObservedCluster.of(
        resource,
        Collections.emptySortedMap(),
        pods(resource.uid(), caches, conversions),
        Map.of());
  }

  private ObservedCluster view(
      ClusterResource resource,
      NamespaceInformers caches,
      Map<ObjectKind, ResourceVersion> seenUpTo) {
    List<ObservedPod> pods = pods(resource.uid(), caches, conversions);
    return ObservedCluster.of(resource, objects(resource, caches), pods, seenUpTo)
        .withUnserved(caches.unserved())
        .withHosts(waiting.hosts(pods));
  }

  private SortedMap<ObjectRef, ObservedObject> objects(
      ClusterResource cluster, NamespaceInformers caches) {
    SortedMap<ObjectRef, ObservedObject> objects = new TreeMap<>();
    for (ObjectKind kind : ObjectKind.followed()) {
      for (HasMetadata object : caches.ownedBy(cluster.uid(), kind)) {
        ObservedObject observed = conversions.read(kind, object);
        objects.put(observed.ref(), observed);
      }
    }
    for (HasMetadata claim : caches.claimsOf(cluster.key())) {
      ObservedObject observed = conversions.read(ObjectKind.PERSISTENT_VOLUME_CLAIM, claim);
      objects.put(observed.ref(), observed);
    }
    return objects;
  }

  private static List<ObservedPod> pods(
      Uid cluster, NamespaceInformers caches, ConversionCache conversions) {
    return caches
        .podsOf(cluster)
        .map(conversions::pod)
        .sorted(Comparator.comparing(ObservedPod::name))
        .toList();
  }
}
