package io.acko.adapters.simulation.pod;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.StorageImage;
import io.acko.adapters.simulation.aerospike.server.VolumeFiles;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import io.acko.application.port.pod.Volumes;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.pod.volumes.VolumeEntry;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The whole volumes that one container mounts.
 *
 * <p>The model names a file by its volume and by the path at which its writer has seen it. A file
 * that was written through another mount path appears here in the root of its volume, under a name
 * that encodes its {@link VolumeFiles#id}. A directory exists while it has files.
 */
final class SimulatedVolumes implements Volumes {
  private static final String ENCODED_ID = "~";

  private final Mesh mesh;
  private final VolumeMounts mounts;
  private final Set<String> devices;
  private final Runnable beforeAction;

  SimulatedVolumes(Mesh mesh, VolumeMounts mounts, Set<String> devices, Runnable beforeAction) {
    this.mesh = mesh;
    this.mounts = mounts;
    this.devices = devices;
    this.beforeAction = beforeAction;
  }

  boolean isDevice(String path) {
    return devices.contains(path);
  }

  /** Returns the {@link VolumeFiles#id} of the file at a path. */
  String id(String path) {
    String name = path.substring(path.lastIndexOf('/') + 1);
    return name.startsWith(ENCODED_ID)
        ? URLDecoder.decode(name.substring(ENCODED_ID.length()), StandardCharsets.UTF_8)
        : VolumeFiles.id(mounts, path);
  }

  /** Returns the images of a device: one for each path under which a pod has used it. */
  List<String> imagesOf(String device) {
    return mesh.filesOn(mounts.volume(device)).stream()
        .filter(id -> mesh.files().image(id).isPresent())
        .toList();
  }

  /** Overwrites the start of a device, which destroys its records. */
  void zero(String device, long length) {
    beforeAction.run();
    for (String id : imagesOf(device)) {
      mesh.files().image(id).orElseThrow().zero(0, length);
      mesh.loseRecords(VolumeFiles.volumeOf(id), VolumeFiles.pathOf(id));
    }
  }

  @Override
  public boolean isDirectory(String path) {
    return !isDevice(path) && (mounts.volumes().containsKey(path) || !entries(path).isEmpty());
  }

  @Override
  public Optional<List<VolumeEntry>> list(String directory) {
    return isDirectory(directory) ? Optional.of(entries(directory)) : Optional.empty();
  }

  private List<VolumeEntry> entries(String directory) {
    return mesh.filesOn(mounts.volume(directory)).stream()
        .flatMap(id -> paths(id, directory))
        .filter(path -> path.startsWith(directory + "/"))
        .map(
            path -> {
              int end = path.indexOf('/', directory.length() + 1);
              return new VolumeEntry(end < 0 ? path : path.substring(0, end), end >= 0);
            })
        .distinct()
        .sorted(Comparator.comparing(VolumeEntry::path))
        .toList();
  }

  /** Returns where a file appears. A data file has its lock file beside it. */
  private Stream<String> paths(String id, String directory) {
    String path = VolumeFiles.pathOf(id);
    if (!VolumeFiles.id(mounts, path).equals(id)) {
      if (!mounts.volumes().containsKey(directory)) {
        return Stream.empty();
      }
      path = directory + "/" + ENCODED_ID + URLEncoder.encode(id, StandardCharsets.UTF_8);
    }
    return mesh.files().image(id).isPresent()
        ? Stream.of(path, path + PersistedKey.DATA_FILE_LOCK.key())
        : Stream.of(path);
  }

  @Override
  public boolean remove(String path) {
    if (isDevice(path) || isDirectory(path)) {
      return false;
    }
    beforeAction.run();
    mesh.removeFile(id(path));
    return true;
  }

  /** Every simulated device supports discard, and then reads as zeros. */
  @Override
  public boolean discard(String device) {
    if (isDevice(device)) {
      zero(device, StorageImage.SIZE);
    }
    return isDevice(device);
  }

  /** An erasure takes no simulated time, so the jobs run one after the other. */
  @Override
  public boolean runAll(List<BooleanSupplier> jobs, int threads) {
    return !jobs.stream().map(BooleanSupplier::getAsBoolean).toList().contains(false);
  }
}
