package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that commands do not overwrite the user's files. */
@Tag("full")
class OverwriteProtectionTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void reportOverwritesOnlyEarlierReport() throws IOException {
    Path report = folder.resolve("report.html");
    Path notes = Files.writeString(folder.resolve("notes.yaml"), "mine: true\n");
    assertThat(new CliRunner().run("simulate", "--html", report.toString()).code()).isZero();
    assertThat(new CliRunner().run("simulate", "--html", report.toString()).code()).isZero();

    CliRunner.Result rejected = new CliRunner().run("simulate", "--html", notes.toString());

    assertThat(rejected.code()).isEqualTo(2);
    assertThat(rejected.err()).hasLineCount(1).contains(notes.toString(), "choose another name");
    assertThat(notes).hasContent("mine: true\n");
  }
}
