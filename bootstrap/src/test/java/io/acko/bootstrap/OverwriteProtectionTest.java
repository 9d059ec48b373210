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
    assertThat(simulateInto(report).code()).isZero();
    assertThat(simulateInto(report).code()).isZero();

    CliRunner.Result rejected = simulateInto(notes);

    assertThat(rejected.code()).isEqualTo(2);
    assertThat(rejected.err()).hasLineCount(1).contains(notes.toString(), "choose another name");
    assertThat(notes).hasContent("mine: true\n");
  }

  private static CliRunner.Result simulateInto(Path report) {
    return new CliRunner().run("simulate", "--profile", "short", "--html", report.toString());
  }
}
