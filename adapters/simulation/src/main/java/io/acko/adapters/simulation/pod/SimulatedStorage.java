package io.acko.adapters.simulation.pod;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.StorageImage;
import io.acko.adapters.simulation.aerospike.server.VolumeFiles;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import io.acko.application.port.pod.DataStorage;
import io.acko.domain.pod.LockResult;
import io.acko.domain.pod.StorageKind;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The data files and raw devices of one container. Overwriting a header destroys its records. */
final class SimulatedStorage implements DataStorage {
  private final Mesh mesh;
  private final VolumeMounts mounts;
  private final Set<String> devices;
  private final ContainerLocks locks;
  private final Runnable beforeAction;

  /**
   * Creates the view of one container.
   *
   * @param devices the paths of its block devices
   */
  SimulatedStorage(
      Mesh mesh,
      VolumeMounts mounts,
      Set<String> devices,
      ContainerLocks locks,
      Runnable beforeAction) {
    this.mesh = mesh;
    this.mounts = mounts;
    this.devices = devices;
    this.locks = locks;
    this.beforeAction = beforeAction;
  }

  private Optional<StorageImage> image(String path) {
    String id = VolumeFiles.id(mounts, path);
    return devices.contains(path)
        ? Optional.of(mesh.files().createImage(id))
        : mesh.files().image(id);
  }

  @Override
  public StorageKind kind(String path) {
    if (devices.contains(path)) {
      return StorageKind.DEVICE;
    }
    return image(path).isPresent() ? StorageKind.FILE : StorageKind.ABSENT;
  }

  @Override
  public Optional<Long> size(String path) {
    return image(path).map(image -> devices.contains(path) ? StorageImage.SIZE : image.size());
  }

  @Override
  public boolean isWritable(String path) {
    return image(path).isPresent();
  }

  @Override
  public Optional<byte[]> read(String path, long offset, int length) {
    return size(path)
        .filter(_ -> offset >= 0 && length >= 0)
        .map(size -> Math.clamp(size - offset, 0, length))
        .flatMap(available -> image(path).map(image -> image.read(offset, available)));
  }

  @Override
  public boolean write(String path, long offset, byte[] bytes) {
    return offset >= 0
        && change(path, offset == 0 && bytes.length > 0, image -> image.write(offset, bytes));
  }

  @Override
  public boolean zero(String path, long offset, long length) {
    return offset >= 0
        && length >= 0
        && change(path, offset == 0 && length > 0, image -> image.zero(offset, length));
  }

  @Override
  public boolean truncate(String path) {
    return !devices.contains(path) && change(path, true, StorageImage::truncate);
  }

  private boolean change(String path, boolean destroysHeader, Consumer<StorageImage> change) {
    beforeAction.run();
    Optional<StorageImage> image = image(path);
    image.ifPresent(change);
    if (image.isPresent() && destroysHeader) {
      mesh.loseRecords(mounts.volume(path), path);
    }
    return image.isPresent();
  }

  /** The model has no page cache. */
  @Override
  public boolean flush(String path) {
    return kind(path) != StorageKind.ABSENT;
  }

  @Override
  public LockResult lock(String path) {
    return locks.take(mounts, path);
  }

  @Override
  public void releaseLocks() {
    locks.release();
  }
}
