package io.acko.adapters.pod.erasure;

import io.acko.adapters.pod.LinuxVolumes;
import io.acko.adapters.pod.RealPod;
import io.acko.application.port.pod.Volumes;
import io.acko.domain.pod.volumes.VolumeEntry;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The real volumes below the pod's root. Without a command, a pod must erase nothing. */
final class ReadOnlyVolumes implements Volumes {
  private final Volumes real = new LinuxVolumes();
  private final RealPod pod;

  ReadOnlyVolumes(RealPod pod) {
    this.pod = pod;
  }

  @Override
  public boolean isDirectory(String path) {
    return real.isDirectory(pod.path(path).toString());
  }

  @Override
  public Optional<List<VolumeEntry>> list(String directory) {
    String local = pod.path(directory).toString();
    return real.list(local)
        .map(
            entries ->
                entries.stream()
                    .map(
                        one ->
                            new VolumeEntry(
                                one.path().replace(local, directory), one.isDirectory()))
                    .toList());
  }

  @Override
  public boolean remove(String path) {
    throw new AssertionError("removes " + path);
  }

  @Override
  public boolean discard(String device) {
    throw new AssertionError("discards " + device);
  }

  @Override
  public boolean runAll(List<BooleanSupplier> jobs, int threads) {
    throw new AssertionError("erases the volumes");
  }
}
