package io.acko.adapters.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.contracts.TextFilesContract;
import io.acko.application.port.pod.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class LinuxTextFilesTest extends TextFilesContract {
  @TempDir Path directory;

  @Override
  protected TextFiles files() {
    return new LinuxTextFiles();
  }

  @Override
  protected String path(String name) {
    return directory + "/" + name;
  }

  /** Permissions would not stop a test that runs as root. */
  @Override
  protected String unwritablePath() {
    return path("missing/note");
  }

  @Test
  void readerOfAReplacedFileKeepsTheOldText() throws IOException {
    files().write(path("note"), "old");

    try (InputStream reader = Files.newInputStream(directory.resolve("note"))) {
      files().replace(path("note"), "new");

      assertThat(reader).hasContent("old");
    }
    assertThat(directory.toFile().list()).containsExactly("note");
  }

  @Test
  void failedReplacementKeepsTheFile() throws IOException {
    files().write(path("note"), "old");
    Files.createDirectory(directory.resolve("note.new"));

    assertThat(files().replace(path("note"), "new")).isFalse();

    assertThat(files().read(path("note"))).contains("old");
  }

  @Test
  void directoryExistsButIsNoTextFile() throws IOException {
    Files.createDirectory(directory.resolve("note"));

    assertThat(files().read(path("note"))).isEmpty();
    assertThat(files().replace(path("note"), "text")).isFalse();
    assertThat(files().delete(path("note"))).isFalse();
    assertThat(files().exists(path("note"))).isTrue();
    assertThat(directory.toFile().list()).containsExactly("note");
  }

  @Test
  void readsDamagedTextButNoHugeFile() throws IOException {
    Files.write(directory.resolve("damaged"), new byte[] {'a', (byte) 0xFF, 'b'});
    Files.write(directory.resolve("huge"), new byte[LinuxTextFiles.MAX_BYTES + 1]);

    assertThat(files().read(path("damaged")).orElseThrow()).matches("a.b");
    assertThat(files().read(path("huge"))).isEmpty();
  }

  @Test
  void invalidPathIsAFailure() {
    assertThat(files().read(path("a\0"))).isEmpty();
    assertThat(files().exists(path("a\0"))).isFalse();
    assertThat(files().replace(path("a\0"), "")).isFalse();
    assertThat(files().sync(path("a\0"))).isFalse();
  }
}
