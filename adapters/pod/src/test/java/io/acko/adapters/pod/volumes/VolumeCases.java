package io.acko.adapters.pod.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.manifest.LockHolder;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The init containers for volumes, with files in place of devices. */
@EnabledOnOs(OS.LINUX)
@Timeout(60)
abstract class VolumeCases {
  private static final int MEBIBYTE = 1024 * 1024;

  /** The code of a container that has begun a pause. */
  static final int WAITS = 75;

  @TempDir Path directory;
  Map<String, String> environment = Map.of();

  record Ended(int code, String output) {}

  /** Something that happens while a container runs. */
  interface Change {
    void apply() throws IOException;
  }

  /**
   * Runs the container for "prepare" or "wait" up to its first pause. The timeout for the operator
   * has passed.
   */
  abstract Ended run(String task) throws IOException, InterruptedException;

  /** Runs a container that must pause once, and applies the change in that pause. */
  abstract Ended run(String task, Change duringPause) throws IOException, InterruptedException;

  /** Runs "prepare", and applies the change when the container removes its only directory. */
  abstract Ended eraseWith(Change atDirectory) throws IOException, InterruptedException;

  /** Lets every read of a "marker" or of a "device" fail from now on. */
  abstract void breakReading(String what) throws IOException;

  @BeforeEach
  void createDirectories() throws IOException {
    for (String name : new String[] {"order", "etc", "volumes", "volumes/data"}) {
      Files.createDirectory(directory.resolve(name));
    }
    write("volumes/data/test.dat", "records");
    write("volumes/data/.hidden", "records");
    Files.createDirectories(directory.resolve("volumes/data/smd/inner"));
    Files.createDirectory(directory.resolve("volumes/data/lost+found"));
  }

  @Test
  @Tag("F064")
  void deletesHiddenFilesToo() throws IOException, InterruptedException {
    order("prepare 1 data=deleteFiles");

    assertThat(run("prepare").code()).isZero();

    assertThat(directory.resolve("volumes/data")).isDirectoryContaining("glob:**/lost+found");
    try (var files = Files.list(directory.resolve("volumes/data"))) {
      assertThat(files).hasSize(1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ".", "..", "data/.."})
  void refusesAPathAsTheNameOfAVolume(String name) throws IOException, InterruptedException {
    order("prepare 1 " + name + "=deleteFiles");

    assertThat(run("prepare").output()).contains("is not the name of a volume");

    assertThat(directory.resolve("volumes/data/test.dat")).hasContent("records");
  }

  @ParameterizedTest
  @ValueSource(strings = {"test.dat", "smd/inner/test.dat"})
  @Tag("full")
  void neverErasesAVolumeOnWhichItFoundARunningServer(String name) throws Exception {
    Path used = directory.resolve("volumes/data/" + name);
    Files.writeString(used, "records");
    order("prepare 1 data=deleteFiles");

    try (var _ = new LockHolder(used)) {
      Ended ended = run("prepare");
      PodProblem problem =
          PodProblem.terminated(
              ObjectNames.VOLUMES_CONTAINER, "Error", ended.code(), ended.output());
      assertThat(problem.cause()).isEqualTo(Reason.DATA_FILE_IN_USE);
      assertThat(problem.text()).contains("/volumes/data/" + name);
    }
    assertThat(run("prepare").code()).as("while that server restarts").isNotZero();
    assertThat(used).hasContent("records");
    assertThat(directory.resolve("volumes/data/.hidden")).exists();

    Files.delete(directory.resolve("etc/.volume-in-use"));
    assertThat(run("prepare").code()).as("a new pod").isZero();
    assertThat(directory.resolve("volumes/data").toFile().list()).containsExactly("lost+found");
  }

  @Test
  @Tag("full")
  void keepsTheFileOfAServerThatStartsDuringTheErasure() throws Exception {
    Path used = directory.resolve("volumes/data/test.dat");
    Files.delete(directory.resolve("volumes/data/smd/inner"));
    order("prepare 1 data=deleteFiles");
    List<LockHolder> servers = new ArrayList<>();

    Ended ended = eraseWith(() -> servers.add(new LockHolder(used)));

    servers.forEach(LockHolder::close);
    assertThat(ended.code()).isOne();
    assertThat(used).hasContent("records");
  }

  @Test
  void erasesWithoutAWorkingLock() throws Exception {
    // The lock file cannot be opened.
    Files.createSymbolicLink(
        directory.resolve("volumes/data/test.dat.acko-lock"), directory.resolve("missing/lock"));
    order("prepare 1 data=deleteFiles");

    Ended ended = run("prepare");

    assertThat(ended.code()).isZero();
    assertThat(ended.output()).contains("continuing without a lock on");
    assertThat(directory.resolve("volumes/data").toFile().list()).containsExactly("lost+found");
  }

  @Test
  void deletesALinkButNotItsTarget() throws Exception {
    write("etc/other", "records");
    Files.createSymbolicLink(directory.resolve("volumes/data/link"), directory.resolve("etc"));
    order("prepare 1 data=deleteFiles");

    assertThat(run("prepare").code()).isZero();

    assertThat(directory.resolve("volumes/data/link")).doesNotExist();
    assertThat(directory.resolve("etc/other")).hasContent("records");
  }

  @Test
  void erasesOncePerPod() throws IOException, InterruptedException {
    order("prepare 1 data=deleteFiles");
    run("prepare");
    write("volumes/data/test.dat", "new records");

    assertThat(run("prepare").code()).isZero();

    assertThat(directory.resolve("volumes/data/test.dat")).hasContent("new records");
  }

  @Test
  void startCommandErasesNothing() throws IOException, InterruptedException {
    order("start");

    assertThat(run("prepare").code()).isZero();
    assertThat(run("wait").code()).isZero();

    assertThat(directory.resolve("volumes/data/test.dat")).hasContent("records");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "garbage", "prepared 1 data=deleteFiles", "Start"})
  void waitsOnUnknownCommand(String text) throws IOException, InterruptedException {
    order(text);
    for (String task : new String[] {"prepare", "wait"}) {
      assertThat(run(task).code()).isEqualTo(WAITS);
    }
    assertThat(directory.resolve("volumes/data/test.dat")).hasContent("records");
  }

  @Test
  void waitTaskBlocksDuringPrepare() throws IOException, InterruptedException {
    order("prepare 1 data=deleteFiles");

    assertThat(run("wait", () -> order("start")).code()).isZero();

    assertThat(directory.resolve("volumes/data/test.dat")).hasContent("records");
  }

  @Test
  void readsLateCommand() throws IOException, InterruptedException {
    assertThat(run("prepare", () -> order("prepare 1 data=deleteFiles")).code()).isZero();

    assertThat(directory.resolve("volumes/data/test.dat")).doesNotExist();
  }

  @Test
  @Tag("F064")
  void zeroesWholeDevice() throws IOException, InterruptedException {
    device("raw", 9 * MEBIBYTE + 17);
    order("prepare 1 raw=dd");

    assertThat(run("prepare").code()).isZero();

    assertThat(firstOne("raw")).isEqualTo(9 * MEBIBYTE + 17);
  }

  @Test
  void zeroesOnlyHeader() throws IOException, InterruptedException {
    device("raw", 9 * MEBIBYTE);
    order("prepare 1 raw=headerCleanup");

    assertThat(run("prepare").code()).isZero();

    assertThat(firstOne("raw")).isEqualTo(8 * MEBIBYTE);
  }

  @Test
  void keepsSizeOfSmallDevice() throws IOException, InterruptedException {
    device("raw", 4096);
    order("prepare 1 raw=headerCleanup");

    assertThat(run("prepare").code()).isZero();

    assertThat(firstOne("raw")).isEqualTo(4096);
  }

  @Test
  void reportsFailedDiscard() throws IOException, InterruptedException {
    device("raw", 4096);
    order("prepare 1 raw=blkdiscard");

    Ended ended = run("prepare");

    assertThat(ended.code()).isNotZero();
    assertThat(ended.output())
        .contains("volume raw does not support discard; use dd or headerCleanup");
    assertThat(directory.resolve("etc/.volumes-prepared")).doesNotExist();
  }

  @Test
  @Tag("F064")
  void erasesVolumesInParallel() throws IOException, InterruptedException {
    StringBuilder order = new StringBuilder("prepare 2");
    for (int i = 0; i < 5; i++) {
      device("raw" + i, 3 * MEBIBYTE);
      order.append(" raw").append(i).append("=dd");
    }
    order(order.toString());

    assertThat(run("prepare").code()).isZero();

    for (int i = 0; i < 5; i++) {
      assertThat(firstOne("raw" + i)).isEqualTo(3 * MEBIBYTE);
    }
  }

  @Test
  void failsIfAnyVolumeFails() throws IOException, InterruptedException {
    device("raw", 4096);
    order("prepare 3 missing=dd raw=dd data=dd");

    Ended ended = run("prepare");

    assertThat(ended.code()).isNotZero();
    assertThat(ended.output())
        .contains("volume missing is not mounted", "volume data is a directory")
        .contains("failed to erase a volume");
    assertThat(directory.resolve("volumes/data/test.dat")).hasContent("records");
  }

  @Test
  void listedPodStartsOnUsedVolumesWithoutOperator() throws IOException, InterruptedException {
    usedByListedPod();

    assertThat(run("prepare").code()).isZero();
    assertThat(run("wait").code()).isZero();

    order("prepare 1 data=deleteFiles raw=dd");
    assertThat(run("prepare").code()).as("a rerun ignores a late command").isZero();
    assertThat(directory.resolve("volumes/data/test.dat")).hasContent("records");
    assertThat(firstOne("raw")).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "initialized-pods,demo-0-10",
    "volumes/data/.acko-initialized,other demo-0-1",
    "volumes/data/.acko-initialized,id demo-0-2",
    "volumes/raw,no header"
  })
  void waitsForOperatorUnlessListedAndAllVolumesAreUsed(String file, String text)
      throws IOException, InterruptedException {
    usedByListedPod();
    write(file, text);

    assertThat(run("prepare").code()).isEqualTo(WAITS);
    assertThat(run("wait").code()).isEqualTo(WAITS);
  }

  @Test
  void guardedCommandErasesOnlyUnusedVolumes() throws IOException, InterruptedException {
    usedByListedPod();
    device("blank", 4096);
    order("prepare 1 data=deleteFiles,unlessUsed raw=dd,unlessUsed blank=dd,unlessUsed");

    assertThat(run("prepare").code()).isZero();

    assertThat(directory.resolve("volumes/data/test.dat")).hasContent("records");
    assertThat(firstOne("raw")).isZero();
    assertThat(firstOne("blank")).isEqualTo(4096);
  }

  @Test
  void guardedCommandErasesDirectoryWithoutMarker() throws IOException, InterruptedException {
    order("prepare 1 data=deleteFiles,unlessUsed");

    assertThat(run("prepare").code()).isZero();
    assertThat(directory.resolve("volumes/data/test.dat")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"marker", "device"})
  void guardedCommandKeepsVolumeThatCannotBeRead(String what)
      throws IOException, InterruptedException {
    usedByListedPod();
    breakReading(what);
    order("prepare 1 data=deleteFiles,unlessUsed raw=dd,unlessUsed");

    Ended ended = run("prepare");

    assertThat(directory.resolve("volumes/data/test.dat")).hasContent("records");
    assertThat(firstOne("raw")).isZero();
    assertThat(ended.code()).isNotZero();
    assertThat(ended.output()).contains("cannot be read");
  }

  @Test
  void unguardedCommandErasesUsedVolumes() throws IOException, InterruptedException {
    usedByListedPod();
    order("prepare 1 data=deleteFiles raw=dd");

    assertThat(run("prepare").code()).isZero();

    assertThat(directory.resolve("volumes/data/test.dat")).doesNotExist();
    assertThat(firstOne("raw")).isEqualTo(Long.BYTES);
  }

  /** Leaves a directory and a device as an earlier pod does, and no command. */
  void usedByListedPod() throws IOException, InterruptedException {
    environment =
        Map.of("POD_NAME", "demo-0-1", "VOLUME_INIT_ID", "id", "VOLUME_NAMES", "data raw");
    write("initialized-pods", "demo-0-0\ndemo-0-1");
    Files.write(directory.resolve("volumes/raw"), HexFormat.of().parseHex("2203737572744943"));
    order("start");
    run("prepare");
    order("");
  }

  void order(String text) throws IOException {
    write("order/order", text);
  }

  void write(String name, String text) throws IOException {
    Files.writeString(directory.resolve(name), text);
  }

  private void device(String name, int size) throws IOException {
    byte[] full = new byte[size];
    Arrays.fill(full, (byte) 7);
    Files.write(directory.resolve("volumes").resolve(name), full);
  }

  /** Returns the offset of the first non-zero byte, or the device size. */
  private int firstOne(String name) throws IOException {
    byte[] bytes = Files.readAllBytes(directory.resolve("volumes").resolve(name));
    int i = 0;
    while (i < bytes.length && bytes[i] == 0) {
      i++;
    }
    return i;
  }
}
