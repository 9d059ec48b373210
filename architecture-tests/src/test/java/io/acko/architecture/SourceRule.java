package io.acko.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.acko.architecture.Sources.Source;
import java.util.ArrayList;
import java.util.List;

/** A rule that checks source files. */
@FunctionalInterface
interface SourceRule {
  void check(Source source, Findings findings);

  /** Counts the checked elements and collects violations. */
  final class Findings {
    private int markChecked;
    private final List<String> violations = new ArrayList<>();

    /** Counts an element that the rule applies to. */
    void markChecked() {
      markChecked++;
    }

    void violation(String what) {
      violations.add(what);
    }
  }

  default Findings in(Sources sources) {
    Findings findings = new Findings();
    sources.all().forEach(source -> check(source, findings));
    return findings;
  }

  default void holdsIn(Sources sources) {
    Findings findings = in(sources);
    assertThat(findings.markChecked).as("elements checked by this rule").isPositive();
    assertThat(findings.violations).isEmpty();
  }

  default void isBrokenBy(Sources planted, String finding) {
    assertThat(in(planted).violations).anyMatch(violation -> violation.contains(finding));
  }

  default void isKeptBy(Sources planted) {
    holdsIn(planted);
  }

  default void failsOnNothing() {
    assertThatThrownBy(() -> holdsIn(Sources.none()))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("elements checked");
  }
}
