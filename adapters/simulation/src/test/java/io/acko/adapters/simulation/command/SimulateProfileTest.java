package io.acko.adapters.simulation.command;

import static io.acko.adapters.simulation.command.CommandRun.output;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code acko simulate} without a manifest. */
@Tag("full")
class SimulateProfileTest {
  @TempDir Path folder = Path.of("");

  @Test
  void namesUnwritableFile() {
    String report = folder.resolve("no/such/folder/report.html").toString();

    CommandRun result = CommandRun.of("--html", report);

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.err()).contains("Cannot write " + report);
  }

  @Test
  void replaysSeedAsTimeline() throws IOException {
    Path report = folder.resolve("world.html");

    String text = output(0, "--profile", "SHORT", "--seed", "2", "--html", report.toString());

    assertThat(text)
        .contains("nodes", "migr.", "is scheduled on host-a", "✓ ")
        .containsPattern("\\d+ random choices, in chronological order:\n  00:00:0");
    assertThat(Files.readString(report)).contains("profile ");
  }

  @Test
  void runsMixedProfileFromGivenSeedAndReportsProgress() {
    CommandRun result = CommandRun.of("--profile", "mixed", "--seeds", "3", "--from", "19");

    assertThat(result.code()).isZero();
    assertThat(result.out())
        .startsWith("3 seeds from 19: 0 failed")
        .contains(" seeds/s, virtual:real ", " short", " durability");
    assertThat(result.err().lines())
        .containsExactly("1 of 3 seeds, 0 failed", "2 of 3 seeds, 0 failed");
  }

  @Test
  void doesNotShrinkPassingSeed() {
    CommandRun result = CommandRun.of("--profile", "basic", "--seed", "2", "--shrink");
    assertThat(result.code()).isZero();
    assertThat(result.out()).contains("This seed passes");
  }
}
