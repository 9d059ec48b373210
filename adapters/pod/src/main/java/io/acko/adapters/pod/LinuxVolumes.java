package io.acko.adapters.pod;

import io.acko.application.port.pod.Volumes;
import io.acko.domain.pod.StorageKind;
import io.acko.domain.pod.volumes.VolumeEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The directories and block devices that the container mounts. */
public final class LinuxVolumes implements Volumes {
  @Override
  public boolean isDirectory(String path) {
    try {
      return Files.isDirectory(Path.of(path));
    } catch (InvalidPathException _) {
      return false;
    }
  }

  @Override
  public Optional<List<VolumeEntry>> list(String directory) {
    try (Stream<Path> paths = Files.list(Path.of(directory))) {
      return Optional.of(
          paths.map(LinuxVolumes::entry).sorted(Comparator.comparing(VolumeEntry::path)).toList());
    } catch (IOException | UncheckedIOException | InvalidPathException _) {
      return Optional.empty();
    }
  }

  private static VolumeEntry entry(Path path) {
    return new VolumeEntry(path.toString(), Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS));
  }

  @Override
  public boolean remove(String path) {
    return FileChange.succeeds(path, Files::deleteIfExists);
  }

  @Override
  public boolean discard(String device) {
    LinuxStorage storage = new LinuxStorage();
    Optional<Long> size = storage.size(device);
    if (storage.kind(device) != StorageKind.DEVICE || size.isEmpty()) {
      return false;
    }
    try (NativeFile file = NativeFile.open(Path.of(device))) {
      return file.discard(0, size.get()) && FileChange.succeeds(device, FileChange::sync);
    } catch (IOException _) {
      return false;
    }
  }

  @Override
  public boolean runAll(List<BooleanSupplier> jobs, int threads) {
    try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
      List<CompletableFuture<Boolean>> results =
          jobs.stream().map(job -> CompletableFuture.supplyAsync(job::getAsBoolean, pool)).toList();
      return !results.stream().map(CompletableFuture::join).toList().contains(false);
    }
  }
}
