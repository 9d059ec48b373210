package io.acko.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.lang.ArchRule;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.status.BackupStatus;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.Headline;
import io.acko.domain.status.Problem;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Conditions and messages are for people. Decisions read typed state instead (ADR 0090). */
class DecisionsTest {
  private static final Map<Class<?>, String> DISPLAY_METHODS =
      Map.of(
          Condition.class,
          ".*",
          Headline.class,
          ".*",
          ClusterStatus.class,
          "condition.*|trueCondition|phaseReason|lastReconcileError",
          BackupStatus.class,
          "conditions|ready",
          Problem.class,
          "message|action",
          WaitReason.class,
          "message",
          CircuitBreaker.class,
          "message",
          BreakerOpenState.class,
          "message",
          BreakerClosedState.class,
          "message");

  /**
   * Besides the types themselves, only the code that composes the status of a cluster or a backup
   * is exempt.
   */
  static ArchRule readNoConditionOrMessage(Layout layout) {
    return noClasses()
        .that()
        .resideInAnyPackage(layout.domain(), layout.application())
        .and()
        .resideOutsideOfPackages("..domain.status", "..domain.breaker", "..domain.reconcile.report")
        .and()
        .haveNameNotMatching(".*\\.(WaitReason|JobProgress|JobAttemptPolicy)")
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe(
                "it is a condition or a message", DecisionsTest::isForDisplay));
  }

  private static boolean isForDisplay(JavaAccess<?> access) {
    return DISPLAY_METHODS.entrySet().stream()
        .anyMatch(
            type ->
                access.getTargetOwner().isEquivalentTo(type.getKey())
                    && access.getName().matches(type.getValue()));
  }

  @Test
  void noDecisionReadsAConditionOrAMessage() {
    RuleCheck rule = RuleCheck.of(DecisionsTest::readNoConditionOrMessage);
    rule.holds();
    rule.isBrokenBy("decisions", "ReadsTheReport.isReady", "ReadsTheReport.message");
    rule.failsWithoutClasses();
  }
}
