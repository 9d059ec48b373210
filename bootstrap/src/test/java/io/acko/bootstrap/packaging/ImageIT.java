package io.acko.bootstrap.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests the image that Jib builds on the local JDK. */
@Tag("full")
class ImageIT {
  private static final Path BUILT = Path.of("target", "image").toAbsolutePath();

  /** The fixed timestamp of the reproducible build. */
  private static final Instant FIXED = Instant.parse("2026-01-01T00:00:00Z");

  /** The timestamp of the two files that Jib generates. */
  private static final Instant JIB_TIMESTAMP = Instant.EPOCH.plusSeconds(1);

  private static final int WRITABLE_BY_OTHERS = 022;

  @TempDir static Path folder;

  private static ImageArchive image = new ImageArchive(Path.of(""));

  @BeforeAll
  static void unpacks() throws IOException, InterruptedException {
    Path parts = Files.createDirectory(folder.resolve("image"));
    String archive = BUILT.resolve("first.tar").toString();
    assertThat(new Shell(parts).run("tar", "-xf", archive).code()).isZero();
    image = new ImageArchive(parts);
  }

  @Test
  void hasLabelsAndNonRootUser() throws IOException {
    JsonNode config = image.config().path("config");
    assertThat(config.path("User").asString()).isEqualTo("65532:65532");
    assertThat(config.path("WorkingDir").asString()).isEqualTo("/tmp");
    assertThat(config.at("/Labels/org.opencontainers.image.licenses").asString())
        .isEqualTo("Apache-2.0");
    assertThat(config.at("/Labels/org.opencontainers.image.version").asString())
        .matches("\\d+\\.\\d+\\.\\d+.*");
    assertThat(config.path("Entrypoint").valueStream().map(JsonNode::asString))
        .startsWith("java")
        .contains("@/opt/acko/jvm.options")
        .endsWith("io.acko.bootstrap.Main");
    assertThat(config.path("Env").valueStream().map(JsonNode::asString))
        .as("no environment variable from the build machine")
        .containsExactly("PATH=/" + BaseImage.JAVA + "/bin");
    assertThat(image.config().path("created").asString()).startsWith("2026-01-01T00:00:00");
    assertThat(image.config().toString())
        .doesNotContain(Path.of("").toAbsolutePath().toString(), System.getProperty("user.home"));
  }

  @Test
  void containsOnlyReadOnlyRuntimeFiles() throws IOException {
    List<Path> layers = image.layers();
    for (Path layer : layers.subList(1, layers.size())) {
      for (TarArchiveEntry entry : ImageArchive.entries(layer)) {
        assertThat(entry.getName())
            .matches(
                "opt/|opt/acko/((libs|classpath)/([^/]+\\.jar)?"
                    + "|jvm.options|acko-sbom.json|LICENSE|THIRD-PARTY.txt|jib-(classpath|main-class)-file)?")
            .doesNotContain("gnu-crypto", "luaj", "jbcrypt")
            .doesNotMatch(
                ".*(simulation|testkit|-tests|junit|assertj|testcontainers|awaitility).*");
        assertThat(entry.getLongUserId() + entry.getLongGroupId()).as(entry.getName()).isZero();
        assertThat(entry.getMode() & WRITABLE_BY_OTHERS).as(entry.getName()).isZero();
        if (entry.isFile()) {
          assertThat(entry.getLastModifiedTime().toInstant())
              .as(entry.getName())
              .isIn(FIXED, JIB_TIMESTAMP);
        }
      }
    }
  }

  @Test
  void containsTheListOfLicenses() throws IOException {
    List<Path> layers = image.layers();
    assertThat(layers.subList(1, layers.size()))
        .flatExtracting(ImageArchive::entries)
        .extracting(TarArchiveEntry::getName)
        .contains("opt/acko/THIRD-PARTY.txt");
  }

  @Test
  void runsOnReadOnlyRootFileSystem() throws IOException, InterruptedException {
    Container.assumeAvailable();
    Container container = Container.of(image, Files.createDirectory(folder.resolve("root")));

    Shell.Result output = container.run("--version");
    assertThat(output.code()).as(output.out()).isZero();
    assertThat(output.out()).startsWith("acko 0.");
    Shell.Result manifests = container.run("webhook");
    assertThat(manifests.code()).as(manifests.out()).isZero();
    Shell.Result simulation = container.run("simulate");
    assertThat(simulation.code()).as(simulation.out()).isEqualTo(3);
  }
}
