package io.acko.bootstrap.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.backup.BackupReason;
import io.acko.domain.breaker.BreakerOpenCause;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that {@code acko explain} covers exactly the conditions and reasons in the code. */
class TroubleshootingTest {
  private static final Path CORE = Path.of("../domain/src/main/java/io/acko/domain");

  /** Reasons are CamelCase words; a message has spaces. */
  private static final Pattern REASON = Pattern.compile("\"([A-Z][a-z]+(?:[A-Z][a-zA-Z]*)?)\"");

  /** {@code TroubleshootingPageTest} keeps this file equal to the texts of the command. */
  private static final Path EXPLAINED =
      Path.of("../adapters/cli/src/test/resources/io/acko/adapters/cli/explain/status-terms.md");

  private static SortedSet<String> explainedTerms() {
    return words(DocPages.read(EXPLAINED), Pattern.compile("`([A-Z][A-Za-z0-9]{3,})`"));
  }

  private static SortedSet<String> words(String text, Pattern pattern) {
    return pattern
        .matcher(text)
        .results()
        .map(found -> found.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Collects the terms from the enums and from string literals in the domain. */
  private static SortedSet<String> termsInCode() throws IOException {
    SortedSet<String> termsInCode = new TreeSet<>();
    Stream.of(ConditionType.values()).map(ConditionType::text).forEach(termsInCode::add);
    Stream.of(FailureReason.values()).map(FailureReason::text).forEach(termsInCode::add);
    Stream.of(BackupReason.values()).map(BackupReason::text).forEach(termsInCode::add);
    Stream.of(Reason.values()).map(Reason::text).forEach(termsInCode::add);
    Stream.of(BreakerOpenCause.values()).map(BreakerOpenCause::text).forEach(termsInCode::add);
    Stream.of(ClusterPhase.values()).map(ClusterPhase::text).forEach(termsInCode::add);
    termsInCode.addAll(
        words(Files.readString(CORE.resolve("reconcile/report/ConditionCalculator.java")), REASON));
    return termsInCode;
  }

  @Test
  void everyConditionAndReasonIsExplained() throws IOException {
    assertThat(explainedTerms()).containsAll(termsInCode());
    assertThat(termsInCode()).hasSizeGreaterThan(90);
  }

  @Test
  void documentsNoUnusedTerm() throws IOException {
    String core;
    try (Stream<Path> files = Files.walk(CORE)) {
      core =
          files
              .filter(one -> one.toString().endsWith(".java"))
              .map(DocPages::read)
              .collect(Collectors.joining());
    }
    SortedSet<String> known = termsInCode();
    assertThat(explainedTerms())
        .filteredOn(word -> !known.contains(word))
        .allSatisfy(word -> assertThat(core).contains("\"" + word + "\""));
  }
}
