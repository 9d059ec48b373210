package io.acko.bootstrap.endtoend;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;

/** Emulates the kubelet's mounting of a Deployment's Secret volume. */
final class MountedSecret {
  private MountedSecret() {}

  /** Writes the files that the container would see at {@code path} to a new subdirectory. */
  static Path at(String path, Deployment deployment, KubernetesClient client, Path within) {
    String name = name(path, deployment.getSpec().getTemplate().getSpec());
    Secret secret =
        client
            .secrets()
            .inNamespace(deployment.getMetadata().getNamespace())
            .withName(name)
            .require();
    try {
      Path folder = Files.createTempDirectory(within, name);
      for (Map.Entry<String, String> entry : secret.getData().entrySet()) {
        Files.write(folder.resolve(entry.getKey()), Base64.getDecoder().decode(entry.getValue()));
      }
      return folder;
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }

  private static String name(String path, PodSpec pod) {
    return pod.getContainers().getFirst().getVolumeMounts().stream()
        .filter(mount -> mount.getMountPath().equals(path))
        .flatMap(
            mount -> pod.getVolumes().stream().filter(one -> one.getName().equals(mount.getName())))
        .map(volume -> volume.getSecret().getSecretName())
        .findFirst()
        .orElseThrow();
  }
}
