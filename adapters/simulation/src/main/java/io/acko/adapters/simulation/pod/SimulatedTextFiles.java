package io.acko.adapters.simulation.pod;

import io.acko.adapters.simulation.aerospike.server.VolumeFiles;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import io.acko.application.port.pod.TextFiles;
import java.util.Map;
import java.util.Optional;

/** The text files of one container. A change is on the disk at once, and no disk is ever full. */
final class SimulatedTextFiles implements TextFiles {
  private final Map<String, String> texts;
  private final VolumeMounts mounts;
  private final ProjectedPaths projected;
  private final Runnable beforeAction;

  /** The read-only files that the kubelet provides. */
  interface ProjectedPaths {
    boolean covers(String path);

    boolean isDirectory(String path);

    Optional<String> read(String path);
  }

  SimulatedTextFiles(
      VolumeFiles files, VolumeMounts mounts, ProjectedPaths projected, Runnable beforeAction) {
    this.texts = files.texts();
    this.mounts = mounts;
    this.projected = projected;
    this.beforeAction = beforeAction;
  }

  @Override
  public Optional<String> read(String path) {
    return projected.covers(path)
        ? projected.read(path)
        : Optional.ofNullable(texts.get(VolumeFiles.id(mounts, path)));
  }

  @Override
  public boolean exists(String path) {
    return read(path).isPresent() || projected.isDirectory(path);
  }

  /** A kill can come between the truncation and the write. */
  @Override
  public boolean write(String path, String text) {
    return replace(path, "") && (text.isEmpty() || replace(path, text));
  }

  @Override
  public boolean replace(String path, String text) {
    beforeAction.run();
    if (projected.covers(path)) {
      return false;
    }
    texts.put(VolumeFiles.id(mounts, path), text);
    return true;
  }

  @Override
  public boolean delete(String path) {
    if (exists(path)) {
      beforeAction.run();
      texts.remove(VolumeFiles.id(mounts, path));
    }
    return !exists(path);
  }

  @Override
  public boolean sync(String path) {
    return true;
  }
}
