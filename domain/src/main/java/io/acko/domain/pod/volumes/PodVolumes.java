package io.acko.domain.pod.volumes;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.ConfLines;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The volumes that a pod may be told to initialize or wipe.
 *
 * @param initId the ID that marks the PVCs of the pod's StatefulSet
 */
public record PodVolumes(String podName, String initId, List<String> names) {
  /** The name of the file in the root of a directory that shows it as initialized for a pod. */
  public static final String MARKER = PersistedKey.VOLUME_INITIALIZED.key();

  public PodVolumes {
    names = List.copyOf(names);
  }

  /** Reads the variables that the pod template gives to the init container. */
  public static PodVolumes of(Map<String, String> variables) {
    return new PodVolumes(
        variables.getOrDefault("POD_NAME", ""),
        variables.getOrDefault("VOLUME_INIT_ID", ""),
        ConfLines.words(variables.getOrDefault("VOLUME_NAMES", "")));
  }

  /** Returns where the init container has a volume, as a directory or as a device. */
  public static String path(String name) {
    return "/volumes/" + name;
  }

  public static String markerPath(String name) {
    return path(name) + "/" + MARKER;
  }

  public String markerText() {
    return initId + " " + podName + "\n";
  }

  /**
   * Returns whether the server may start without a command of the operator (ADR 0069). The
   * ConfigMap must list the pod as initialized, and every volume must have been used before.
   *
   * @param initializedPods the entry {@link StartupFiles#INITIALIZED_PODS}
   * @param use finds out about the volume with a name
   */
  public boolean mayStartUnattended(String initializedPods, Function<String, VolumeUse> use) {
    return !names.isEmpty()
        && initializedPods.lines().anyMatch(podName::equals)
        && names.stream().map(use).allMatch(VolumeUse.USED::equals);
  }
}
