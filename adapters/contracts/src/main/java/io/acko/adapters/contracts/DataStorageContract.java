package io.acko.adapters.contracts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.pod.DataStorage;
import io.acko.domain.pod.LockResult;
import io.acko.domain.pod.StorageKind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The contract of every {@link DataStorage} implementation. */
public abstract class DataStorageContract {
  private static final int PAGE = 4096;
  private static final int MEBIBYTE = 1 << 20;

  /** Returns the adapter under test. */
  protected abstract DataStorage storage();

  /** Returns the path of a missing file in a directory that the pod can write. */
  protected abstract String path(String name);

  /** Creates a data file, and returns its path. */
  protected abstract String createFile(String name, byte[] bytes) throws Exception;

  /** Returns the path of a device of at least 4 MiB that has only zeros. */
  protected abstract String device() throws Exception;

  /**
   * Lets the server of another pod take the lock of a data file, and returns whether it has got it.
   */
  protected abstract boolean startServerOn(String path) throws Exception;

  /** Ends the servers of {@link #startServerOn} without a chance to clean up. */
  protected abstract void killServers();

  @AfterEach
  void endProcesses() {
    storage().releaseLocks();
    killServers();
  }

  @Test
  void missingFileIsNeverCreated() {
    String path = path("missing.dat");

    assertThat(storage().write(path, 0, bytes("x"))).isFalse();
    assertThat(storage().zero(path, 0, 1)).isFalse();
    assertThat(storage().truncate(path)).isFalse();
    assertThat(storage().flush(path)).isFalse();

    assertThat(storage().kind(path)).isEqualTo(StorageKind.ABSENT);
    assertThat(storage().size(path)).isEmpty();
    assertThat(storage().read(path, 0, 1)).isEmpty();
    assertThat(storage().isWritable(path)).isFalse();
  }

  @Test
  void readsAFileUpToItsEnd() throws Exception {
    String path = createFile("test.dat", bytes("records"));

    assertThat(storage().kind(path)).isEqualTo(StorageKind.FILE);
    assertThat(storage().size(path)).contains(7L);
    assertThat(storage().isWritable(path)).isTrue();
    assertThat(text(path, 1, 3)).isEqualTo("eco");
    assertThat(text(path, 4, PAGE)).isEqualTo("rds");
    assertThat(text(path, 7, 1)).isEmpty();
    assertThat(text(path, 1L << 33, 1)).isEmpty();
  }

  @Test
  void overwritesOnlyTheGivenRange() throws Exception {
    String path = createFile("test.dat", bytes("records"));

    assertThat(storage().write(path, 1, bytes("EC"))).isTrue();
    assertThat(storage().zero(path, 4, 2)).isTrue();
    assertThat(storage().zero(path, 0, 0)).isTrue();
    assertThat(storage().flush(path)).isTrue();

    assertThat(text(path, 0, PAGE)).isEqualTo("rECo\0\0s");
  }

  @Test
  void fileGrowsWithAChangeBeyondItsEnd() throws Exception {
    String path = createFile("test.dat", bytes("a"));

    assertThat(storage().write(path, 2, bytes("b"))).isTrue();
    assertThat(storage().zero(path, 3, 2)).isTrue();

    assertThat(text(path, 0, PAGE)).isEqualTo("a\0b\0\0");
  }

  @Test
  void negativeRangeFailsAndChangesNothing() throws Exception {
    String path = createFile("test.dat", bytes("records"));

    assertThat(storage().read(path, -1, 2)).isEmpty();
    assertThat(storage().read(path, 0, -1)).isEmpty();
    assertThat(storage().write(path, -1, bytes("xx"))).isFalse();
    assertThat(storage().zero(path, -1, 2)).isFalse();
    assertThat(storage().zero(path, PAGE, -PAGE)).isFalse();

    assertThat(text(path, 0, PAGE)).isEqualTo("records");
  }

  @Test
  void truncatedFileExistsAndIsEmpty() throws Exception {
    String path = createFile("test.dat", bytes("records"));
    String other = createFile("other.dat", bytes("records"));

    assertThat(storage().truncate(path)).isTrue();

    assertThat(storage().kind(path)).isEqualTo(StorageKind.FILE);
    assertThat(storage().size(path)).contains(0L);
    assertThat(text(other, 0, PAGE)).isEqualTo("records");
  }

  @Test
  void deviceKeepsItsSizeAndCannotBeTruncated() throws Exception {
    String device = device();
    long size = storage().size(device).orElseThrow();
    assertThat(storage().write(device, 0, bytes("note"))).isTrue();

    assertThat(storage().truncate(device)).isFalse();

    assertThat(storage().kind(device)).isEqualTo(StorageKind.DEVICE);
    assertThat(storage().size(device)).contains(size);
    assertThat(text(device, 0, 5)).isEqualTo("note\0");
    assertThat(text(device, size - 1, PAGE)).isEqualTo("\0");
  }

  @Test
  void zeroesExactlyTheGivenPagesOfADevice() throws Exception {
    String device = device();
    long end = 3L * MEBIBYTE;
    for (long offset : new long[] {PAGE, MEBIBYTE + PAGE, end}) {
      storage().write(device, offset - 1, bytes("ab"));
    }

    assertThat(storage().zero(device, PAGE, end - PAGE)).isTrue();

    assertThat(text(device, PAGE - 1, 2)).isEqualTo("a\0");
    assertThat(text(device, MEBIBYTE + PAGE - 1, 2)).isEqualTo("\0\0");
    assertThat(text(device, end - 1, 2)).isEqualTo("\0b");
  }

  @Test
  void locksAMissingFileWithoutCreatingItAndAgainWhileItHasTheLock() {
    assertThat(storage().lock(path("test.dat"))).isEqualTo(new LockResult.Held());
    assertThat(storage().lock(path("test.dat"))).isEqualTo(new LockResult.Held());

    assertThat(storage().kind(path("test.dat"))).isEqualTo(StorageKind.ABSENT);
  }

  @Test
  @Tag("full")
  void fileIsInUseUntilItsServerHasEnded() throws Exception {
    String path = createFile("test.dat", bytes("records"));
    assertThat(startServerOn(path)).isTrue();

    assertThat(storage().lock(path)).isEqualTo(new LockResult.InUse());
    assertThat(storage().lock(path("other.dat"))).isEqualTo(new LockResult.Held());

    killServers();
    assertThat(storage().lock(path)).isEqualTo(new LockResult.Held());
  }

  @Test
  @Tag("full")
  void noServerStartsOnAFileUntilItsLockIsReleased() throws Exception {
    String path = createFile("test.dat", bytes("records"));
    assertThat(storage().lock(path)).isEqualTo(new LockResult.Held());
    assertThat(storage().truncate(path)).isTrue();

    assertThat(startServerOn(path)).isFalse();

    storage().releaseLocks();
    assertThat(startServerOn(path)).isTrue();
  }

  private String text(String path, long offset, int length) {
    return new String(storage().read(path, offset, length).orElseThrow(), UTF_8);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }
}
