package io.acko.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.architecture.Sources.Source;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks repository hygiene and null-safety annotations. */
class RepositoryHygieneTest {

  /** Forbidden patterns, by description. */
  private static final Map<String, Pattern> UNTIDY =
      Map.of(
          "names a package host",
          Pattern.compile(
              "(?<![\\w.-])(?:repo\\d*|registry|mirrors?|proxy|packages?|artifacts?|nexus|artifactory"
                  + "|central|pypi|archive|security)(?:-\\w+)?\\.(?!(?:k8s|openshift)\\.io\\b)[\\w-]+(?:\\.[\\w-]+)*?"
                  + "\\.?(?<=\\.)(?:org|com|net|io|dev|cloud)(?![\\w.(-])"),
          "names a directory of one machine",
          Pattern.compile("(?<![\\w.:/}*<-])/(?:work|root|home)(?![\\w.-])"),
          "leaves something to do",
          Pattern.compile("\\b(?:TO" + "DO|FIX" + "ME|XX" + "X)\\b"));

  private static List<String> untidiness(String name, String text) {
    List<String> found = new ArrayList<>();
    int number = 0;
    for (String line : text.lines().toList()) {
      number++;
      for (Map.Entry<String, Pattern> untidy : UNTIDY.entrySet()) {
        if (untidy.getValue().matcher(line).find()) {
          found.add(name + ":" + number + " " + untidy.getKey() + ": " + line.strip());
        }
      }
    }
    return found;
  }

  /** Returns the text of a file, or an empty string for a binary file. */
  private static String text(Path file) {
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(Files.readAllBytes(file)))
          .toString();
    } catch (CharacterCodingException binary) {
      return "";
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns the source directories without a null-marked package-info. */
  private static List<String> unmarked(Sources sources) {
    List<String> packages =
        sources.all().stream().map(source -> directory(source.name())).distinct().toList();
    assertThat(packages).as("packages to check").isNotEmpty();
    return packages.stream()
        .filter(
            directory ->
                sources.all().stream()
                    .filter(source -> source.name().equals(directory + "/package-info.java"))
                    .noneMatch(source -> isNullMarked(source)))
        .toList();
  }

  private static boolean isNullMarked(Source source) {
    return source.unit().getPackageAnnotations().stream()
        .anyMatch(annotation -> annotation.getAnnotationType().toString().endsWith("NullMarked"));
  }

  private static String directory(String file) {
    return file.substring(0, file.lastIndexOf('/'));
  }

  @Test
  void filesHaveNoHostsLocalPathsOrTaskMarkers() {
    List<Path> files = BuildModule.projectFiles();
    assertThat(files).hasSizeGreaterThan(100);
    assertThat(
            files.stream()
                .flatMap(
                    file ->
                        untidiness(BuildModule.ROOT.relativize(file).toString(), text(file))
                            .stream()))
        .isEmpty();
  }

  @Test
  void detectsForbiddenLines() {
    for (String bad :
        List.of(
            "<url>https://repo" + ".example.org/maven2</url>",
            "image: registry" + ".example.com/thing:1",
            "GOPROXY=https://proxy" + ".example.org",
            "cd /" + "work/project",
            "Path.of(\"/" + "home/someone\")",
            "ls /" + "root",
            "// TO" + "DO later",
            "FIX" + "ME: wrong")) {
      assertThat(untidiness("planted", bad)).as(bad).hasSize(1);
    }
    for (String fine :
        List.of(
            "xmlns=\"http://maven.apache.org/POM/4.0.0\"",
            "/opt/aerospike/work/file",
            "registry.register(thing)",
            "archive.entries().stream()",
            "import io.acko.domain.security.Anything;",
            "</root>",
            "var/root/x",
            "spec/home")) {
      assertThat(untidiness("planted", fine)).as(fine).isEmpty();
    }
  }

  @Test
  void everyPackageOfTheCoreIsNullMarked() {
    Stream.of(BuildModule.DOMAIN, BuildModule.APPLICATION)
        .forEach(module -> assertThat(unmarked(Sources.parsed(module))).isEmpty());
    assertThat(unmarked(Sources.planted("Bare", "package io.acko.planted; record Bare() {}")))
        .containsExactly("io/acko/planted");
    assertThat(unmarked(Sources.planted("package-info", "package io.acko.planted;")))
        .containsExactly("io/acko/planted");
    assertThat(
            unmarked(
                Sources.planted(
                    "package-info",
                    "@org.jspecify.annotations.NullMarked package io.acko.planted;")))
        .isEmpty();
  }
}
