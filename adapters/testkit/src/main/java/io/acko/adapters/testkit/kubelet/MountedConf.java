package io.acko.adapters.testkit.kubelet;

import io.acko.adapters.simulation.kubernetes.PodFiles;
import io.acko.domain.json.JsonObject;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the ConfigMap files that a pod mounts. */
final class MountedConf {

  private final KubernetesClient client;

  MountedConf(KubernetesClient client) {
    this.client = client;
  }

  /**
   * Returns the files by name, or empty if none of the pod's ConfigMaps exists. A preflight pod,
   * which tests a change, gets its files from its annotations instead.
   */
  Optional<Map<String, String>> files(Pod pod) {
    JsonObject annotated =
        PodFiles.annotated(
            Objects.requireNonNullElse(pod.getMetadata().getAnnotations(), Map.of()));
    if (!annotated.isEmpty()) {
      return Optional.of(annotated.texts());
    }
    List<ConfigMap> maps = maps(pod);
    Map<String, String> files = new TreeMap<>();
    maps.stream().map(ConfigMap::getData).filter(Objects::nonNull).forEach(files::putAll);
    return maps.isEmpty() ? Optional.empty() : Optional.of(files);
  }

  private List<ConfigMap> maps(Pod pod) {
    return names(pod)
        .map(client.configMaps().inNamespace(pod.getMetadata().getNamespace())::withName)
        .map(resource -> resource.get())
        .filter(Objects::nonNull)
        .toList();
  }

  private static Stream<String> names(Pod pod) {
    return pod.getSpec().getVolumes().stream()
        .map(Volume::getConfigMap)
        .filter(Objects::nonNull)
        .map(source -> source.getName())
        .filter(Objects::nonNull);
  }
}
