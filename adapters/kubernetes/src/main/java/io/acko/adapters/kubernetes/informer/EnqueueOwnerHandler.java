package io.acko.adapters.kubernetes.informer;

import io.acko.adapters.kubernetes.read.ControllingOwner;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maps informer events to the owning cluster. Ignores updates with an unchanged version. */
final class EnqueueOwnerHandler implements ResourceEventHandler<HasMetadata> {
  private static final Logger LOG = LoggerFactory.getLogger(EnqueueOwnerHandler.class);

  private final NamespaceInformers caches;
  private final ConversionCache conversions;
  private final ChangeListener listener;

  EnqueueOwnerHandler(
      NamespaceInformers caches, ConversionCache conversions, ChangeListener listener) {
    this.caches = caches;
    this.conversions = conversions;
    this.listener = listener;
  }

  @Override
  public void onAdd(HasMetadata object) {
    NamespaceInformers.describeUnreadable(object).ifPresent(LOG::warn);
    enqueue(object);
  }

  @Override
  public void onUpdate(HasMetadata before, HasMetadata after) {
    ObjectMeta old = before.getMetadata();
    ObjectMeta now = after.getMetadata();
    if (Objects.equals(old.getResourceVersion(), now.getResourceVersion())) {
      return;
    }
    if (!Objects.equals(old.getUid(), now.getUid())) {
      conversions.forget(old.getUid());
    }
    NamespaceInformers.describeUnreadable(after).ifPresent(LOG::warn);
    if (before instanceof Pod earlier && after instanceof Pod pod) {
      caches.deletions().observe(earlier, pod);
    }
    // A changed owner or label can move the object to another cluster. Enqueue both clusters.
    Optional<ClusterKey> left = clusterOf(before);
    Optional<ClusterKey> joined = clusterOf(after);
    joined.ifPresent(listener::changed);
    left.filter(key -> !joined.equals(Optional.of(key))).ifPresent(listener::changed);
  }

  @Override
  public void onDelete(HasMetadata object, boolean lastStateUnknown) {
    conversions.forget(object.getMetadata().getUid());
    enqueue(object);
  }

  private void enqueue(HasMetadata object) {
    clusterOf(object).ifPresent(listener::changed);
  }

  private Optional<ClusterKey> clusterOf(HasMetadata object) {
    ObjectMeta meta = object.getMetadata();
    if (isCluster(object.getApiVersion(), object.getKind())) {
      return Optional.of(new ClusterKey(meta.getNamespace(), meta.getName()));
    }
    if (object instanceof GenericKubernetesResource backup
        && BackupKind.of(backup.getKind()).isPresent()) {
      return Optional.of(NamespaceInformers.clusterOf(backup));
    }
    if (ObjectKind.PERSISTENT_VOLUME_CLAIM.kind().equals(object.getKind())
        || ControllingOwner.of(object).isEmpty()) {
      return byLabel(meta);
    }
    return ControllingOwner.of(object)
        .flatMap(
            owner ->
                isCluster(owner.getApiVersion(), owner.getKind())
                    ? Optional.of(new ClusterKey(meta.getNamespace(), owner.getName()))
                    : throughStatefulSet(meta, owner));
  }

  private Optional<ClusterKey> throughStatefulSet(ObjectMeta pod, OwnerReference owner) {
    if (!ObjectKind.STATEFUL_SET.kind().equals(owner.getKind())) {
      return Optional.empty();
    }
    return caches
        .statefulSet(pod.getNamespace(), owner.getName())
        .filter(set -> owner.getUid().equals(set.getMetadata().getUid()))
        .map(this::clusterOf)
        .orElseGet(() -> byLabel(pod));
  }

  /**
   * Finds the cluster by the instance label, for an object without a known owner. A wrong match
   * only causes an extra reconcile.
   */
  private static Optional<ClusterKey> byLabel(ObjectMeta object) {
    return Optional.ofNullable(object.getLabels())
        .map(labels -> labels.get(ObjectNames.INSTANCE_LABEL))
        .map(name -> new ClusterKey(object.getNamespace(), name));
  }

  private static boolean isCluster(String apiVersion, String kind) {
    return ObjectKind.AEROSPIKE_CLUSTER.kind().equals(kind) && apiVersion.startsWith("acko.io/");
  }
}
