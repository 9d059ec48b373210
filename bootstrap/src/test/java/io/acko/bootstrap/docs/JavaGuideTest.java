package io.acko.bootstrap.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.bootstrap.wiring.OperatorModule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The Java guide and the README show the code of the example project. */
class JavaGuideTest {
  private static final Path EXAMPLE = Path.of("example");
  private static final Path GUIDE = Path.of("docs/guide/java.md");
  private static final Path README = Path.of("../README.md");
  private static final String POM = DocPages.read(EXAMPLE.resolve("pom.xml"));

  @Test
  void guideShowsOnlyCodeOfTheExample() throws IOException {
    assertThat(blocks(GUIDE, "java")).isNotEmpty().isSubsetOf(sources());
    assertThat(blocks(GUIDE, "yaml"))
        .containsExactly(DocPages.read(EXAMPLE.resolve("src/test/resources/cluster.yaml")));
    assertThat(blocks(GUIDE, "xml"))
        .isNotEmpty()
        .allSatisfy(block -> assertThat(POM).containsIgnoringWhitespaces(block));
  }

  @Test
  void guideShowsOrLinksEveryFile() throws IOException {
    String guide = DocPages.read(GUIDE);

    assertThat(files())
        .isNotEmpty()
        .allMatch(file -> guide.contains(source(file)) || guide.contains("/" + file + ")"));
  }

  @Test
  void readmeShowsOneOfThem() throws IOException {
    assertThat(blocks(README, "java")).isNotEmpty().isSubsetOf(sources());
  }

  @Test
  void eachClassHasAtMostTwentyLinesWithoutImports() throws IOException {
    assertThat(sources()).allSatisfy(source -> assertThat(source.lines()).hasSizeLessThan(21));
  }

  /** With an earlier version, Maven would download a release instead of using this build. */
  @Test
  void exampleUsesThisVersion() {
    assertThat(POM)
        .containsIgnoringWhitespaces(
            "<artifactId>acko-bom</artifactId><version>" + OperatorModule.VERSION + "</version>");
  }

  private static List<Path> files() throws IOException {
    try (Stream<Path> files = Files.walk(EXAMPLE.resolve("src"))) {
      return files.filter(file -> file.toString().endsWith(".java")).toList();
    }
  }

  private static List<String> sources() throws IOException {
    return files().stream().map(JavaGuideTest::source).toList();
  }

  /** Returns a Java file without its package and imports. */
  private static String source(Path file) {
    return DocPages.read(file).replaceAll("(?m)^(package|import) .*\n+", "");
  }

  private static List<String> blocks(Path page, String language) {
    return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
        .matcher(DocPages.read(page))
        .results()
        .map(block -> block.group(1))
        .toList();
  }
}
