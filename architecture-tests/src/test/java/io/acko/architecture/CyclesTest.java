package io.acko.architecture;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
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

  /** The rule for packages does not see a cycle among the classes of one package. */
  static ArchRule disruptionClassesAreFreeOfCycles(Layout layout) {
    return slices()
        .assignedFrom(topLevelClassesIn(layout, layout.root() + ".domain.disruption.."))
        .should()
        .beFreeOfCycles()
        .as("the classes in disruption are free of cycles");
  }

  /** Makes one slice of each top-level class together with its nested classes. */
  private static SliceAssignment topLevelClassesIn(Layout layout, String packages) {
    return new SliceAssignment() {
      @Override
      public SliceIdentifier getIdentifierOf(JavaClass type) {
        return layout.isIn(type, packages)
            ? SliceIdentifier.of(Bytecode.outermost(type).getName())
            : SliceIdentifier.ignore();
      }

      @Override
      public String getDescription() {
        return "the top-level classes in " + packages;
      }
    };
  }

  @Test
  void disruptionClassesHaveNoCycles() {
    RuleCheck rule = RuleCheck.of(CyclesTest::disruptionClassesAreFreeOfCycles);
    rule.holds();
    rule.isBrokenBy("classcycles", "facts.KnowsSecond", "facts.Second$KnowsFirst");
    rule.failsWithoutClasses();
  }
}
