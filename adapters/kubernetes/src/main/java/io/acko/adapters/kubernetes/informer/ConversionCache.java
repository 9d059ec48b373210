package io.acko.adapters.kubernetes.informer;

import io.acko.adapters.crd.mapping.BackupMapping;
import io.acko.adapters.crd.mapping.ClusterMapping;
import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.adapters.crd.mapping.PodMapping;
import io.acko.adapters.kubernetes.read.ControllingOwner;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Converts informer objects to domain values, once per resource version. */
public final class ConversionCache {
  private final Map<String, Converted> latest = new ConcurrentHashMap<>();

  private record Converted(String version, Object value) {}

  public ObservedObject read(ObjectKind kind, HasMetadata object) {
    return once(object, ObservedObject.class, () -> convert(kind, object));
  }

  public ClusterResource cluster(GenericKubernetesResource cluster) {
    return once(cluster, ClusterResource.class, () -> ClusterMapping.read(cluster));
  }

  /** Converts a backup, restore or schedule. */
  public BackupResource backup(GenericKubernetesResource resource) {
    return once(
        resource,
        BackupResource.class,
        () ->
            BackupMapping.read(
                BackupKind.of(resource.getKind()).orElseThrow(),
                JsonConverter.fromModel(resource)));
  }

  public ObservedPod pod(Pod pod) {
    return once(pod, ObservedPod.class, () -> PodMapping.read(pod));
  }

  private <T> T once(HasMetadata object, Class<T> type, Supplier<T> conversion) {
    ObjectMeta meta = object.getMetadata();
    Converted known = latest.get(meta.getUid());
    if (known != null
        && known.version().equals(meta.getResourceVersion())
        && type.isInstance(known.value())) {
      return type.cast(known.value());
    }
    T read = conversion.get();
    latest.put(meta.getUid(), new Converted(meta.getResourceVersion(), read));
    return read;
  }

  public void forget(String uid) {
    latest.remove(uid);
  }

  void keepOnly(Set<String> uids) {
    latest.keySet().retainAll(uids);
  }

  private ObservedObject convert(ObjectKind kind, HasMetadata object) {
    ObjectMeta meta = object.getMetadata();
    return new ObservedObject(
        new ObjectRef(kind, meta.getName()),
        new Uid(meta.getUid()),
        new ResourceVersion(meta.getResourceVersion()),
        ControllingOwner.of(object).map(OwnerReference::getUid).map(Uid::new),
        meta.getDeletionTimestamp() != null,
        JsonConverter.fromModel(object));
  }
}
