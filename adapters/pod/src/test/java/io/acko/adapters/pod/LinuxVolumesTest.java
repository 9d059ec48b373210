package io.acko.adapters.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.contracts.VolumesContract;
import io.acko.application.port.pod.Volumes;
import io.acko.domain.pod.volumes.VolumeEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Phaser;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class LinuxVolumesTest extends VolumesContract {
  @TempDir Path directory;

  @Override
  protected Volumes volumes() {
    return new LinuxVolumes();
  }

  @Override
  protected String path(String name) {
    return directory + "/" + name;
  }

  @Override
  protected void create(String path) throws IOException {
    Files.createDirectories(Objects.requireNonNull(Path.of(path).getParent()));
    Files.createFile(Path.of(path));
  }

  @Test
  void linkToADirectoryIsListedAndRemovedLikeAFile() throws IOException {
    create(path("target/file"));
    Files.createSymbolicLink(directory.resolve("link"), directory.resolve("target"));

    assertThat(volumes().list(directory.toString()).orElseThrow())
        .contains(new VolumeEntry(path("link"), /* isDirectory= */ false));
    assertThat(volumes().remove(path("link"))).isTrue();
    assertThat(directory.resolve("target/file")).exists();
  }

  @Test
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void jobsRunSideBySide() {
    Phaser both = new Phaser(2);
    BooleanSupplier job = () -> both.arriveAndAwaitAdvance() > 0;

    assertThat(volumes().runAll(List.of(job, job), 2)).isTrue();
  }
}
