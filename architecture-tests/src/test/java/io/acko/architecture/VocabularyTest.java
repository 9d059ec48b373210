package io.acko.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Main code, resources and documentation use the terms of Kubernetes and Aerospike. */
class VocabularyTest {
  /** Each alternative is followed by the wording to use instead. */
  private static final Pattern NONSTANDARD =
      Pattern.compile(
          "(?i)\\b(?:anew" // recreated, restarted
              + "|second look" // confirmation check
              + "|somebody|whoever" // name the actor: the user, the operator, the kubelet
              + "|the peer(?! (?:list|address|node|certificate))" // ACKO
              + "|for good" // permanently
              + "|rehears\\w+" // dry run, simulation
              + "|as wanted" // as desired, up to date
              + "|came through" // succeeded
              + "|java machine" // JVM
              + ")\\b");

  private static final Pattern CHECKED_FILE =
      Pattern.compile(".*\\.md|.*/src/main/.*\\.(java|ya?ml|json|xml|html|js|txt|tsv|mustache)");

  /** Finds phrases even if a line break, a comment marker or a string concatenation splits them. */
  private static List<String> nonstandardPhrases(String text) {
    String joined =
        text.replaceAll("\"\\s*\\+\\s*\"", "").replaceAll("\\s*\\n\\s*(\\*|//|#)?\\s*", " ");
    return NONSTANDARD.matcher(joined).results().map(MatchResult::group).distinct().toList();
  }

  @Test
  void mainCodeAndDocumentationUseStandardTerms() {
    List<Path> files =
        BuildModule.projectFiles().stream()
            .filter(file -> CHECKED_FILE.matcher(file.toString()).matches())
            .toList();

    assertThat(files).hasSizeGreaterThan(100);
    assertThat(
            files.stream()
                .flatMap(
                    file ->
                        nonstandardPhrases(BuildModule.read(file)).stream()
                            .map(phrase -> BuildModule.ROOT.relativize(file) + ": " + phrase)))
        .isEmpty();
  }

  @Test
  void findsPhrasesAcrossLineBreaks() {
    assertThat(nonstandardPhrases("Somebody takes a second\n   * look \"for \"\n + \"good\""))
        .containsExactly("Somebody", "second look", "for good");
    assertThat(nonstandardPhrases("the peers command returns the peer list")).isEmpty();
  }
}
