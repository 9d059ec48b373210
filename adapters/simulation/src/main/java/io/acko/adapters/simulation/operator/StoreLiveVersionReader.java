package io.acko.adapters.simulation.operator;

import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.domain.failure.ApiRequest;
import io.acko.domain.observation.ObservedResourceVersions;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads resourceVersions from the store, bypassing the caches. */
final class StoreLiveVersionReader implements LiveVersionReader {
  private final FaultInjectingApi api;
  private final ObjectStore store;

  StoreLiveVersionReader(FaultInjectingApi api) {
    this.api = api;
    this.store = api.store();
  }

  @Override
  public Result read(ClusterKey key, ObservedResourceVersions seen) {
    if (api.failedRead()
            .map(
                response ->
                    WriteResponseMapper.of(
                        ApiRequest.of(ApiRequest.Verb.READ, Kinds.CLUSTER), response))
            .orElseGet(StepOutcome.Unchanged::new)
        instanceof StepOutcome.Failed(var why)) {
      return new Failed(why);
    }
    return new Read(
        store
            .get(ObjectKey.of(key))
            .map(cluster -> versions(key, cluster))
            .orElse(ObservedResourceVersions.NONE));
  }

  private ObservedResourceVersions versions(ClusterKey key, StoredObject cluster) {
    TreeMap<ObjectRef, ResourceVersion> all = new TreeMap<>();
    all.put(new ObjectNames(key).self(), cluster.resourceVersion());
    List<StoredObject> sets =
        store.list(Kinds.STATEFUL_SET).stream()
            .filter(set -> CachedClusterObserver.belongs(set, cluster))
            .toList();
    sets.forEach(set -> put(all, ObjectKind.STATEFUL_SET, set));
    Set<Uid> owners = sets.stream().map(StoredObject::uid).collect(Collectors.toSet());
    ownedBy(owners, Kinds.POD).forEach(pod -> put(all, ObjectKind.POD, pod));
    store.list(Kinds.PVC).stream()
        .filter(claim -> CachedClusterObserver.belongs(claim, cluster))
        .forEach(claim -> put(all, ObjectKind.PERSISTENT_VOLUME_CLAIM, claim));
    return new ObservedResourceVersions(all);
  }

  private List<StoredObject> ownedBy(Set<Uid> owners, String kind) {
    return store.list(kind).stream()
        .filter(object -> object.owner().filter(owners::contains).isPresent())
        .toList();
  }

  private static void put(
      TreeMap<ObjectRef, ResourceVersion> all, ObjectKind kind, StoredObject object) {
    all.put(new ObjectRef(kind, object.key().name()), object.resourceVersion());
  }
}
