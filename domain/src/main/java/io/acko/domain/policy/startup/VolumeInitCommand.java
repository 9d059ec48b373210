package io.acko.domain.policy.startup;

import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedVolumeInit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Builds the command that the volumes' init container reads from a pod annotation. */
final class VolumeInitCommand {
  /**
   * Allows the server to start. It is never revoked, because the volumes may hold data afterwards.
   */
  static final String START = "start";

  private static final String PREPARE = "prepare";

  private VolumeInitCommand() {}

  /**
   * Returns the next command for a pod; empty if it does not change.
   *
   * @param threads how many volumes are erased in parallel
   */
  static Optional<String> next(ObservedPod pod, List<VolumeInitStateMachine> volumes, int threads) {
    Optional<String> current = pod.volumes().map(ObservedVolumeInit::command);
    boolean mayGoOn = volumes.stream().allMatch(volume -> volume.isFor(pod.uid()));
    return current
        .filter(command -> mayGoOn && !command.equals(START))
        .map(_ -> desired(volumes, threads))
        .filter(command -> !current.equals(Optional.of(command)));
  }

  /**
   * Returns {@link #START} if no volume is being erased. Otherwise returns {@code prepare THREADS
   * VOLUME=METHOD...}. The suffix {@code ,unlessUsed} after a method makes the pod keep that volume
   * if it has been used.
   */
  private static String desired(List<VolumeInitStateMachine> volumes, int threads) {
    return volumes.stream().noneMatch(VolumeInitStateMachine::isInProgress)
        ? START
        : PREPARE
            + " "
            + threads
            + volumes.stream()
                .filter(VolumeInitStateMachine::isInProgress)
                .map(
                    volume ->
                        " "
                            + volume.volume()
                            + "="
                            + volume.currentMethod().text()
                            + (volume.keepsUsedVolume() ? ",unlessUsed" : ""))
                .collect(Collectors.joining());
  }

  /** Returns whether the command erases the volume. */
  static boolean covers(String command, String volume) {
    List<String> words = List.of(command.split(" ", -1));
    return words.getFirst().equals(PREPARE)
        && words.stream().anyMatch(word -> word.startsWith(volume + "="));
  }
}
