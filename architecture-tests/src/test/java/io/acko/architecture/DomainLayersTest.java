package io.acko.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The top-level packages of the domain are layers: each may use only those listed before it. */
class DomainLayersTest {
  private static final List<String> LAYERS =
      List.of(
          "api",
          "json",
          "failure",
          "breaker",
          "placement",
          "spec",
          "status",
          "aerospike",
          "observation",
          "plan",
          "state",
          "capacity",
          "disruption",
          "admission",
          "pod",
          "manifest",
          "policy",
          "reconcile",
          "backup");

  static ArchRule packagesUseOnlyLowerLayers(Layout layout) {
    return classes()
        .that()
        .resideInAPackage(layout.domain())
        .and()
        .doNotHaveSimpleName("package-info")
        .should(
            new ArchCondition<JavaClass>("be in one of " + LAYERS + " and use no later one") {
              @Override
              public void check(JavaClass type, ConditionEvents events) {
                int layer = layerOf(type, layout);
                if (layer < 0) {
                  events.add(
                      SimpleConditionEvent.violated(type, type.getName() + " is in no layer"));
                  return;
                }
                for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                  JavaClass target = dependency.getTargetClass();
                  if (layerOf(target, layout) > layer) {
                    events.add(
                        SimpleConditionEvent.violated(
                            type,
                            type.getName() + " uses the higher layer " + target.getPackageName()));
                  }
                }
              }
            });
  }

  /** Returns the index in {@link #LAYERS}, or -1 for a class outside them. */
  private static int layerOf(JavaClass type, Layout layout) {
    String prefix = layout.root() + ".domain.";
    String name = type.getPackageName();
    return name.startsWith(prefix)
        ? LAYERS.indexOf(name.substring(prefix.length()).split("\\.")[0])
        : -1;
  }

  @Test
  void domainPackagesUseOnlyLowerLayers() {
    RuleCheck rule = RuleCheck.of(DomainLayersTest::packagesUseOnlyLowerLayers);
    rule.holds();
    rule.isBrokenBy("layers", "domain.json.UsesPolicy", "domain.misc.Unlisted");
    rule.failsWithoutClasses();
  }

  @Test
  void everyListedLayerExists() {
    assertThat(
            Bytecode.production().stream()
                .map(type -> layerOf(type, Layout.PRODUCTION))
                .filter(layer -> layer >= 0)
                .distinct())
        .hasSameSizeAs(LAYERS);
  }
}
