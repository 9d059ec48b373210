package io.acko.domain.observation;

import io.acko.domain.failure.Reading;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * What one reconcile has read from the Kubernetes API, apart from the AerospikeCluster itself.
 *
 * @param objects the cluster's objects other than pods
 * @param pods sorted by name
 * @param seenUpTo for each kind, the resource version that its cache has reached
 * @param unserved the kinds that the API server does not serve
 * @param hosts the addresses of a pod's Kubernetes node, by pod name. They are read for the pods
 *     that still wait for the addresses to advertise to clients
 * @param unwatched the resources that were read directly because they have no informer
 * @param openShift whether the API server has the security context constraints of OpenShift
 * @param backups the backups, restores and schedules that name the cluster
 * @param operator where the operator runs; unknown to the CLI
 * @param operatorImage the image from which new pods can copy their agent; unknown to the CLI
 * @param evictedPods the database pods that the watch has seen being evicted; they may no longer
 *     exist
 * @param forceDeletedPods the database pods that the watch has seen being deleted without a grace
 *     period while their server ran
 * @param successors whether the replacements of running pods could start; present only in a
 *     reconcile that is about to restart those pods
 * @param schedulingRoom whether more or larger pods could be scheduled; known only while the
 *     cluster lacks room
 */
public record KubernetesState(
    SortedMap<ObjectRef, ObservedObject> objects,
    List<ObservedPod> pods,
    Map<ObjectKind, ResourceVersion> seenUpTo,
    Set<ObjectKind> unserved,
    SortedMap<String, Reading<KubernetesNodeAddresses>> hosts,
    UnwatchedResources unwatched,
    ObservedPreflight preflight,
    boolean openShift,
    List<BackupResource> backups,
    Optional<OperatorLocation> operator,
    Optional<String> operatorImage,
    Set<Uid> evictedPods,
    Set<Uid> forceDeletedPods,
    Optional<SuccessorFacts> successors,
    SchedulingRoom schedulingRoom) {

  public KubernetesState {
    objects = ImmutableSortedMap.copyOf(objects);
    pods = List.copyOf(pods);
    backups = List.copyOf(backups);
    seenUpTo = Map.copyOf(seenUpTo);
    unserved = Set.copyOf(unserved);
    hosts = ImmutableSortedMap.copyOf(hosts);
  }

  KubernetesState withPods(List<ObservedPod> others) {
    return with(copy -> copy.pods = others);
  }

  KubernetesState withUnserved(Set<ObjectKind> kinds) {
    return with(copy -> copy.unserved = kinds);
  }

  KubernetesState withHosts(SortedMap<String, Reading<KubernetesNodeAddresses>> addresses) {
    return with(copy -> copy.hosts = addresses);
  }

  KubernetesState withUnwatched(UnwatchedResources read) {
    TreeMap<ObjectRef, ObservedObject> all = new TreeMap<>(objects);
    read.objects()
        .forEach(
            (ref, lookup) -> {
              if (lookup instanceof ObjectLookup.Found(ObservedObject object)
                  && ref.kind() != ObjectKind.POD) {
                all.put(ref, object);
              }
            });
    return with(
        copy -> {
          copy.objects = all;
          copy.unwatched = read;
        });
  }

  KubernetesState withOpenShift(boolean value) {
    return with(copy -> copy.openShift = value);
  }

  KubernetesState withPreflight(ObservedPreflight other) {
    return with(copy -> copy.preflight = other);
  }

  KubernetesState withBackups(List<BackupResource> others) {
    return with(copy -> copy.backups = others);
  }

  KubernetesState withOperator(OperatorLocation location) {
    return with(copy -> copy.operator = Optional.of(location));
  }

  KubernetesState withOperatorImage(Optional<String> image) {
    return with(copy -> copy.operatorImage = image);
  }

  KubernetesState withEvictedPods(Set<Uid> uids) {
    return with(copy -> copy.evictedPods = Set.copyOf(uids));
  }

  KubernetesState withForceDeletedPods(Set<Uid> uids) {
    return with(copy -> copy.forceDeletedPods = Set.copyOf(uids));
  }

  KubernetesState withSuccessors(SuccessorFacts facts) {
    return with(copy -> copy.successors = Optional.of(facts));
  }

  KubernetesState withSchedulingRoom(SchedulingRoom room) {
    return with(copy -> copy.schedulingRoom = room);
  }

  private KubernetesState with(Consumer<Builder> change) {
    Builder copy = new Builder();
    change.accept(copy);
    return copy.build();
  }

  /** A mutable copy of this state. */
  private final class Builder {
    private SortedMap<ObjectRef, ObservedObject> objects = objects();
    private List<ObservedPod> pods = pods();
    private Set<ObjectKind> unserved = unserved();
    private SortedMap<String, Reading<KubernetesNodeAddresses>> hosts = hosts();
    private UnwatchedResources unwatched = unwatched();
    private ObservedPreflight preflight = preflight();
    private boolean openShift = openShift();
    private List<BackupResource> backups = backups();
    private Optional<OperatorLocation> operator = operator();
    private Optional<String> operatorImage = operatorImage();
    private Set<Uid> evictedPods = evictedPods();
    private Set<Uid> forceDeletedPods = forceDeletedPods();
    private Optional<SuccessorFacts> successors = successors();
    private SchedulingRoom schedulingRoom = schedulingRoom();

    KubernetesState build() {
      return new KubernetesState(
          objects,
          pods,
          seenUpTo,
          unserved,
          hosts,
          unwatched,
          preflight,
          openShift,
          backups,
          operator,
          operatorImage,
          evictedPods,
          forceDeletedPods,
          successors,
          schedulingRoom);
    }
  }
}
