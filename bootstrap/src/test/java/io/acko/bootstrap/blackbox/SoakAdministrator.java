package io.acko.bootstrap.blackbox;

import static io.acko.bootstrap.blackbox.Waits.await;

import com.aerospike.client.AerospikeException;
import io.acko.bootstrap.blackbox.SoakTotals.Counter;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.Eviction;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/** Acts on the pods and PVCs of a soak's cluster. */
final class SoakAdministrator {
  private static final String PVC_PREFIX = "data-";
  private static final Pattern STALE_PVC =
      Pattern.compile("PVC " + PVC_PREFIX + "(\\S+) holds stale data");

  private final ClusterUnderTest cluster;
  private final KubernetesClient withoutRetries;
  private final SoakTotals totals;
  private final List<Pod> toEvict = new ArrayList<>();
  private int evictions;

  SoakAdministrator(Installation installation, ClusterUnderTest cluster, SoakTotals totals) {
    this.cluster = cluster;
    this.totals = totals;
    // The default client would repeat a refused eviction after a long delay.
    withoutRetries = installation.clientWithoutRetries();
  }

  /** Deletes a pod regardless of the PDB, and waits until it is gone. */
  void kill(Pod pod, boolean withVolume) {
    String name = pod.getMetadata().getName();
    if (withVolume) {
      pvcOf(name).delete();
    }
    // With a grace period of 0, the replacement could start while this server uses the volume.
    cluster.pod(name).withGracePeriod(1).delete();
    totals.add(Counter.FAULTS, 1);
    await("the end of " + name).until(() -> current(pod).isEmpty());
  }

  /** Starts to evict pods as if they shared a drained node. */
  void drain(List<Pod> pods) {
    toEvict.addAll(pods);
  }

  boolean isDraining() {
    return !toEvict.isEmpty();
  }

  int evictions() {
    return evictions;
  }

  /** Continues the drain and deletes the PVCs that the status calls stale, until this holds. */
  void workUntil(String what, Callable<Boolean> condition) {
    await(what)
        .ignoreExceptionsMatching(
            failure ->
                failure instanceof AerospikeException
                    || failure instanceof KubernetesClientException)
        .until(
            () -> {
              STALE_PVC
                  .matcher(String.valueOf(cluster.<Object>status("conditions")))
                  .results()
                  .forEach(match -> deleteStalePvc(match.group(1)));
              toEvict.removeIf(pod -> current(pod).map(Pod::isMarkedForDeletion).orElse(true));
              toEvict.forEach(this::requestEviction);
              return condition.call();
            });
  }

  /** The status may be outdated, so this spares a PVC that is new or has a pod. */
  private void deleteStalePvc(String pod) {
    PersistentVolumeClaim pvc = pvcOf(pod).get();
    if (pvc != null
        && !pvc.isMarkedForDeletion()
        && !isNew(pvc)
        && cluster.pod(pod).get() == null) {
      pvcOf(pod).delete();
      totals.add(Counter.STALE_PVCS_DELETED, 1);
    }
  }

  /** The StatefulSet controller creates a PVC shortly before its pod. */
  private static boolean isNew(PersistentVolumeClaim pvc) {
    return Instant.parse(pvc.getMetadata().getCreationTimestamp())
        .isAfter(Instant.now().minusSeconds(10));
  }

  private void requestEviction(Pod pod) {
    Eviction eviction =
        new EvictionBuilder()
            .withNewMetadata()
            .withName(pod.getMetadata().getName())
            .withNamespace(cluster.namespace())
            .endMetadata()
            .withDeleteOptions(
                new DeleteOptionsBuilder()
                    .withNewPreconditions()
                    .withUid(pod.getMetadata().getUid())
                    .endPreconditions()
                    .build())
            .build();
    if (withoutRetries.pods().resource(pod).evict(eviction)) {
      evictions++;
      totals.add(Counter.EVICTIONS, 1);
    }
  }

  private Optional<Pod> current(Pod pod) {
    return Optional.ofNullable(cluster.pod(pod.getMetadata().getName()).get())
        .filter(found -> found.getMetadata().getUid().equals(pod.getMetadata().getUid()));
  }

  private Resource<PersistentVolumeClaim> pvcOf(String pod) {
    return cluster
        .client()
        .persistentVolumeClaims()
        .inNamespace(cluster.namespace())
        .withName(PVC_PREFIX + pod);
  }
}
