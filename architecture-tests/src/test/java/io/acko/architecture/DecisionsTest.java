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

/** Conditions and messages are for people. Decisions read typed state instead. */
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
          "message.*|advice",
          WaitReason.class,
          "message",
          CircuitBreaker.class,
          "message",
          BreakerOpenState.class,
          "message",
          BreakerClosedState.class,
          "message");

  /** The code that composes a status has to quote messages. {@link #compareNoMessage} covers it. */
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

  /** No package is exempt: code that quotes a message must not search or compare text. */
  static ArchRule compareNoMessage(Layout layout) {
    return noClasses()
        .that()
        .resideInAnyPackage(layout.domain(), layout.application())
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe("it compares a message", DecisionsTest::comparesMessage));
  }

  /** Names are strings too, so {@code equals} counts only on a line that reads a message. */
  private static boolean comparesMessage(JavaAccess<?> access) {
    if (!access.getTargetOwner().isEquivalentTo(String.class)) {
      return false;
    }
    if (access.getName().equals("equals")) {
      return access.getOrigin().getMethodCallsFromSelf().stream()
          .anyMatch(call -> isForDisplay(call) && call.getLineNumber() == access.getLineNumber());
    }
    return access.getName().matches("contains|startsWith|endsWith|matches|indexOf")
        && access.getOriginOwner().getAccessesFromSelf().stream()
            .anyMatch(DecisionsTest::isForDisplay);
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

  @Test
  void theReportComparesReasonsInsteadOfText() {
    RuleCheck rule = RuleCheck.of(DecisionsTest::compareNoMessage);
    rule.holds();
    rule.isBrokenBy("decisions", "ReadsTheReport.mentions", "ReadsTheReport.hasUsualAction");
    rule.failsWithoutClasses();
  }
}
