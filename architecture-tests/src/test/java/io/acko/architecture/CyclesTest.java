package io.acko.architecture;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.lang.ArchRule;
import org.junit.jupiter.api.Test;

class CyclesTest {

  static ArchRule packagesAreFreeOfCycles(Layout layout) {
    return slices()
        .matching(layout.root() + ".(**)")
        .should()
        .beFreeOfCycles()
        .as("packages are free of cycles");
  }

  @Test
  void packagesHaveNoCycles() {
    RuleCheck rule = RuleCheck.of(CyclesTest::packagesAreFreeOfCycles);
    rule.holds();
    rule.isBrokenBy("cycles", "left.KnowsRight", "right.KnowsLeft");
    rule.failsWithoutClasses();
  }
}
