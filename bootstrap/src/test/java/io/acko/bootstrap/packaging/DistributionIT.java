package io.acko.bootstrap.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the CLI archive, unpacked in an empty directory. */
class DistributionIT {
  /** The fixed timestamp of the reproducible build. */
  private static final Instant BUILT = Instant.parse("2026-01-01T00:00:00Z");

  private static final int EXECUTABLE = 0755;
  private static final int PLAIN = 0644;

  @TempDir static Path folder;

  private static Path home = Path.of("");
  private static Shell shell = new Shell(Path.of(""));

  @BeforeAll
  static void unpacks() throws IOException, InterruptedException {
    Path work = Files.createDirectory(folder.resolve("a folder of one's own"));
    shell = new Shell(work);
    assertThat(shell.run("tar", "-xzf", archive().toString()).code()).isZero();
    try (Stream<Path> roots = Files.list(work)) {
      home = roots.toList().getFirst();
    }
  }

  static Path archive() throws IOException {
    try (Stream<Path> built = Files.list(Path.of("target").toAbsolutePath())) {
      return built
          .filter(file -> file.getFileName().toString().matches("acko-\\d.*\\.tar\\.gz"))
          .findFirst()
          .orElseThrow(() -> new AssertionError("no archive in target: run mvn package first"));
    }
  }

  private static Shell.Result acko(String... words) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(home.resolve("bin/acko").toString()));
    command.addAll(List.of(words));
    return shell.run(command.toArray(String[]::new));
  }

  @Test
  void printsVersion() throws IOException, InterruptedException {
    Shell.Result output = acko("--version");
    assertThat(output.code()).as(output.out()).isZero();
    assertThat(output.out()).startsWith("acko 0.");
  }

  @Test
  void validatesSample() throws IOException, InterruptedException {
    Shell.Result validated =
        acko("validate", "-f", home.resolve("samples/memory-3.yaml").toString());
    assertThat(validated.code()).as(validated.out()).isZero();
  }

  @Test
  void runsSimulation() throws IOException, InterruptedException {
    Shell.Result executed = acko("simulate");
    assertThat(executed.code()).as(executed.out()).isZero();
    assertThat(folder.resolve("a folder of one's own/acko-simulation.html")).isNotEmptyFile();
  }

  @Test
  void worksAsKubectlPlugin() throws IOException, InterruptedException {
    Path link = folder.resolve("kubectl-acko");
    Files.createSymbolicLink(link, home.resolve("bin/acko"));
    Shell.Result helped = shell.run(link.toString(), "--help");
    assertThat(helped.code()).as(helped.out()).isZero();
    assertThat(helped.out()).contains("kubectl acko");
  }

  @Test
  void containsRuntimeFilesAndNoBuildMachineData() throws IOException {
    List<TarArchiveEntry> entries = entries();
    assertThat(entries)
        .extracting(TarArchiveEntry::getName)
        .doesNotHaveDuplicates()
        .allMatch(
            name -> name.matches("acko-[^/]+/((bin|lib|samples)/[^/]*|LICENSE|acko-sbom.json)?"));
    for (TarArchiveEntry entry : entries) {
      assertThat(entry.getLastModifiedTime().toInstant()).as(entry.getName()).isEqualTo(BUILT);
      assertThat(entry.getLongUserId() + entry.getLongGroupId()).as(entry.getName()).isZero();
      assertThat(entry.getUserName()).as(entry.getName()).isIn("", "root");
      int mode = entry.isDirectory() || entry.getName().endsWith("/bin/acko") ? EXECUTABLE : PLAIN;
      assertThat(entry.getMode() & 0777).as(entry.getName()).isEqualTo(mode);
    }
    assertThat(entries)
        .extracting(TarArchiveEntry::getName)
        .noneMatch(name -> name.matches(".*(junit|assertj|testcontainers|awaitility).*"));
  }

  private static List<TarArchiveEntry> entries() throws IOException {
    List<TarArchiveEntry> entries = new ArrayList<>();
    try (TarArchiveInputStream tar =
        new TarArchiveInputStream(
            new GzipCompressorInputStream(
                new BufferedInputStream(Files.newInputStream(archive()))))) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        entries.add(entry);
      }
    }
    return entries;
  }
}
