package io.acko.adapters.simulation.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.contracts.VolumesContract;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.aerospike.server.VolumeFiles;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.application.port.pod.Volumes;
import io.acko.domain.pod.volumes.VolumeEntry;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SimulatedVolumesTest extends VolumesContract {
  private static final String ROOT = "/volumes/data";
  private static final String DEVICE = "/volumes/raw";

  private final Mesh mesh = new Mesh(MeshSettings.fast(), new Seed(1).stream("mesh"));
  private final VolumeMounts mounts =
      new VolumeMounts(new TreeMap<>(Map.of(ROOT, "data", DEVICE, "raw")), "pod");

  @Override
  protected Volumes volumes() {
    return new SimulatedVolumes(mesh, mounts, Set.of(DEVICE), () -> {});
  }

  @Override
  protected String path(String name) {
    return ROOT + "/" + name;
  }

  @Override
  protected void create(String path) {
    mesh.files().texts().put(VolumeFiles.id(mounts, path), "");
  }

  @Test
  void showsTheDataFileOfAnotherMountPathWithItsLockFile() {
    mesh.files().createImage(VolumeFiles.id(VolumeMounts.all("data/sub"), "/opt/test.dat"));

    List<VolumeEntry> entries = volumes().list(ROOT).orElseThrow();

    assertThat(entries).map(VolumeEntry::isLockFile).containsExactly(false, true);
    assertThat(volumes().remove(entries.getLast().dataFile())).isTrue();
    assertThat(mesh.filesOn("data")).isEmpty();
  }

  @Test
  void discardsADeviceThatAServerHasUsedUnderAnotherPath() {
    var image = mesh.files().createImage(VolumeFiles.id(VolumeMounts.all("raw"), "/dev/xvdf"));
    image.write(0, new byte[] {7});

    assertThat(volumes().discard(DEVICE)).isTrue();
    assertThat(image.read(0, 1)).containsExactly(0);
  }
}
