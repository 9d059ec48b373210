package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class SimulateCommandTest {
  @TempDir Path folder = Path.of("");

  @Test
  void runsCircuitBreakerDemoAndWritesReport() throws IOException {
    Path report = folder.resolve("report.html");
    String text = run(0, "--html", report.toString());
    assertThat(text)
        .containsSubsequence(
            "phase Completed",
            "adds xdr",
            "event PermanentError",
            "event CircuitBreakerReset",
            "repairs the API server",
            "event CircuitBreakerHalfOpen",
            "phase Completed",
            "sets a service address",
            "event PermanentError",
            "phase Completed");
    String html = Files.readString(report);
    assertThat(html).contains("<svg").contains("PermanentError");
    assertThat(html.replaceAll("<!doctype html>", "")).doesNotContain("http");
  }

  @Test
  @Tag("full")
  void namesUnwritableFile() {
    run(1, "--html", folder.resolve("no/such/folder/report.html").toString());
  }

  @Test
  @Tag("full")
  void replaysSeedAsTimeline() throws IOException {
    Path report = folder.resolve("world.html");
    for (String world : new String[] {"durability", "SWARM"}) {
      String text = run(0, "--profile", world, "--seed", "2", "--html", report.toString());
      assertThat(text)
          .contains("nodes", "migr.", "is scheduled on host-a", "✓ ")
          .containsPattern("\\d+ random choices, in chronological order:\n  00:00:0");
      assertThat(Files.readString(report)).contains("profile " + world.toLowerCase(Locale.ROOT));
    }
  }

  @Test
  @Tag("full")
  void reportsProgressForMultipleSeeds() {
    CliRunner.Result result =
        new CliRunner().run("simulate", "--profile", "swarm", "--seeds", "20");
    assertThat(result.out())
        .startsWith("20 seeds from 1: 0 failed\n")
        .contains(" seeds/s, virtual:real ", "  swarm ");
    // A slow run also reports its progress in between.
    assertThat(result.err().lines())
        .allMatch(line -> line.matches("1?\\d of 20 seeds, 0 failed"))
        .containsSubsequence(
            IntStream.range(1, 10)
                .mapToObj(tenth -> 2 * tenth + " of 20 seeds, 0 failed")
                .toList());
  }

  @Test
  @Tag("full")
  void runsMixedProfileFromGivenSeed() {
    CliRunner.Result result =
        new CliRunner().run("simulate", "--profile", "mixed", "--seeds", "3", "--from", "19");
    assertThat(result.code()).isZero();
    assertThat(result.out())
        .startsWith("3 seeds from 19: 0 failed")
        .contains(" short", " durability");
  }

  @Test
  @Tag("full")
  void doesNotShrinkPassingSeed() {
    CliRunner.Result result =
        new CliRunner().run("simulate", "--profile", "basic", "--seed", "2", "--shrink");
    assertThat(result.code()).isZero();
    assertThat(result.out()).contains("This seed passes");
  }

  @Test
  void shrinkRequiresSingleSeedAndProfile() {
    CliRunner.Result result = new CliRunner().run("simulate", "--shrink");
    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err()).contains("--shrink requires --profile");
  }

  @ParameterizedTest
  @CsvSource({
    "--seeds -5, --seeds is -5",
    "--seeds 0, --seeds is 0",
    "--from 7, --from requires --seeds",
    "--seeds 5 --from 9223372036854775806, exceed the largest possible seed"
  })
  void rejectsInvalidSeedRanges(String options, String reported) {
    CliRunner.Result result = new CliRunner().run(("simulate " + options).split(" ", -1));
    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err()).hasLineCount(1).contains(reported);
  }

  @Test
  void rejectsScenarioFileCombinedWithProfile() {
    CliRunner.Result result =
        new CliRunner().run("simulate", "file.yaml", "--profile", "durability");
    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err()).hasLineCount(1).contains("mutually exclusive");
  }

  private static String run(int expected, String... args) {
    StringWriter out = new StringWriter();
    CommandLine line = Main.commandLine();
    line.setOut(new PrintWriter(out, true));
    String[] all = new String[args.length + 1];
    all[0] = "simulate";
    System.arraycopy(args, 0, all, 1, args.length);
    assertThat(line.execute(all)).isEqualTo(expected);
    return out.toString();
  }
}
