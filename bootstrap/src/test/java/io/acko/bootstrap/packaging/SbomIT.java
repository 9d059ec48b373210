package io.acko.bootstrap.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks that the SBOM lists exactly the shipped jars. */
@Tag("full")
class SbomIT {
  /** Compile-time annotations that are not needed at runtime. */
  private static final String COMPILE_ONLY = "jspecify-";

  private static JsonNode list = new JsonMapper().createObjectNode();

  @BeforeAll
  static void reads() throws IOException {
    list =
        new JsonMapper()
            .readTree(Files.readString(Path.of("target", "acko-sbom.json").toAbsolutePath()));
  }

  private static Stream<JsonNode> components() {
    return list.at("/components").valueStream();
  }

  @Test
  void listsExactlyTheRuntimeJars() throws IOException {
    List<String> listed =
        components()
            .map(
                component ->
                    component.path("name").asString()
                        + "-"
                        + component.path("version").asString()
                        + ".jar")
            .filter(name -> !name.startsWith(COMPILE_ONLY))
            .sorted()
            .toList();
    try (Stream<Path> jars = Files.list(Path.of("target", "lib").toAbsolutePath())) {
      assertThat(listed)
          .containsExactlyElementsOf(
              jars.map(jar -> jar.getFileName().toString())
                  .filter(name -> name.endsWith(".jar"))
                  .sorted()
                  .toList());
    }
  }

  @Test
  void everyDependencyHasChecksumAndLicense() {
    assertThat(components())
        .filteredOn(component -> !component.path("group").asString().equals("io.acko"))
        .hasSizeGreaterThan(30)
        .allSatisfy(
            component -> {
              assertThat(component.path("purl").asString()).startsWith("pkg:maven/");
              assertThat(component.path("hashes").size()).isPositive();
              assertThat(component.path("licenses").size())
                  .as(component.path("purl").asString())
                  .isPositive();
            });
  }

  @Test
  void listOfLicensesHasExactlyTheShippedLibraries() throws IOException {
    String licenses = Files.readString(Path.of("target", "licenses", "THIRD-PARTY.txt"));
    try (Stream<Path> jars = Files.list(Path.of("target", "lib"))) {
      assertThat(
              Pattern.compile("\\([\\w.-]+:(\\S+):(\\S+) - ")
                  .matcher(licenses)
                  .results()
                  .map(library -> library.group(1) + "-" + library.group(2) + ".jar"))
          .containsExactlyInAnyOrderElementsOf(
              jars.map(jar -> jar.getFileName().toString())
                  .filter(name -> name.endsWith(".jar") && !name.startsWith("acko-"))
                  .toList());
    }
  }

  @Test
  void isReproducible() {
    assertThat(list.path("bomFormat").asString()).isEqualTo("CycloneDX");
    assertThat(list.has("serialNumber")).isFalse();
    assertThat(list.at("/metadata").has("timestamp")).isFalse();
  }
}
