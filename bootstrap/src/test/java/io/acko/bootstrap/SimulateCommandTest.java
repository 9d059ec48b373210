package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class SimulateCommandTest {
  @TempDir Path folder = Path.of("");

  @Test
  @Tag("full")
  void demoFitsOneScreenAndIsQuotedInTheReadme() throws IOException {
    Path report = folder.resolve("report.html");

    String text = run(0, "--html", report.toString());

    List<String> story = text.lines().filter(line -> !line.startsWith("HTML report")).toList();
    assertThat(text.lines()).hasSizeLessThanOrEqualTo(50);
    assertThat(story).allMatch(line -> line.length() <= 100 && !line.contains("…"));
    assertThat(Files.readString(Path.of("../README.md"))).contains(String.join("\n", story));
    assertThat(Files.readString(report))
        .contains("<svg", "forced retry failed at", "trial")
        .contains("1 attempt for the permanent failure", "10 attempts for the transient failure")
        .contains("etcdserver: request timed out");
  }

  @Test
  void rejectsAFileThatIsNoManifest() {
    CliRunner.Result result = new CliRunner().withStdin("events: []").run("simulate", "-");

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err()).contains("apiVersion is missing");
  }

  @Test
  void invalidManifestGetsItsValidationErrors() throws IOException {
    String nine = Files.readString(Path.of("samples/memory-3.yaml")).replace("size: 3", "size: 9");

    CliRunner.Result result = new CliRunner().withStdin(nine).run("simulate", "-");

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err()).contains("<stdin>:7", "spec.size").doesNotContain("webhook: false");
    assertThat(result.out()).isEmpty();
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
    "--fill 20, --fill requires a manifest",
    "samples/memory-3.yaml --fill 101, --fill is 101",
    "samples/memory-3.yaml --seeds 2, --seeds cannot be used with a manifest",
    "samples/restore.yaml, no AerospikeCluster",
    "--seeds 0, --seeds is 0",
    "--seeds 2 --html r.html, show a single run",
    "--seeds 2 --verbose, show a single run",
    "--seeds 2 --from 3 --seed 4, both name the first seed",
    "--from 7, --from requires --seeds",
    "--seeds 5 --from 9223372036854775806, exceed the largest possible seed"
  })
  void rejectsInvalidOptions(String options, String reported) {
    CliRunner.Result result = new CliRunner().run(("simulate " + options).split(" ", -1));
    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err()).hasLineCount(1).contains(reported);
  }

  @Test
  void rejectsManifestCombinedWithProfile() {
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
