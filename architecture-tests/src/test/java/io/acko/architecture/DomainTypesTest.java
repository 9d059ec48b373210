package io.acko.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Domain types are records, enums, sealed interfaces, or final classes with final fields. */
class DomainTypesTest {
  /** Sealing them would force all subtypes into one package, and no code switches over them. */
  private static final Set<String> OPEN_BY_DESIGN =
      Set.of("io.acko.domain.policy.ReconcilePolicy", "io.acko.domain.json.ApiEnum");

  /** Builders that live only inside the call that uses them. Their instance fields may change. */
  private static final Set<String> LOCAL_BUILDERS =
      Set.of(
          "PlanBuilder",
          "ClusterStatus$Builder",
          "DisruptionState$Builder",
          "KubernetesState$Builder");

  static ArchRule domainTypesAreValues(Layout layout) {
    return classes()
        .that()
        .resideInAPackage(layout.domain())
        .and()
        .doNotHaveSimpleName("package-info")
        .should(
            new ArchCondition<JavaClass>("be values") {
              @Override
              public void check(JavaClass type, ConditionEvents events) {
                fault(type)
                    .ifPresent(
                        fault ->
                            events.add(
                                SimpleConditionEvent.violated(type, type.getName() + fault)));
              }
            });
  }

  private static Optional<String> fault(JavaClass type) {
    if (type.getModifiers().contains(JavaModifier.SYNTHETIC)
        || type.isAnonymousClass()
        || type.isAnnotation()) {
      return Optional.empty();
    }
    for (JavaField field : type.getFields()) {
      boolean mayChange =
          isLocalBuilder(type) && !field.getModifiers().contains(JavaModifier.STATIC);
      if (!mayChange && !field.getModifiers().contains(JavaModifier.FINAL)) {
        return Optional.of(" has the field " + field.getName() + ", which is not final");
      }
    }
    if (type.isInterface()) {
      boolean closed = type.reflect().isSealed() || OPEN_BY_DESIGN.contains(type.getName());
      return closed ? Optional.empty() : Optional.of(" is an interface that is not sealed");
    }
    return type.isRecord() || type.isEnum() || type.getModifiers().contains(JavaModifier.FINAL)
        ? Optional.empty()
        : Optional.of(" is a class that is not final");
  }

  private static boolean isLocalBuilder(JavaClass type) {
    return LOCAL_BUILDERS.contains(type.getName().replaceAll(".*\\.", ""));
  }

  @Test
  void localBuildersExistAndAreNeverStoredInFields() {
    assertThat(Bytecode.production().stream().filter(DomainTypesTest::isLocalBuilder))
        .hasSameSizeAs(LOCAL_BUILDERS)
        .allSatisfy(builder -> assertThat(builder.getFieldsWithTypeOfSelf()).isEmpty());
  }

  @Test
  void domainTypesAreImmutableAndClosed() {
    RuleCheck rule = RuleCheck.of(DomainTypesTest::domainTypesAreValues);
    rule.holds();
    rule.isBrokenBy(
        "types",
        "domain.OpenInterface",
        "domain.OpenClass",
        "domain.ChangingClass",
        "domain.SharedCounter");
    rule.failsWithoutClasses();
  }

  @Test
  void openInterfaceExemptionIsStillNeeded() {
    assertThat(OPEN_BY_DESIGN)
        .allMatch(name -> !Bytecode.production().get(name).reflect().isSealed());
  }
}
