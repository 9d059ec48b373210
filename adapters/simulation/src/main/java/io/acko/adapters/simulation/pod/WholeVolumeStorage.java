package io.acko.adapters.simulation.pod;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.StorageImage;
import io.acko.adapters.simulation.aerospike.server.VolumeFiles;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import io.acko.application.port.pod.DataStorage;
import io.acko.domain.pod.LockResult;
import io.acko.domain.pod.StorageKind;
import java.util.Arrays;
import java.util.Optional;

/**
 * The devices and the locks of data files, at the paths of {@link SimulatedVolumes}. It supports
 * only what the erasure of a whole volume needs, and every other change fails.
 */
final class WholeVolumeStorage implements DataStorage {
  private final SimulatedVolumes volumes;
  private final Mesh mesh;
  private final PodServers servers;

  WholeVolumeStorage(SimulatedVolumes volumes, Mesh mesh, PodServers servers) {
    this.volumes = volumes;
    this.mesh = mesh;
    this.servers = servers;
  }

  @Override
  public StorageKind kind(String path) {
    return volumes.isDevice(path) ? StorageKind.DEVICE : StorageKind.ABSENT;
  }

  @Override
  public Optional<Long> size(String path) {
    return Optional.of(StorageImage.SIZE).filter(_ -> volumes.isDevice(path));
  }

  @Override
  public boolean isWritable(String path) {
    return volumes.isDevice(path);
  }

  @Override
  public Optional<byte[]> read(String path, long offset, int length) {
    byte[] zeros = new byte[length];
    return size(path)
        .map(
            _ ->
                volumes.imagesOf(path).stream()
                    .flatMap(id -> mesh.files().image(id).stream())
                    .map(image -> image.read(offset, length))
                    .filter(bytes -> !Arrays.equals(bytes, zeros))
                    .findFirst()
                    .orElse(zeros));
  }

  @Override
  public boolean write(String path, long offset, byte[] bytes) {
    return false;
  }

  @Override
  public boolean zero(String path, long offset, long length) {
    boolean isSupported = volumes.isDevice(path) && offset == 0;
    if (isSupported) {
      volumes.zero(path, length);
    }
    return isSupported;
  }

  @Override
  public boolean truncate(String path) {
    return false;
  }

  @Override
  public boolean flush(String path) {
    return kind(path) != StorageKind.ABSENT;
  }

  /** The lock is released within the same simulated instant, so no other process can see it. */
  @Override
  public LockResult lock(String path) {
    String id = volumes.id(path);
    return servers.isLocked(VolumeMounts.all(VolumeFiles.volumeOf(id)), VolumeFiles.pathOf(id))
        ? new LockResult.InUse()
        : new LockResult.Held();
  }

  @Override
  public void releaseLocks() {}
}
