package io.acko.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.TreePath;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import io.acko.architecture.Sources.Source;
import io.acko.domain.policy.ReconcilePolicy;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Policies are independent of each other, and the pipeline lists each of them once. */
class PolicyRulesTest {

  static ArchRule policiesAreIndependent(Layout layout) {
    return classes()
        .that()
        .resideInAPackage(layout.policies() + ".*..")
        .should(
            new ArchCondition<JavaClass>("not depend on another policy") {
              @Override
              public void check(JavaClass type, ConditionEvents events) {
                for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                  JavaClass target = dependency.getTargetClass();
                  boolean own = (type.getName() + "$").startsWith(target.getName() + "$");
                  boolean helper =
                      !type.isAssignableTo(ReconcilePolicy.class)
                          && type.getPackageName().equals(target.getPackageName());
                  if (isPolicy(target) && !own && !helper) {
                    events.add(SimpleConditionEvent.violated(type, dependency.getDescription()));
                  }
                }
              }
            });
  }

  private static boolean isPolicy(JavaClass type) {
    return !type.isInterface() && type.isAssignableTo(ReconcilePolicy.class);
  }

  /** Returns the policies that the pipeline does not list exactly once, with their count. */
  private static Map<String, Long> misplacedPolicies(Layout layout, JavaClasses classes) {
    JavaClass pipeline = classes.get(layout.root() + ".domain.reconcile.ReconcilePipeline");
    return classes.stream()
        .filter(PolicyRulesTest::isPolicy)
        .filter(policy -> timesListed(policy, pipeline) != 1)
        .collect(
            Collectors.toMap(JavaClass::getSimpleName, policy -> timesListed(policy, pipeline)));
  }

  private static long timesListed(JavaClass policy, JavaClass pipeline) {
    return pipeline.getConstructorCallsFromSelf().stream()
        .filter(call -> call.getTargetOwner().equals(policy))
        .count();
  }

  /** The package-info of a policy package describes its purpose and rationale. */
  static void packagesAreExplained(Source source, SourceRule.Findings findings) {
    CompilationUnitTree unit = source.unit();
    String name = String.valueOf(unit.getPackageName());
    if (source.name().endsWith("package-info.java") && name.contains(".domain.policy.")) {
      findings.markChecked();
      @Nullable String doc =
          source.trees().getDocComment(new TreePath(new TreePath(unit), unit.getPackage()));
      if (doc == null || !doc.strip().contains(".")) {
        findings.violation(name + " is not explained");
      } else if (doc.lines().filter(line -> !line.isBlank()).count() < 2) {
        findings.violation(name + " is explained without a why");
      }
    }
  }

  private static List<JavaClass> policies() {
    return Bytecode.production().stream()
        .filter(type -> type.getPackageName().startsWith(Layout.PRODUCTION.policies() + "."))
        .filter(type -> type.isAssignableTo(ReconcilePolicy.class))
        .toList();
  }

  @Test
  void noPolicyDependsOnAnotherPolicy() {
    RuleCheck rule = RuleCheck.of(PolicyRulesTest::policiesAreIndependent);
    rule.holds();
    rule.isBrokenBy("policies", "domain.policy.nosy.NosyPolicy");
    rule.failsWithoutClasses();
  }

  @Test
  void everyPolicyIsListedOnce() {
    assertThat(misplacedPolicies(Layout.PRODUCTION, Bytecode.production())).isEmpty();
    assertThat(misplacedPolicies(Layout.planted("policies"), Bytecode.planted("policies")))
        .isEqualTo(Map.of("LostPolicy", 0L, "TwicePolicy", 2L));
  }

  @Test
  void everyPolicyPackageIsDocumented() {
    SourceRule rule = PolicyRulesTest::packagesAreExplained;
    rule.holdsIn(Sources.parsed(BuildModule.DOMAIN));
    rule.isBrokenBy(
        Sources.planted("package-info", "package io.acko.domain.policy.mute;"),
        "io.acko.domain.policy.mute is not explained");
    rule.isBrokenBy(
        Sources.planted("package-info", "/** Terse. */ package io.acko.domain.policy.terse;"),
        "without a why");
    rule.failsOnNothing();
    assertThat(policies())
        .as("every policy package has a package-info")
        .allMatch(
            policy ->
                Files.isRegularFile(
                    BuildModule.DOMAIN
                        .mainSources()
                        .resolve(policy.getPackageName().replace('.', '/'))
                        .resolve("package-info.java")));
  }

  @Test
  void everyPolicyHasTest() {
    Set<String> untested =
        policies().stream()
            .filter(
                policy ->
                    !Files.isRegularFile(
                        BuildModule.DOMAIN
                            .testSources()
                            .resolve(policy.getName().replace('.', '/') + "Test.java")))
            .map(JavaClass::getSimpleName)
            .collect(Collectors.toSet());
    assertThat(untested).isEmpty();
  }
}
