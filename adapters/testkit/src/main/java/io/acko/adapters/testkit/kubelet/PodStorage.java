package io.acko.adapters.testkit.kubelet;

import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import java.util.TreeMap;

/** Identifies a pod's storage. A recreated PVC is different storage. */
final class PodStorage {
  private final KubernetesClient client;

  PodStorage(KubernetesClient client) {
    this.client = client;
  }

  /**
   * Returns the storage behind each mount of the server. PVCs and hostPath volumes outlive the pod;
   * other volumes do not.
   */
  VolumeMounts of(Pod pod, Container server) {
    // Storage that ends with the pod is named after the pod's UID, so a recreated pod gets new
    // storage.
    String passing = pod.getMetadata().getUid();
    TreeMap<String, String> names = new TreeMap<>();
    for (Volume volume : pod.getSpec().getVolumes()) {
      lasting(pod, volume).ifPresent(name -> names.put(volume.getName(), name));
    }
    TreeMap<String, String> volumes = new TreeMap<>();
    for (var mount : server.getVolumeMounts()) {
      String under = mount.getSubPath() == null ? "" : "/" + mount.getSubPath();
      volumes.put(mount.getMountPath(), names.getOrDefault(mount.getName(), passing) + under);
    }
    for (var device : server.getVolumeDevices()) {
      volumes.put(device.getDevicePath(), names.getOrDefault(device.getName(), passing));
    }
    return new VolumeMounts(volumes, passing);
  }

  private Optional<String> lasting(Pod pod, Volume volume) {
    return Optional.ofNullable(volume.getPersistentVolumeClaim())
        .flatMap(source -> uid(pod, source.getClaimName()))
        .or(
            () ->
                Optional.ofNullable(volume.getHostPath())
                    .map(path -> pod.getSpec().getNodeName() + ":" + path.getPath()));
  }

  private Optional<String> uid(Pod pod, String claim) {
    return Optional.ofNullable(
            client
                .persistentVolumeClaims()
                .inNamespace(pod.getMetadata().getNamespace())
                .withName(claim)
                .get())
        .map(found -> found.getMetadata().getUid());
  }
}
