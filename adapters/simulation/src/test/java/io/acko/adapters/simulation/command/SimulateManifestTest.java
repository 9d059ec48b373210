package io.acko.adapters.simulation.command;

import static io.acko.adapters.simulation.command.CommandRun.output;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code acko simulate} with a manifest. */
@Tag("full")
class SimulateManifestTest {
  private static final String SAMPLES = "../../bootstrap/samples/";

  @TempDir Path folder = Path.of("");

  @Test
  void simulatesATemplatedClusterAndShowsTheTimelines() {
    String report = folder.resolve("report.html").toString();

    String text =
        output(0, SAMPLES + "templated.yaml", "--fill", "10", "--verbose", "--html", report);

    assertThat(text)
        .containsPattern("upgrade +10% +OK +0 records lost")
        .containsPattern("drain +10% +OK +0 records lost")
        .containsPattern("lost machine +10% +OK +0 records lost")
        .contains("deleted Pod/templated-0-0", "drain evicts", "fails with all its pods")
        .doesNotContain("searched");
    assertThat(folder.resolve("report-lost-machine.html")).content().contains("<dd>2 of 3</dd>");
  }

  @Test
  void countsTheDeletedRecordsThatReturn() {
    String text = output(1, SAMPLES + "file-3.yaml", "--fill", "60", "--deletes", "50");

    assertThat(text.replaceAll("\\s+", " "))
        .contains("upgrade 60% WAITS 0 records lost, 0 of 50 deleted records returned")
        .containsPattern("drain 60% LOSES DELETES 0 records lost, [1-9]\\d? of 50 deleted")
        .contains("DeletedRecordsMayHaveReturned: ", "add pods", "onPlannedRestart to Refill");
    assertThat(output(0, SAMPLES + "device-3.yaml", "--fill", "0", "--deletes", "50"))
        .doesNotContain("LOSES");
  }

  @Test
  void chosenFillFailsInTheTerminalTheExitCodeAndTheReport() {
    String advice = "Keep the storage at most 45% full";

    String text =
        output(
            1,
            SAMPLES + "memory-3.yaml",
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
  void manifestOfTheReadmePassesAndNamesWhatIsNotSimulated() throws IOException {
    String manifest =
        Files.readString(Path.of("../../README.md"))
            .replaceFirst("(?s).*?```yaml\n(.*?)```.*", "$1");

    CommandRun result = CommandRun.ofManifest(manifest);

    assertThat(result.code()).isZero();
    assertThat(result.out())
        .containsPattern("lost machine +45% +OK")
        .contains("At 50%: STOPS WRITES", "every image and address exists");
    assertThat(Path.of("../../bootstrap/docs/guide/cli.md"))
        .content()
        .contains("## What is not simulated", "192.0.2.1", "ce-8.1.99.99");
  }

  @Test
  void advisesAFillThatKeepsTheDeletes() {
    assertThat(output(0, SAMPLES + "production.yaml").replaceAll("\\s+", " "))
        .contains("upgrade 40% OK 0 records lost, 0 of 100 deleted records returned")
        .contains("drain 40% OK", "lost machine 40% OK", "At 45%: LOSES DELETES");
  }

  @Test
  void cacheDoesNotHideTheLimitOfAnotherNamespace() throws IOException {
    String mixed =
        Files.readString(Path.of(SAMPLES + "file-3.yaml"))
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

    assertThat(output(1, file, "--fill", "45").replaceAll("\\s+", " "))
        .contains("drain 45% LOSES DELETES", "Keep the storage at most 40% full")
        .contains("Deleted records of namespace sessions return even");
  }

  @Test
  void deletesThatAlwaysReturnFailOnlyIfTheUserAsksForThem() throws IOException {
    String twoPods =
        Files.readString(Path.of(SAMPLES + "file-3.yaml")).replace("size: 3", "size: 2");
    String file = Files.writeString(folder.resolve("two.yaml"), twoPods).toString();

    assertThat(output(0, file, "--fill", "0"))
        .containsPattern("drain +0% +OK")
        .contains("Deleted records of namespace test return even with almost empty storage");
    assertThat(output(1, file, "--fill", "0", "--deletes", "100"))
        .containsPattern("drain +0% +LOSES DELETES");
  }

  @Test
  void singleReplicaGetsTheCauseButNoUntriedAdvice() throws IOException {
    String manifest =
        Files.readString(Path.of(SAMPLES + "memory-3.yaml")).replace("factor: 2", "factor: 1");

    CommandRun result = CommandRun.ofManifest(manifest, "--fill", "0");

    assertThat(result.code()).isEqualTo(6);
    // The footer cites a guide whose title has one of these words.
    assertThat(result.out().replaceAll("\\s+", " ").replace("Use the command line", ""))
        .contains("drain 0% WAITS", "has replication factor 1")
        .doesNotContain("command", "to accept", "accept the", "→");
  }

  @Test
  void clustersWithTheSameNameKeepTheirOwnReports() throws IOException {
    String first =
        Files.readString(Path.of(SAMPLES + "memory-3.yaml"))
            .replace("size: 3", "size: 1")
            .replace("factor: 2", "factor: 1");
    String second = first.replace("metadata:", "metadata:\n  namespace: other");

    CommandRun result =
        CommandRun.ofManifest(
            first + "---\n" + second, "--fill", "0", "--html", folder.resolve("r.html").toString());

    assertThat(result.err()).isEmpty();
    assertThat(folder.resolve("r-memory-3.1-drain.html")).content().contains("default/memory-3");
    assertThat(folder.resolve("r-memory-3.2-drain.html")).content().contains("other/memory-3");
  }

  @Test
  void singleNodeInMemoryWaitsForConsentAndLosesItsData() throws IOException {
    String single =
        Files.readString(Path.of(SAMPLES + "memory-3.yaml"))
            .replace("  size: 3", "  size: 1")
            .replace("factor: 2", "factor: 1");

    CommandRun result = CommandRun.ofManifest(single);

    assertThat(result.code()).isEqualTo(6);
    assertThat(result.out())
        .containsPattern("upgrade +none +WAITS")
        .containsIgnoringWhitespaces("even with almost empty storage")
        .doesNotContain("allow-data-loss=", "→")
        .containsPattern("drain +none +WAITS")
        .containsPattern("lost machine +none +LOSES DATA +[1-9]\\d* records lost");
  }
}
