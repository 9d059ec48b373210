package io.acko.adapters.simulation.operator;

import io.acko.adapters.crd.mapping.PodMapping;
import io.acko.adapters.simulation.kubernetes.Informers;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.PodSerializer;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.KubernetesNodeAddresses;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads a cluster and its objects from the informer caches of one operator process. */
final class CachedClusterObserver implements ClusterObserver {
  private static final Function<StoredObject, ClusterResource> RESOURCE =
      CachedClusterObserver::resource;
  private static final Function<StoredObject, ObservedPod> POD = CachedClusterObserver::pod;

  private final Informers caches;
  private final SimulatedKubernetes kubernetes;
  private final ObjectStore store;

  CachedClusterObserver(Informers caches, SimulatedKubernetes kubernetes) {
    this.caches = caches;
    this.kubernetes = kubernetes;
    this.store = kubernetes.store();
  }

  @Override
  public ReadResult<ObservedCluster> observe(ClusterKey key) {
    List<ObjectKind> missing = caches.missing();
    if (!missing.isEmpty()) {
      return new ReadResult.Unknown<>("caches not synced: " + missing);
    }
    return ReadResult.of(caches.get(ObjectKey.of(key))).map(stored -> view(stored));
  }

  private ObservedCluster view(StoredObject stored) {
    TreeMap<ObjectRef, ObservedObject> objects = new TreeMap<>();
    for (ObjectKind kind : Kinds.OWNED) {
      for (StoredObject part : caches.list(kind.kind())) {
        if (belongs(part, stored)) {
          ObjectRef ref = new ObjectRef(kind, part.key().name());
          objects.put(ref, observed(ref, part));
        }
      }
    }
    List<ObservedPod> pods = new ArrayList<>();
    List<ObservedPod> preflight = new ArrayList<>();
    for (StoredObject pod : caches.list(Kinds.POD)) {
      if (isOfOneOf(objects, pod)) {
        pods.add(pod.as(POD));
      } else if (belongs(pod, stored)) {
        preflight.add(pod.as(POD));
      }
    }
    TreeMap<String, Reading<KubernetesNodeAddresses>> hosts = new TreeMap<>();
    pods.stream()
        .filter(ObservedPod::awaitsAddresses)
        .forEach(pod -> hosts.put(pod.name(), host(pod.network().hostIp().orElse(""))));
    return ObservedCluster.of(stored.as(RESOURCE), objects, pods, caches.seenUpTo())
        .withPreflightPods(preflight)
        .withBackups(backups())
        .withHosts(hosts);
  }

  /**
   * Reads backups, restores and schedules directly from the store. Another watch would draw random
   * delays, and so change the run that every existing random seed produces.
   */
  private List<BackupResource> backups() {
    return Stream.of(BackupKind.values())
        .flatMap(
            kind ->
                store.list(kind.kind()).stream()
                    .flatMap(one -> StoreBackupRepository.resource(one).stream()))
        .toList();
  }

  private Reading<KubernetesNodeAddresses> host(String name) {
    return name.isEmpty()
        ? new Reading.Unknown<>("the pod is not scheduled")
        : new Reading.Known<>(KubernetesNodeAddresses.read(kubernetes.nodeObject(name)));
  }

  /** PVCs have no owner reference, so they are matched by label. */
  static boolean belongs(StoredObject part, StoredObject cluster) {
    return part.key().kind().equals(Kinds.PVC)
        ? part.key().namespace().equals(cluster.key().namespace())
            && part.label(ObjectNames.INSTANCE_LABEL).equals(Optional.of(cluster.key().name()))
        : part.owner().map(cluster.uid()::equals).orElseGet(() -> isAdoptable(part, cluster));
  }

  private static boolean isAdoptable(StoredObject part, StoredObject cluster) {
    ObjectNames names = cluster.as(RESOURCE).names();
    return part.key().namespace().equals(cluster.key().namespace())
        && Kinds.OWNED.stream()
            .anyMatch(
                kind ->
                    kind.kind().equals(part.key().kind()) && names.isAdoptable(kind, part.body()));
  }

  private static boolean isOfOneOf(Map<ObjectRef, ObservedObject> objects, StoredObject pod) {
    return objects.values().stream()
        .anyMatch(
            object ->
                object.ref().kind() == ObjectKind.STATEFUL_SET
                    && pod.owner().equals(Optional.of(object.uid())));
  }

  private static ObservedObject observed(ObjectRef ref, StoredObject part) {
    return new ObservedObject(
        ref, part.uid(), part.resourceVersion(), part.owner(), part.terminating(), part.body());
  }

  private static ObservedPod pod(StoredObject stored) {
    return PodMapping.read(PodSerializer.of(stored));
  }

  static ClusterResource resource(StoredObject stored) {
    return new ClusterResource(
        new ClusterKey(stored.key().namespace(), stored.key().name()),
        stored.uid(),
        stored.resourceVersion(),
        stored.generation(),
        stored.terminating(),
        stored.finalizers(),
        stored.metadata().map("annotations").texts(),
        ClusterSpec.read(stored.spec()),
        stored.clusterStatus());
  }
}
