package io.acko.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MarkdownLinksTest {
  /** Captures the path of a link that has no URL scheme. */
  private static final Pattern RELATIVE_LINK = Pattern.compile("]\\(([^)#:]+)(?:#[^)]*)?\\)");

  @Test
  void relativeLinksPointToExistingFiles() {
    List<Path> targets =
        BuildModule.projectFiles().stream()
            .filter(file -> file.toString().endsWith(".md"))
            .flatMap(MarkdownLinksTest::linkTargets)
            .toList();

    assertThat(targets).isNotEmpty().filteredOn(Files::notExists).isEmpty();
  }

  private static Stream<Path> linkTargets(Path page) {
    return RELATIVE_LINK
        .matcher(BuildModule.read(page))
        .results()
        .map(link -> page.resolveSibling(link.group(1)));
  }
}
