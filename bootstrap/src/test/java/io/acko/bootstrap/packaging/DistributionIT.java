package io.acko.bootstrap.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.cluster.RequiredPrograms;
import java.io.BufferedInputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Builds the CLI's release archive, installs it with krew and runs it in an empty environment. */
@Tag("full")
class DistributionIT {
  /** The fixed timestamp of the reproducible build. */
  private static final Instant BUILT = Instant.parse("2026-01-01T00:00:00Z");

  private static final Path SCRIPTS = Path.of("../.ci").toAbsolutePath();

  @TempDir static Path folder;

  private static Path work = Path.of("");
  private static Path archive = Path.of("");
  private static Path home = Path.of("");

  @BeforeAll
  static void buildsAndUnpacks() throws IOException, InterruptedException {
    RequiredPrograms.need("install GNU tar", OS.MAC.isCurrentOs() ? "gtar" : "tar");
    work = Files.createDirectory(folder.resolve("a folder of one's own"));
    Path jars = only(Path.of("target").toAbsolutePath(), "acko-[0-9]*.tar.gz");
    succeed(SCRIPTS.resolve("cli-archive").toString(), jars.toString(), "release");
    archive = only(work.resolve("release"), "acko-*-{linux,darwin}-{amd64,arm64}.tar.gz");
    succeed("tar", "-xzf", archive.toString());
    home = only(work, "acko-*");
  }

  @Test
  void runsSimulation() throws IOException, InterruptedException {
    assertThat(withoutEnvironment(home.resolve("bin/acko"), "simulate")).contains("▶ user");
    assertThat(work.resolve("acko-simulation.html")).isNotEmptyFile();
  }

  @Test
  void usesItsClassArchiveWhereverItIsUnpacked() throws IOException, InterruptedException {
    assertThat(
            succeed(
                "env",
                "_JAVA_OPTIONS=-Xlog:class+load:file=loaded",
                home.resolve("bin/acko").toString(),
                "--version"))
        .contains("acko 0.");
    assertThat(work.resolve("loaded"))
        .content()
        .contains("io.acko.bootstrap.Main source: shared objects file")
        .contains("picocli.CommandLine$Model$CommandSpec source: shared objects file");
  }

  @Test
  void unusableClassArchiveChangesNoOutput() throws IOException, InterruptedException {
    succeed("cp", "-Rp", home.toString(), "copy");
    Path launcher = work.resolve("copy/bin/acko");
    Path classes = only(work.resolve("copy/lib"), "*.jsa");
    FileTime time = Files.getLastModifiedTime(classes);
    String expected = withoutEnvironment(launcher, "--version");

    Path library = only(work.resolve("copy/lib"), "picocli-*.jar");
    Files.setLastModifiedTime(library, FileTime.from(Instant.EPOCH));
    assertThat(withoutEnvironment(launcher, "--version")).as("outdated").isEqualTo(expected);

    Files.setLastModifiedTime(library, time);
    try (FileChannel file = FileChannel.open(classes, StandardOpenOption.WRITE)) {
      file.truncate(file.size() / 2);
    }
    Files.setLastModifiedTime(classes, time);
    assertThat(withoutEnvironment(launcher, "--version")).as("truncated").isEqualTo(expected);

    Files.delete(classes);
    assertThat(withoutEnvironment(launcher, "--version")).as("missing").isEqualTo(expected);
  }

  @Test
  void classPathOfTheGuidesCanHashAKey() throws IOException, InterruptedException {
    String client = "target/client/*";
    Files.writeString(
        work.resolve("Hash.java"),
        "void main() { new com.aerospike.client.Key(\"test\", \"set\", 1); }");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

    succeed(java, "-cp", Path.of(client).toAbsolutePath().toString(), "Hash.java");

    assertThat(Path.of("docs/guide/quick-start.md"))
        .content()
        .contains("-cp 'bootstrap/" + client + "'");
  }

  @Test
  void connectsWithEcKeys() throws Exception {
    try (EcApiServer server = new EcApiServer()) {
      Files.writeString(work.resolve("kubeconfig"), server.kubeconfig());

      assertThat(
              withoutEnvironment(
                  home.resolve("bin/acko"), "status", "demo", "--kubeconfig", "kubeconfig"))
          .startsWith("default/demo  Healthy");
    }
  }

  @Test
  void installsWithKrewAndCompletes() throws IOException, InterruptedException {
    RequiredPrograms.need("install it as .ci/run does", "krew");
    String manifest = succeed(SCRIPTS.resolve("krew-manifest").toString(), "OWNER/REPO", "release");
    String version = home.getFileName().toString().substring("acko-".length());
    assertThat(manifest)
        .contains("/OWNER/REPO/releases/download/v" + version + "/" + archive.getFileName());
    Files.writeString(work.resolve("acko.yaml"), manifest);
    Path bin = work.resolve("krew/bin");

    succeed(
        "env",
        "KREW_ROOT=" + bin.getParent(),
        "KREW_NO_UPGRADE_CHECK=1",
        "krew",
        "install",
        "--manifest=acko.yaml",
        "--archive=" + archive);

    assertThat(withoutEnvironment(bin.resolve("kubectl-acko"), "--help"))
        .startsWith("Usage: kubectl acko");
    Path completion =
        Files.createSymbolicLink(bin.resolve("kubectl_complete-acko"), Path.of("kubectl-acko"));
    assertThat(withoutEnvironment(completion, "val")).isEqualTo("validate\n:4\n");
  }

  @Test
  void runtimeHasEveryModuleThatTheJarsUse() throws IOException, InterruptedException {
    Set<String> linked =
        withoutEnvironment(home.resolve("runtime/bin/java"), "--list-modules")
            .lines()
            .map(line -> line.split("@")[0])
            .collect(Collectors.toSet());
    StringWriter jdeps = new StringWriter();
    String jars;
    try (Stream<Path> files = Files.list(home.resolve("lib"))) {
      jars =
          files
              .map(Path::toString)
              .filter(name -> name.endsWith(".jar"))
              .collect(Collectors.joining(File.pathSeparator));
    }
    PrintWriter out = new PrintWriter(jdeps, true);
    int code =
        ToolProvider.findFirst("jdeps")
            .orElseThrow()
            .run(out, out, "-summary", "--multi-release", "25", "-include", ".*", "-cp", jars);
    assertThat(code).as(jdeps.toString()).isZero();

    // Jackson reads the annotations of java.beans if they exist. That module is large and optional.
    assertThat(
            Pattern.compile("(?m)^\\S+ -> ((?:java|jdk)\\.\\S+)$")
                .matcher(jdeps.toString())
                .results()
                .filter(use -> !linked.contains(use.group(1)))
                .map(MatchResult::group))
        .as("modules to add to .ci/cli-archive")
        .singleElement()
        .asString()
        .matches("jackson-databind-.*\\.jar -> java\\.desktop");
  }

  @Test
  void containsRuntimeFilesAndNoBuildMachineData() throws IOException {
    List<TarArchiveEntry> entries = entries();
    assertThat(entries)
        .extracting(TarArchiveEntry::getName)
        .doesNotHaveDuplicates()
        .allMatch(
            name ->
                name.matches(
                    "acko-[^/]+/((bin|lib|samples)/[^/]*|runtime/.*|LICENSE|THIRD-PARTY.txt|acko-sbom.json)?"))
        .anyMatch(name -> name.endsWith("/THIRD-PARTY.txt"))
        .noneMatch(name -> name.matches(".*(gnu-crypto|luaj|jbcrypt).*"))
        .noneMatch(name -> name.matches(".*(junit|assertj|testcontainers|awaitility).*"));
    for (TarArchiveEntry entry : entries) {
      String name = entry.getName();
      assertThat(entry.getLastModifiedTime().toInstant()).as(name).isEqualTo(BUILT);
      assertThat(entry.getLongUserId() + entry.getLongGroupId()).as(name).isZero();
      assertThat(entry.getUserName()).as(name).isEmpty();
      // The JVM starts the credential plugins of a kubeconfig through jspawnhelper.
      boolean program =
          name.matches(".*/(bin/acko|bin/class-archive|runtime/bin/.*|jspawnhelper|jexec)");
      assertThat(entry.getMode() & 0777)
          .as(name)
          .isEqualTo(entry.isDirectory() || program ? 0755 : 0644);
    }
  }

  private static String withoutEnvironment(Path program, String... arguments)
      throws IOException, InterruptedException {
    return succeed(
        Stream.concat(Stream.of("env", "-i", "PATH=", program.toString()), Stream.of(arguments))
            .toArray(String[]::new));
  }

  private static String succeed(String... command) throws IOException, InterruptedException {
    Shell.Result result = new Shell(work).run(command);
    assertThat(result.code()).as(result.out()).isZero();
    return result.out();
  }

  private static Path only(Path directory, String glob) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
      List<Path> found = StreamSupport.stream(files.spliterator(), false).toList();
      assertThat(found).as("%s in %s", glob, directory).hasSize(1);
      return found.getFirst();
    }
  }

  private static List<TarArchiveEntry> entries() throws IOException {
    List<TarArchiveEntry> entries = new ArrayList<>();
    try (TarArchiveInputStream tar =
        new TarArchiveInputStream(
            new GzipCompressorInputStream(
                new BufferedInputStream(Files.newInputStream(archive))))) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        entries.add(entry);
      }
    }
    return entries;
  }
}
