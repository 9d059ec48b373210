package io.acko.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import org.junit.jupiter.api.Test;

/** Steps that change or delete an object carry a precondition. */
class DisruptionsTest {

  /**
   * Three steps are exempt. An apply has its own UID and version fields, info commands change no
   * object, and a readiness gate is conditional on the pod's UID only.
   */
  static ArchRule stepsButApplyHaveAPrecondition(Layout layout) {
    return classes()
        .that()
        .resideInAPackage(layout.domain())
        .and()
        .areAssignableTo(layout.root() + ".domain.plan." + WriteStep.class.getSimpleName())
        .and()
        .areNotInterfaces()
        .and()
        .areNotAssignableTo(WriteStep.Apply.class)
        .and()
        .areNotAssignableTo(WriteStep.SendInfoCommands.class)
        .and()
        .areNotAssignableTo(WriteStep.SetReadinessGate.class)
        .should(
            new ArchCondition<JavaClass>("have a mandatory precondition") {
              @Override
              public void check(JavaClass type, ConditionEvents events) {
                boolean guarded =
                    type.isRecord()
                        && type.getFields().stream()
                            .anyMatch(
                                field ->
                                    field.getRawType().isEquivalentTo(WritePrecondition.class));
                if (!guarded) {
                  events.add(
                      SimpleConditionEvent.violated(type, type.getName() + " has no precondition"));
                }
              }
            });
  }

  @Test
  void everyDisruptionNeedsAPrecondition() {
    RuleCheck rule = RuleCheck.of(DisruptionsTest::stepsButApplyHaveAPrecondition);
    rule.holds();
    rule.isBrokenBy("disruptions", "WriteStep$NoPrecondition", "WriteStep$OptionalPrecondition");
    rule.failsWithoutClasses();
  }
}
