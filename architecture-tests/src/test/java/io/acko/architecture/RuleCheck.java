package io.acko.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import java.util.function.Function;

/**
 * Checks that a rule passes on production code and fails on counter-examples and on empty input.
 */
record RuleCheck(Function<Layout, ArchRule> rule) {

  static RuleCheck of(Function<Layout, ArchRule> rule) {
    return new RuleCheck(rule);
  }

  void holds() {
    rule.apply(Layout.PRODUCTION).check(Bytecode.production());
  }

  /** Asserts that the rule reports each given class, and no class named Innocent. */
  void isBrokenBy(String world, String... culprits) {
    List<String> details =
        rule.apply(Layout.planted(world))
            .evaluate(Bytecode.planted(world))
            .getFailureReport()
            .getDetails();
    for (String culprit : culprits) {
      assertThat(details)
          .as("violations in the counter-example " + world)
          .anyMatch(detail -> detail.contains("." + culprit));
    }
    assertThat(details).as("false positives").noneMatch(detail -> detail.contains("Innocent"));
  }

  /** Asserts that the rule fails if it matches no class. */
  void failsWithoutClasses() {
    assertThatThrownBy(() -> rule.apply(Layout.planted("nothing")).check(Bytecode.nothing()))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("failed to check any classes");
  }
}
