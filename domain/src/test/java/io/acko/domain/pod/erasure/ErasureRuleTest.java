package io.acko.domain.pod.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.pod.LockResult;
import io.acko.domain.pod.StorageKind;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErasureRuleTest {
  private static final ErasureRule.Origin LEFT = new ErasureRule.Origin.Cluster("5E1D0C7A93B4");
  private static final ErasureRule.Origin REPAIR = new ErasureRule.Origin.Repair();
  private static final Optional<LockResult> HELD = Optional.of(new LockResult.Held());
  private static final StorageHeader OWN = header("test", 0x5E1D0C7A93B4L);
  private static final StorageHeader GARBAGE = text("garbage");
  private static final long BLOCK = DeviceErasure.BLOCK;

  /** Puts the key into the last partition version, below flags in the upper bits. */
  private static StorageHeader header(String namespace, long key) {
    ByteBuffer bytes = ByteBuffer.allocate(StorageHeader.LENGTH).order(ByteOrder.LITTLE_ENDIAN);
    bytes.putLong(0, 0x4349747275730322L).put(12, namespace.getBytes(StandardCharsets.UTF_8));
    return new StorageHeader(bytes.putLong(StorageHeader.LENGTH - 16, key | 1L << 61).array());
  }

  private static StorageHeader text(String text) {
    return new StorageHeader(text.getBytes(StandardCharsets.UTF_8));
  }

  private static StoredFile stored(StorageKind kind, StorageHeader header) {
    return new StoredFile("/a", kind, Optional.of(1L), Optional.of(header));
  }

  private static StoredFile file(StorageHeader header) {
    return stored(StorageKind.FILE, header);
  }

  private static String decide(ErasureRule.Origin origin, StoredFile file) {
    return decide(
        origin, new ErasureRule.Candidate("test", file, true, HELD, ErasureRule.Doubt.NONE));
  }

  /** Puts a flawless file before the candidate. */
  private static String decide(ErasureRule.Origin origin, ErasureRule.Candidate candidate) {
    StoredFile flawless =
        new StoredFile("/first", StorageKind.FILE, Optional.of(1L), Optional.of(OWN));
    var first = new ErasureRule.Candidate("test", flawless, true, HELD, ErasureRule.Doubt.NONE);
    return switch (ErasureRule.decide(List.of(first, candidate), origin)) {
      case ErasureRule.Refused(String reason) -> reason;
      case ErasureRule.Permitted(List<StoredFile> files) -> "erases " + files.size();
    };
  }

  private static String withLock(StorageKind kind, Optional<LockResult> lock) {
    return decide(
        REPAIR,
        new ErasureRule.Candidate("test", stored(kind, OWN), true, lock, ErasureRule.Doubt.NONE));
  }

  @Test
  void erasesOnlyTheRecordsOfTheClusterThatThePodHasLeft() {
    assertThat(decide(LEFT, file(OWN))).isEqualTo("erases 2");
    assertThat(decide(LEFT, file(header("test", 0x5E1D0C7A93B5L))))
        .isEqualTo("the last server did not use /a");
    assertThat(decide(LEFT, file(header("tests", 0x5E1D0C7A93B4L))))
        .isEqualTo("/a belongs to another namespace");
    assertThat(decide(LEFT, file(GARBAGE))).isEqualTo("the last server did not use /a");
    assertThat(OWN.wasUsedIn("0")).isFalse();
  }

  @Test
  void repairErasesADamagedHeaderButNotThatOfAnotherNamespace() {
    assertThat(decide(REPAIR, file(GARBAGE))).isEqualTo("erases 2");
    assertThat(decide(REPAIR, file(header("test", 1)))).isEqualTo("erases 2");
    assertThat(decide(REPAIR, file(header("other", 1))))
        .isEqualTo("/a belongs to another namespace");
  }

  @Test
  void keepsAFileThatIsNamedTwice() {
    var twice = new ErasureRule.Candidate("test", file(OWN), true, HELD, ErasureRule.Doubt.NONE);
    assertThat(ErasureRule.decide(List.of(twice, twice), LEFT))
        .isEqualTo(new ErasureRule.Refused("the configuration names a file or device twice"));
  }

  @Test
  void fileNeedsAWorkingLock() {
    assertThat(withLock(StorageKind.FILE, Optional.of(new LockResult.InUse())))
        .isEqualTo("another server uses the data file /a");
    assertThat(withLock(StorageKind.FILE, Optional.of(new LockResult.Unavailable("no service"))))
        .isEqualTo("cannot lock /a: no service");
    assertThat(withLock(StorageKind.OTHER, Optional.empty())).startsWith("cannot lock /a");
    assertThat(withLock(StorageKind.DEVICE, Optional.empty())).isEqualTo("erases 2");
  }

  @Test
  void keepsWhatItCannotWriteOrRead() {
    assertThat(
            decide(
                LEFT,
                new ErasureRule.Candidate("test", file(OWN), false, HELD, ErasureRule.Doubt.NONE)))
        .isEqualTo("/a is not writable");
    for (StorageKind kind : List.of(StorageKind.FILE, StorageKind.DEVICE, StorageKind.UNKNOWN)) {
      assertThat(decide(REPAIR, new StoredFile("/a", kind, Optional.empty(), Optional.empty())))
          .isEqualTo("cannot read /a");
    }
  }

  @Test
  void lateDeleteKeepsRecordsThatAServerCanLoad() {
    var noted =
        new ErasureRule.Candidate("test", file(OWN), true, HELD, ErasureRule.Doubt.LATE_DELETE);
    assertThat(decide(LEFT, noted)).isEqualTo(ErasureRule.LATE_DELETE);
    assertThat(decide(REPAIR, noted)).isEqualTo("erases 2");
  }

  @Test
  void unwatchedServerKeepsRecordsThatAServerCanLoad() {
    var marked =
        new ErasureRule.Candidate("test", file(OWN), true, HELD, ErasureRule.Doubt.UNWATCHED);
    assertThat(decide(LEFT, marked)).contains("did not watch");
    assertThat(decide(REPAIR, marked)).isEqualTo("erases 2");
  }

  @Test
  void storageWithoutRecordsNeedsNoOrigin() {
    StorageHeader note = new StorageHeader(new DeviceErasure(BLOCK).note());
    assertThat(
            decide(LEFT, new StoredFile("/a", StorageKind.FILE, Optional.of(0L), Optional.empty())))
        .isEqualTo("erases 2");
    assertThat(decide(LEFT, stored(StorageKind.DEVICE, text("")))).isEqualTo("erases 2");
    assertThat(decide(LEFT, stored(StorageKind.DEVICE, note))).isEqualTo("erases 2");
    assertThat(decide(LEFT, file(note))).isEqualTo("the last server did not use /a");
    assertThat(decide(LEFT, stored(StorageKind.DEVICE, GARBAGE))).startsWith("the last server");
    assertThat(stored(StorageKind.ABSENT, OWN).mayHaveData()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"100, 0, 1", "100, 10, 11", "100, 11, 1", "5, 5, 1", "5, 4, 5"})
  void deviceIsZeroedAsFarAsAServerWouldRead(long blocks, long used, long zeroed) {
    assertThat(DeviceErasure.ofUsedBlocks(blocks * BLOCK, at -> at == used * BLOCK).end())
        .isEqualTo(zeroed * BLOCK);
  }

  @Test
  void noteIsZeroedLastAndNothingBeyondTheDevice() {
    DeviceErasure erasure = DeviceErasure.ofUsedBlocks(BLOCK + 8192, _ -> true);
    assertThat(erasure.ranges())
        .containsExactly(
            new DeviceErasure.Range(4096, BLOCK + 4096), new DeviceErasure.Range(0, 4096));
    assertThat(new StorageHeader(erasure.note()).unfinishedErasure()).contains(erasure);
    assertThat(erasure.note()).asString().isEqualTo("acko-erasing 8396800\0");
  }
}
