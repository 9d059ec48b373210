package io.acko.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.TOP_LEVEL_CLASSES;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Ports are interfaces over domain types, and classes implement them. */
class PortsTest {
  private static final Set<String> VALUES =
      Set.of("java.lang", "java.time", "java.util", "java.util.function");

  static ArchRule portsAreInterfaces(Layout layout) {
    return classes()
        .that()
        .resideInAPackage(layout.ports())
        .and()
        .areTopLevelClasses()
        .and()
        .doNotHaveSimpleName("package-info")
        .should()
        .beInterfaces()
        .andShould()
        .bePublic();
  }

  static ArchRule portsSpeakOfDomainTypes(Layout layout) {
    return classes()
        .that()
        .resideInAPackage(layout.ports())
        .and()
        .doNotHaveSimpleName("package-info")
        .should(
            new ArchCondition<JavaClass>("mention domain types only") {
              @Override
              public void check(JavaClass type, ConditionEvents events) {
                strays(type, layout)
                    .forEach(stray -> events.add(SimpleConditionEvent.violated(type, stray)));
              }
            });
  }

  /** A record would publish its collaborators through its accessors. */
  static ArchRule implementationsAreNotRecords(Layout layout) {
    return classes()
        .that()
        .implement(resideInAPackage(layout.ports()).and(TOP_LEVEL_CLASSES))
        .should()
        .notBeRecords();
  }

  private static Stream<String> strays(JavaClass type, Layout layout) {
    return type.getDirectDependenciesFromSelf().stream()
        .map(dependency -> dependency.getTargetClass().getBaseComponentType())
        .filter(
            target ->
                !layout.isIn(target, layout.domain())
                    && !layout.isIn(target, layout.ports())
                    && !VALUES.contains(target.getPackageName())
                    && !target.getName().startsWith("java.lang.runtime."))
        .map(target -> type.getName() + " -> " + Bytecode.outermost(target).getName())
        .distinct();
  }

  @Test
  void portsArePublicInterfaces() {
    RuleCheck rule = RuleCheck.of(PortsTest::portsAreInterfaces);
    rule.holds();
    rule.isBrokenBy("ports", "application.port.PortWithABody");
    rule.failsWithoutClasses();
  }

  @Test
  void portsAreImplementedByClasses() {
    RuleCheck rule = RuleCheck.of(PortsTest::implementationsAreNotRecords);
    rule.holds();
    rule.isBrokenBy("ports", "application.reconcile.ServiceAsRecord");
    rule.failsWithoutClasses();
  }

  @Test
  void portsUseOnlyDomainTypes() {
    RuleCheck rule = RuleCheck.of(PortsTest::portsSpeakOfDomainTypes);
    rule.holds();
    rule.isBrokenBy(
        "ports", "application.port.SpeaksOfALibrary", "application.port.SpeaksOfAUseCase");
    rule.failsWithoutClasses();
  }
}
