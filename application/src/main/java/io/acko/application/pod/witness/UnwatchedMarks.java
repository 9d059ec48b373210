package io.acko.application.pod.witness;

import io.acko.application.pod.PodPorts;
import io.acko.domain.pod.StorageKind;
import io.acko.domain.pod.StoredNamespace;
import io.acko.domain.pod.witness.UnwatchedMark;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads and removes each {@link UnwatchedMark} that the supervisor has left. */
public final class UnwatchedMarks {
  private final PodPorts ports;

  public UnwatchedMarks(PodPorts ports) {
    this.ports = ports;
  }

  /** Returns the places for all data files and devices of the pod. */
  public List<UnwatchedMark> places() {
    return ports.ownConf().storedNamespaces().stream()
        .flatMap(
            namespace ->
                namespace.paths().stream().filter(path -> !isForeignDevice(namespace, path)))
        .map(path -> UnwatchedMark.of(path, isDevice(path)))
        .toList();
  }

  /** Returns true also if the mark cannot be read. */
  public boolean isSet(String dataPath) {
    if (isDevice(dataPath)) {
      return ports
          .storage()
          .read(dataPath, UnwatchedMark.of(dataPath, true).offset(), UnwatchedMark.BLOCK_BYTES)
          .map(
              bytes ->
                  bytes.length > 0
                      && UnwatchedMark.isSet(new String(bytes, StandardCharsets.UTF_8)))
          .orElse(true);
    }
    String file = UnwatchedMark.of(dataPath, false).path();
    return ports
        .files()
        .read(file)
        .map(UnwatchedMark::isSet)
        .orElseGet(() -> ports.files().exists(file));
  }

  /** Removes the marker files. A device loses its mark when a server starts on it. */
  public void remove(StoredNamespace namespace) {
    namespace.paths().stream()
        .filter(path -> !isDevice(path))
        .forEach(path -> ports.files().delete(UnwatchedMark.of(path, false).path()));
  }

  /** The names of devices can change in a reboot. */
  private boolean isForeignDevice(StoredNamespace namespace, String path) {
    return isDevice(path)
        && new WitnessFiles(ports)
            .header(path)
            .filter(header -> header.isBlank() || header.isOf(namespace.name()))
            .isEmpty();
  }

  private boolean isDevice(String path) {
    return ports.storage().kind(path) == StorageKind.DEVICE;
  }
}
