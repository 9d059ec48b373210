package io.acko.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.lang.ArchRule;
import io.acko.domain.disruption.facts.SafetyContext;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A {@link SafetyContext} pairs a spec with a history, and a wrong pair compiles. Only the classes
 * at the start of a computation therefore build one. All others derive their facts from it.
 */
class FactsAreBuiltOnceTest {
  private static final List<String> BUILDERS =
      List.of(
          "domain.disruption.facts.SafetyContext",
          // A reconcile has facts for its plan, and facts for the status after its steps.
          "domain.disruption.tracking.DisruptionStateTracker",
          "domain.reconcile.report.StatusFacts",
          // The reconcile of a backup or restore reads the cluster's history without updating it.
          "domain.backup.StableCluster",
          // "acko plan" judges a proposed spec outside a reconcile.
          "application.plan.RolloutForecaster",
          "application.plan.DeletedRecordRisks");

  static ArchRule onlyListedClassesBuildFacts(Layout layout) {
    return noClasses()
        .that(
            DescribedPredicate.<JavaClass>describe(
                "are not among " + BUILDERS, type -> !BUILDERS.contains(nameIn(layout, type))))
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe(
                "it builds a SafetyContext", FactsAreBuiltOnceTest::buildsFacts));
  }

  /** Returns the name of the top-level class, without the root package. */
  private static String nameIn(Layout layout, JavaClass type) {
    return Bytecode.outermost(type).getName().replace(layout.root() + ".", "");
  }

  private static boolean buildsFacts(JavaAccess<?> access) {
    return access.getTargetOwner().isEquivalentTo(SafetyContext.class)
        && List.of("of", JavaConstructor.CONSTRUCTOR_NAME).contains(access.getName());
  }

  @Test
  void otherClassesDeriveTheirFacts() {
    RuleCheck rule = RuleCheck.of(FactsAreBuiltOnceTest::onlyListedClassesBuildFacts);
    rule.holds();
    rule.isBrokenBy("facts", "BuildsOwnFacts.call", "BuildsOwnFacts.reference");
    rule.failsWithoutClasses();
  }

  @Test
  void everyListedClassBuildsFacts() {
    assertThat(
            Bytecode.production().stream()
                .filter(
                    type ->
                        type.getAccessesFromSelf().stream()
                            .anyMatch(FactsAreBuiltOnceTest::buildsFacts))
                .map(type -> nameIn(Layout.PRODUCTION, type)))
        .containsAll(BUILDERS);
  }
}
