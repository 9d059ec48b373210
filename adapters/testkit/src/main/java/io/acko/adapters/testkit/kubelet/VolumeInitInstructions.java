package io.acko.adapters.testkit.kubelet;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the pod annotation with which the operator controls volume initialization, as the init
 * container's script does. The command is {@code start}, or {@code prepare THREADS
 * VOLUME=METHOD...} with the volumes to clear.
 */
final class VolumeInitInstructions {
  private static final String MARK = "acko.io/volume-init-id";
  private static final String ORDER = "acko.io/volume-init-command";

  private final KubernetesClient client;

  VolumeInitInstructions(KubernetesClient client) {
    this.client = client;
  }

  /** Returns whether volume initialization allows the server to start. */
  static boolean letStart(Pod pod) {
    return annotation(pod, MARK).isEmpty() || order(pod).equals("start");
  }

  /** Returns whether volumes must be cleared. */
  static boolean areToPrepare(Pod pod) {
    return annotation(pod, MARK).isPresent() && order(pod).startsWith("prepare ");
  }

  /**
   * Returns the UIDs of the PVCs to clear. The simulation identifies their storage by these UIDs.
   */
  List<String> volumes(Pod pod) {
    return Arrays.stream(order(pod).split(" "))
        .filter(word -> word.contains("="))
        .map(word -> word.substring(0, word.indexOf('=')))
        .flatMap(volume -> claim(pod, volume))
        .map(claim -> claim.getMetadata().getUid())
        .toList();
  }

  private Stream<PersistentVolumeClaim> claim(Pod pod, String volume) {
    return Stream.ofNullable(
        client
            .persistentVolumeClaims()
            .inNamespace(pod.getMetadata().getNamespace())
            .withName(volume + "-" + pod.getMetadata().getName())
            .get());
  }

  private static String order(Pod pod) {
    return annotation(pod, ORDER).orElse("");
  }

  private static Optional<String> annotation(Pod pod, String name) {
    return Optional.ofNullable(pod.getMetadata().getAnnotations())
        .map((Map<String, String> all) -> all.get(name));
  }
}
