package io.acko.domain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValidationFindingTest {
  private final ValidationFinding finding = finding(Severity.ERROR, "spec.size", "9", "is 9");

  @ParameterizedTest
  @CsvSource({"ERROR, true", "ERROR_UNLESS_RUNNING, true", "WARNING, false"})
  void onlyAWarningAdmitsTheChange(Severity severity, boolean denies) {
    ValidationFinding rated = finding.withSeverity(severity);

    assertThat(rated.isError()).isEqualTo(denies);
    assertThat(ValidationFinding.errors(List.of(rated))).hasSize(denies ? 1 : 0);
  }

  @Test
  void theTextHasThePathTheProblemTheFixAndTheRule() {
    assertThat(finding.text()).containsSubsequence("spec.size", "is 9", "use 8", "max-size");
  }

  @Test
  void aCopyDiffersInOnePart() {
    assertThat(finding.withPath("spec.other"))
        .isEqualTo(finding(Severity.ERROR, "spec.other", "9", "is 9"));
    assertThat(finding.withValue("10"))
        .isEqualTo(finding(Severity.ERROR, "spec.size", "10", "is 9"));
    assertThat(finding.withNote("rack 1"))
        .isEqualTo(finding(Severity.ERROR, "spec.size", "9", "is 9 (rack 1)"));
  }

  @Test
  void aRuleFillsItsMessageFirstAndThenItsFix() {
    assertThat(
            RuleDescriptor.error("max-size", "spec.*", "is {}", "use {}")
                .finding("spec.size", 9, 8))
        .isEqualTo(finding(Severity.ERROR, "spec.size", "", "is 9"));
    assertThat(
            RuleDescriptor.warning("max-size", "spec.*", "is {}", "use 8{}")
                .finding("spec.size", 9))
        .isEqualTo(finding(Severity.WARNING, "spec.size", "", "is 9"));
  }

  @Test
  void anArgumentIsInsertedLiterallyAsOneShortLine() {
    RuleDescriptor rule = RuleDescriptor.error("any", "spec", "{}", "");

    assertThat(rule.finding("spec", "$1 \\ {}").message()).isEqualTo("$1 \\ {}");
    assertThat(rule.finding("spec", "two\nlines").message()).isEqualTo("two lines");
    assertThat(rule.finding("spec", "x".repeat(5000)).message()).hasSizeBetween(190, 210);
  }

  private static ValidationFinding finding(
      Severity severity, String path, String value, String message) {
    return new ValidationFinding("max-size", severity, path, value, message, "use 8");
  }
}
