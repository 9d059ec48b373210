package io.acko.adapters.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.pod.Volumes;
import io.acko.domain.pod.volumes.VolumeEntry;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract of every {@link Volumes} implementation. */
public abstract class VolumesContract {
  /** Returns the adapter under test. */
  protected abstract Volumes volumes();

  /** Returns the path of a missing entry in a directory that the pod can write. */
  protected abstract String path(String name);

  /** Creates a file, and the directories above it. */
  protected abstract void create(String path) throws IOException;

  @Test
  void listsTheDirectEntriesInOrderWithTheHiddenOnes() throws IOException {
    for (String name : List.of("top/z", "top/inner/one", "top/inner/two", "top/.hidden")) {
      create(path(name));
    }

    assertThat(volumes().isDirectory(path("top"))).isTrue();
    assertThat(volumes().list(path("top")))
        .contains(
            List.of(
                new VolumeEntry(path("top/.hidden"), /* isDirectory= */ false),
                new VolumeEntry(path("top/inner"), /* isDirectory= */ true),
                new VolumeEntry(path("top/z"), /* isDirectory= */ false)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"file", "missing"})
  void otherPathsAreNeitherDirectoriesNorDevices(String name) throws IOException {
    create(path("file"));

    assertThat(volumes().isDirectory(path(name))).isFalse();
    assertThat(volumes().list(path(name))).isEmpty();
    assertThat(volumes().discard(path(name))).isFalse();
  }

  @Test
  void removesADirectoryOnlyAfterItsFiles() throws IOException {
    create(path("top/inner/file"));
    create(path("top/other"));

    assertThat(volumes().remove(path("top/inner"))).isFalse();
    assertThat(volumes().remove(path("top/inner/file"))).isTrue();
    assertThat(volumes().remove(path("top/inner"))).isTrue();

    assertThat(volumes().list(path("top")))
        .contains(List.of(new VolumeEntry(path("top/other"), /* isDirectory= */ false)));
  }

  @Test
  void removalOfAMissingPathSucceeds() {
    assertThat(volumes().remove(path("missing"))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5})
  void failedJobDoesNotStopTheOthers(int threads) {
    AtomicInteger runs = new AtomicInteger();
    BooleanSupplier job = () -> runs.incrementAndGet() > 1;

    assertThat(volumes().runAll(List.of(job, job, job), threads)).isFalse();
    assertThat(runs).hasValue(3);
    assertThat(volumes().runAll(List.of(job, job, job), threads)).isTrue();
    assertThat(volumes().runAll(List.of(), threads)).isTrue();
  }
}
