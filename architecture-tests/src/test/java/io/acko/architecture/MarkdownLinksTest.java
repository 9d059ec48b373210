package io.acko.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every link to the manual leads somewhere, whether it is in a page, a message or a comment. */
class MarkdownLinksTest {
  private static final Path DOCS = BuildModule.ROOT.resolve("bootstrap/docs");

  /** What a release has stored names the pages of its own time. */
  private static final Path RELEASES = BuildModule.ROOT.resolve("bootstrap/src/test/releases");

  private static final List<Path> FILES = BuildModule.projectFiles();
  private static final List<Path> PAGES =
      FILES.stream().filter(file -> file.toString().endsWith(".md")).toList();

  private static final Map<Path, String> SOURCES =
      FILES.stream()
          .filter(file -> !file.startsWith(RELEASES))
          .filter(
              file ->
                  name(file)
                      .matches(
                          "[a-z-]+|.*\\.(java|sh|py|ya?ml|xml|json|txt|properties|gotmpl|mustache)"))
          .collect(Collectors.toMap(Function.identity(), BuildModule::read));

  @Test
  void linksOfThePagesLeadToAFileAndASection() {
    Pattern link = Pattern.compile("]\\(([^)#:\\s]*)(#[^)]*)?\\)");

    assertThat(
            PAGES.stream()
                .flatMap(
                    page ->
                        link.matcher(BuildModule.read(page))
                            .results()
                            .map(found -> target(page, found))))
        .isNotEmpty()
        .filteredOn(target -> !exists(target))
        .isEmpty();
  }

  /** These include the {@code runbook_url} of the operator's alerts, and the chart's notes. */
  @Test
  void pathsInTheSourcesLeadToAPageAndASection() {
    assertThat(
            cited(
                "docs/",
                "docs/((?:guide|reference|design|development)/[\\w/-]+\\.md(?:#[\\w-]+)?)"))
        .contains("reference/alerts.md#aerospikeoperatordown", "guide/quick-start.md")
        .filteredOn(path -> !exists(DOCS + "/" + path))
        .isEmpty();
  }

  @Test
  void pagesThatCommentsNameExist() {
    assertThat(cited(".md", "(?m)^\\s*(?:/?\\*|//|#).*?(?<![\\w/.-])([\\w-]+\\.md)\\b"))
        .isNotEmpty()
        .isSubsetOf(PAGES.stream().map(MarkdownLinksTest::name).toList());
  }

  @Test
  void titlesThatMessagesQuoteAreHeadings() {
    List<String> headings = PAGES.stream().flatMap(MarkdownLinksTest::headings).toList();

    assertThat(cited("guide ", "guide \\\\?[\"']([A-Z][\\w ]+)")).isNotEmpty().isSubsetOf(headings);
    assertThat(cited("guide ", "([A-Z][\\w ]+)\\\\?\" in the guide ")).isSubsetOf(headings);
  }

  @Test
  void citedDecisionsHaveASection() {
    assertThat(
            cited("ADR", "ADRs? (\\d{4}(?:(?:, | and )\\d{4})*)").stream()
                .flatMap(Pattern.compile("\\D+")::splitAsStream)
                .map(number -> "ADR " + number))
        .isNotEmpty()
        .isSubsetOf(headings(DOCS.resolve("design/decisions.md")).toList());
  }

  /** Returns the first group of each match. The plain word saves a search of most files. */
  private static List<String> cited(String word, String regex) {
    Pattern pattern = Pattern.compile(regex);
    return SOURCES.values().stream()
        .filter(text -> text.contains(word))
        .flatMap(text -> pattern.matcher(text).results())
        .map(found -> found.group(1))
        .distinct()
        .toList();
  }

  private static String target(Path page, MatchResult link) {
    Path file = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
    return file + (link.group(2) == null ? "" : link.group(2));
  }

  /** Returns whether a file exists, and has the section that follows a {@code #}. */
  private static boolean exists(String target) {
    String[] parts = target.split("#", 2);
    Path file = Path.of(parts[0]);
    return Files.exists(file)
        && (parts.length == 1
            || headings(file).map(MarkdownLinksTest::anchor).anyMatch(parts[1]::equals));
  }

  private static Stream<String> headings(Path page) {
    return BuildModule.read(page)
        .lines()
        .filter(line -> line.startsWith("#"))
        .map(line -> line.replaceFirst("#+ ", ""));
  }

  /** Returns the anchor that GitHub and the site give a heading. */
  private static String anchor(String heading) {
    return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
  }

  private static String name(Path file) {
    return file.getFileName().toString();
  }
}
