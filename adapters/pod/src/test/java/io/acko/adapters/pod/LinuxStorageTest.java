package io.acko.adapters.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.contracts.DataStorageContract;
import io.acko.application.port.pod.DataStorage;
import io.acko.domain.manifest.LockHolder;
import io.acko.domain.pod.LockResult;
import io.acko.domain.pod.StorageKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A file stands in for the device, because only root can create one. The servers run lock.sh. */
@EnabledOnOs(OS.LINUX)
class LinuxStorageTest extends DataStorageContract {
  @TempDir Path directory;
  private final DataStorage storage = new MovedStorage(Path::of, _ -> {});
  private final List<LockHolder> servers = new ArrayList<>();

  @Override
  protected DataStorage storage() {
    return storage;
  }

  @Override
  protected String path(String name) {
    return directory + "/" + name;
  }

  @Override
  protected String createFile(String name, byte[] bytes) throws IOException {
    return Files.write(directory.resolve(name), bytes).toString();
  }

  @Override
  protected String device() throws IOException {
    return createFile("test.raw", new byte[4 << 20]);
  }

  @Override
  protected boolean startServerOn(String path) throws IOException {
    Optional<LockHolder> server = LockHolder.unlessInUse(Path.of(path));
    server.ifPresent(servers::add);
    return server.isPresent();
  }

  @Override
  protected void killServers() {
    servers.forEach(LockHolder::close);
  }

  @Test
  void everyUserCanWriteTheLockFile() throws IOException {
    storage.lock(path("test.dat"));

    Path lock = directory.resolve("test.dat.acko-lock");
    assertThat(lock).isEmptyFile();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(lock)))
        .isEqualTo("rw-rw-rw-");
  }

  @Test
  void lockIsUnavailableIfItsFileCannotBeOpened() throws IOException {
    Files.createDirectory(directory.resolve("test.dat.acko-lock"));

    for (String path : List.of(path("test.dat"), path("missing/test.dat"))) {
      assertThat(storage.lock(path))
          .isEqualTo(new LockResult.Unavailable("cannot open " + path + ".acko-lock"));
    }
  }

  @Test
  void lockOfADeletedLockFileCountsForNothing() throws IOException {
    DataStorage other = new LinuxStorage();
    storage.lock(path("test.dat"));
    assertThat(other.lock(path("test.dat"))).isEqualTo(new LockResult.InUse());

    Files.delete(directory.resolve("test.dat.acko-lock"));

    assertThat(other.lock(path("test.dat"))).isEqualTo(new LockResult.Held());
    assertThat(storage.lock(path("test.dat"))).isEqualTo(new LockResult.InUse());
    other.releaseLocks();
  }

  @Test
  void followsLinksAndTellsOtherFilesFromStorage() throws IOException {
    Files.createSymbolicLink(
        directory.resolve("link"), Path.of(createFile("test.dat", new byte[3])));
    Files.createSymbolicLink(directory.resolve("loop"), directory.resolve("loop"));

    assertThat(storage.kind(path("link"))).isEqualTo(StorageKind.FILE);
    assertThat(storage.size(path("link"))).contains(3L);
    assertThat(storage.kind(path("loop"))).isEqualTo(StorageKind.UNKNOWN);
    assertThat(storage.kind(directory.toString())).isEqualTo(StorageKind.OTHER);
    assertThat(storage.size(directory.toString())).isEmpty();
  }

  @Test
  @Tag("full")
  void namedPipeBlocksNoCall() throws Exception {
    assertThat(new ProcessBuilder("mkfifo", path("pipe")).start().waitFor()).isZero();

    assertThat(storage.kind(path("pipe"))).isEqualTo(StorageKind.OTHER);
    assertThat(storage.read(path("pipe"), 0, 1)).isEmpty();
    assertThat(storage.zero(path("pipe"), 0, 1)).isFalse();
  }
}
