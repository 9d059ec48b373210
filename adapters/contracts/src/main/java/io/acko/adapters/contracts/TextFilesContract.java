package io.acko.adapters.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.pod.TextFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract of every {@link TextFiles} implementation. */
public abstract class TextFilesContract {
  /** Returns the adapter under test. */
  protected abstract TextFiles files();

  /** Returns the path of a missing file in a directory that the pod can write. */
  protected abstract String path(String name);

  /** Returns the path of a missing file that the pod cannot create. */
  protected abstract String unwritablePath();

  @Test
  void missingFileHasNoText() {
    assertThat(files().read(path("note"))).isEmpty();
    assertThat(files().exists(path("note"))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "no line ending", "one\r\n\ntwo \n", "ä€\0"})
  void keepsTheTextExactly(String text) {
    assertThat(files().write(path("written"), text)).isTrue();
    assertThat(files().replace(path("replaced"), text)).isTrue();

    assertThat(files().read(path("written"))).contains(text);
    assertThat(files().read(path("replaced"))).contains(text);
    assertThat(files().exists(path("written"))).isTrue();
  }

  @Test
  void shorterTextLeavesNothingOfTheOldOne() {
    files().write(path("note"), "a long text");

    assertThat(files().write(path("note"), "short")).isTrue();
    assertThat(files().read(path("note"))).contains("short");

    assertThat(files().replace(path("note"), "x")).isTrue();
    assertThat(files().read(path("note"))).contains("x");
  }

  @Test
  void deletesOnlyTheNamedFileAndAcceptsAMissingOne() {
    files().write(path("note"), "");
    files().write(path("note.used"), "other");

    assertThat(files().delete(path("note"))).isTrue();
    assertThat(files().delete(path("note"))).isTrue();

    assertThat(files().exists(path("note"))).isFalse();
    assertThat(files().read(path("note.used"))).contains("other");
  }

  @Test
  void syncsACreationAndARemoval() {
    files().write(path("note"), "text");
    assertThat(files().sync(path("note"))).isTrue();
    assertThat(files().read(path("note"))).contains("text");

    files().delete(path("note"));
    assertThat(files().sync(path("note"))).isTrue();
    assertThat(files().exists(path("note"))).isFalse();
  }

  @Test
  void reportsAChangeThatHasFailed() {
    assertThat(files().write(unwritablePath(), "text")).isFalse();
    assertThat(files().replace(unwritablePath(), "text")).isFalse();

    assertThat(files().exists(unwritablePath())).isFalse();
  }
}
