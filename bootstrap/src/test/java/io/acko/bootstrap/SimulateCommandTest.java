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
  @Tag("full")
  void simulatesATemplatedClusterAndShowsTheTimelines() {
    String report = folder.resolve("report.html").toString();

    String text = run(0, "samples/templated.yaml", "--fill", "10", "--verbose", "--html", report);

    assertThat(text)
        .containsPattern("upgrade +10% +OK +0 records lost")
        .containsPattern("drain +10% +OK +0 records lost")
        .containsPattern("lost machine +10% +OK +0 records lost")
        .contains("deleted Pod/templated-0-0", "drain evicts", "fails with all its pods")
        .doesNotContain("searched");
    assertThat(folder.resolve("report-lost-machine.html")).content().contains("<dd>2 of 3</dd>");
  }

  @Test
  @Tag("full")
  void countsTheDeletedRecordsThatReturn() {
    String text = run(1, "samples/file-3.yaml", "--fill", "60", "--deletes", "50");

    assertThat(text.replaceAll("\\s+", " "))
        .contains("upgrade 60% WAITS 0 records lost, 0 of 50 deleted records returned")
        .containsPattern("drain 60% LOSES DELETES 0 records lost, [1-9]\\d? of 50 deleted")
        .contains("DeletedRecordsMayHaveReturned: ", "add pods", "onPlannedRestart to Refill");
    assertThat(run(0, "samples/device-3.yaml", "--fill", "0", "--deletes", "50"))
        .doesNotContain("LOSES");
  }

  @Test
  @Tag("full")
  void chosenFillFailsInTheTerminalTheExitCodeAndTheReport() {
    String advice = "Keep the storage at most 45% full";

    String text =
        run(
            1,
            "samples/memory-3.yaml",
            "--fill",
            "50",
            "--html",
            folder.resolve("r.html").toString());

    assertThat(text)
        .containsPattern("upgrade +50% +OK")
        .containsPattern("lost machine +50% +STOPS WRITES")
        .contains(advice)
        .doesNotContain("raise data-size");
    assertThat(folder.resolve("r-lost-machine.html"))
        .content()
        .contains("conclusion bad", "STOPS WRITES: ", advice, "<dd>2 of 3</dd>")
        .doesNotContain("Passed");
    assertThat(folder.resolve("r-upgrade.html")).content().contains("conclusion good");
  }

  @Test
  @Tag("full")
  void manifestOfTheReadmePassesAndNamesWhatIsNotSimulated() throws IOException {
    String manifest =
        Files.readString(Path.of("../README.md")).replaceFirst("(?s).*?```yaml\n(.*?)```.*", "$1");

    CliRunner.Result result = new CliRunner().withStdin(manifest).run("simulate", "-");

    assertThat(result.code()).isZero();
    assertThat(result.out())
        .containsPattern("lost machine +45% +OK")
        .contains("At 50%: STOPS WRITES", "every image and address exists");
    assertThat(Path.of("docs/guide/cli.md"))
        .content()
        .contains("## What is not simulated", "192.0.2.1", "ce-8.1.99.99");
  }

  @Test
  @Tag("full")
  void advisesAFillThatKeepsTheDeletes() {
    assertThat(run(0, "samples/production.yaml").replaceAll("\\s+", " "))
        .contains("upgrade 40% OK 0 records lost, 0 of 100 deleted records returned")
        .contains("drain 40% OK", "lost machine 40% OK", "At 45%: LOSES DELETES");
  }

  @Test
  @Tag("full")
  void cacheDoesNotHideTheLimitOfAnotherNamespace() throws IOException {
    String mixed =
        Files.readString(Path.of("samples/file-3.yaml"))
            .replace("filesize: 4G", "filesize: 2G")
            .replace("  size: 3\n", "  size: 3\n  lifecycle: {cacheNamespaces: [sessions]}\n")
            .replace(
                "    logging:",
                """
                      - name: sessions
                        storage-engine: {type: device, file: /opt/aerospike/data/s.dat, filesize: 2G}
                    logging:\
                """);
    String file = Files.writeString(folder.resolve("mixed.yaml"), mixed).toString();

    assertThat(run(1, file, "--fill", "45").replaceAll("\\s+", " "))
        .contains("drain 45% LOSES DELETES", "Keep the storage at most 40% full")
        .contains("Deleted records of namespace sessions return even");
  }

  @Test
  @Tag("full")
  void deletesThatAlwaysReturnFailOnlyIfTheUserAsksForThem() throws IOException {
    String twoPods = Files.readString(Path.of("samples/file-3.yaml")).replace("size: 3", "size: 2");
    String file = Files.writeString(folder.resolve("two.yaml"), twoPods).toString();

    assertThat(run(0, file, "--fill", "0"))
        .containsPattern("drain +0% +OK")
        .contains("Deleted records of namespace test return even with almost empty storage");
    assertThat(run(1, file, "--fill", "0", "--deletes", "100"))
        .containsPattern("drain +0% +LOSES DELETES");
  }

  @Test
  @Tag("full")
  void singleReplicaGetsTheCauseButNoUntriedAdvice() throws IOException {
    String manifest =
        Files.readString(Path.of("samples/memory-3.yaml")).replace("factor: 2", "factor: 1");

    CliRunner.Result result =
        new CliRunner().withStdin(manifest).run("simulate", "-", "--fill", "0");

    assertThat(result.code()).isEqualTo(6);
    // The footer cites a guide whose title has one of these words.
    assertThat(result.out().replaceAll("\\s+", " ").replace("Use the command line", ""))
        .contains("drain 0% WAITS", "has replication factor 1")
        .doesNotContain("command", "to accept", "accept the", "→");
  }

  @Test
  @Tag("full")
  void clustersWithTheSameNameKeepTheirOwnReports() throws IOException {
    String first =
        Files.readString(Path.of("samples/memory-3.yaml"))
            .replace("size: 3", "size: 1")
            .replace("factor: 2", "factor: 1");
    String second = first.replace("metadata:", "metadata:\n  namespace: other");

    CliRunner.Result result =
        new CliRunner()
            .withStdin(first + "---\n" + second)
            .run("simulate", "-", "--fill", "0", "--html", folder.resolve("r.html").toString());

    assertThat(result.err()).isEmpty();
    assertThat(folder.resolve("r-memory-3.1-drain.html")).content().contains("default/memory-3");
    assertThat(folder.resolve("r-memory-3.2-drain.html")).content().contains("other/memory-3");
  }

  @Test
  void rejectsAFileThatIsNoManifest() {
    CliRunner.Result result = new CliRunner().withStdin("events: []").run("simulate", "-");

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err()).contains("apiVersion is missing");
  }

  @Test
  @Tag("full")
  void singleNodeInMemoryWaitsForConsentAndLosesItsData() throws IOException {
    String single =
        Files.readString(Path.of("samples/memory-3.yaml"))
            .replace("  size: 3", "  size: 1")
            .replace("factor: 2", "factor: 1");

    CliRunner.Result result = new CliRunner().withStdin(single).run("simulate", "-");

    assertThat(result.code()).isEqualTo(6);
    assertThat(result.out())
        .containsPattern("upgrade +none +WAITS")
        .containsIgnoringWhitespaces("even with almost empty storage")
        .doesNotContain("allow-data-loss=", "→")
        .containsPattern("drain +none +WAITS")
        .containsPattern("lost machine +none +LOSES DATA +[1-9]\\d* records lost");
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
  @Tag("full")
  void namesUnwritableFile() {
    String report = folder.resolve("no/such/folder/report.html").toString();

    CliRunner.Result result = new CliRunner().run("simulate", "--html", report);

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.err()).contains("Cannot write " + report);
  }

  @Test
  @Tag("full")
  void replaysSeedAsTimeline() throws IOException {
    Path report = folder.resolve("world.html");

    String text = run(0, "--profile", "SHORT", "--seed", "2", "--html", report.toString());

    assertThat(text)
        .contains("nodes", "migr.", "is scheduled on host-a", "✓ ")
        .containsPattern("\\d+ random choices, in chronological order:\n  00:00:0");
    assertThat(Files.readString(report)).contains("profile ");
  }

  @Test
  @Tag("full")
  void runsMixedProfileFromGivenSeedAndReportsProgress() {
    CliRunner.Result result =
        new CliRunner().run("simulate", "--profile", "mixed", "--seeds", "3", "--from", "19");

    assertThat(result.code()).isZero();
    assertThat(result.out())
        .startsWith("3 seeds from 19: 0 failed")
        .contains(" seeds/s, virtual:real ", " short", " durability");
    assertThat(result.err().lines())
        .containsExactly("1 of 3 seeds, 0 failed", "2 of 3 seeds, 0 failed");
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
