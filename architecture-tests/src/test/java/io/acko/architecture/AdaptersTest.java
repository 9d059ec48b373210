package io.acko.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import io.acko.application.usecase.AdmitResource;
import io.acko.application.usecase.EditCluster;
import io.acko.application.usecase.EditResult;
import io.acko.application.usecase.ForceRetry;
import io.acko.application.usecase.PauseEdit;
import io.acko.application.usecase.PlanCluster;
import io.acko.application.usecase.ReconcileBackup;
import io.acko.application.usecase.ReconcileCluster;
import io.acko.application.usecase.RestartEdit;
import io.acko.application.usecase.SpecEdit;
import io.acko.application.usecase.UnpauseEdit;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Adapters depend on ports and shared libraries, and are used only through their entry types. */
class AdaptersTest {
  /**
   * The libraries among the adapters: the CRD wire format, text and file handling for users, and
   * the wiring of the core.
   */
  private static final Set<String> SHARED = Set.of("crd", "ui", "wiring");

  /** The adapter that runs in the database pods, whose small heap has no room for Guice. */
  private static final String WITHOUT_GUICE = "pod";

  /** The application packages, besides the ports, that an adapter may use. */
  private static final Map<String, Set<String>> ALLOWED_PACKAGES =
      Map.of(
          "cli",
          Set.of("plan"),
          "pod",
          Set.of("pod.."),
          "simulation",
          Set.of("pod..", "queue", "reconcile"),
          "wiring",
          Set.of("observer"));

  /** The use cases that an adapter may call. Only the simulator drives a reconcile itself. */
  private static final Map<String, Set<Class<?>>> ALLOWED_USE_CASES =
      Map.of(
          "cli",
          Set.of(
              EditCluster.class,
              EditResult.class,
              ForceRetry.class,
              PauseEdit.class,
              PlanCluster.class,
              RestartEdit.class,
              UnpauseEdit.class,
              SpecEdit.class),
          "ui",
          Set.of(AdmitResource.class),
          "webhook",
          Set.of(AdmitResource.class),
          "wiring",
          Set.of(ReconcileCluster.class),
          "simulation",
          Set.of(ReconcileCluster.class, ReconcileBackup.class, ForceRetry.class));

  /** The types, besides its Guice module, that code outside an adapter may use. */
  private static final Map<String, Set<String>> ENTRY_TYPES =
      Map.of(
          "cli",
              Set.of(
                  "ClusterConnector",
                  "CliServices",
                  "Commands",
                  "Installer",
                  "PlanSimulator",
                  "SimulatedChange"),
          "kubernetes",
              Set.of(
                  "ClusterWatch",
                  "ChangeListener",
                  "KubernetesSession",
                  "KubernetesSettings",
                  "LeaderElection",
                  "RequestMetrics",
                  "WebhookInstaller"),
          "observability",
              Set.of(
                  "ApiRequests",
                  "BackupCache",
                  "UnreadableObjects",
                  "HealthCheck",
                  "TelemetryEndpoint",
                  "WatchAges",
                  "MonitoringAssets"),
          "pod", Set.of("AgentInstaller"),
          "simulation", Set.of("OperatorProcess", "PlanSimulation", "SimulateCommand", "EventLog"),
          "statuspage", Set.of("Overview", "StatusPageServer"),
          "webhook", Set.of("CertificateProvisioner", "WebhookServer", "WebhookSettings"));

  static ArchRule adaptersDoNotKnowEachOther(Layout layout) {
    return adapterRule(
        layout,
        "depend on no other adapter",
        (type, target) -> {
          String other = layout.adapterOf(target);
          return other.isEmpty() || SHARED.contains(other) || other.equals(layout.adapterOf(type));
        });
  }

  static ArchRule adaptersReachTheCoreThroughPorts(Layout layout) {
    return adapterRule(
        layout,
        "reach the application through ports",
        (type, target) -> {
          if (!layout.isIn(target, layout.application()) || layout.isIn(target, layout.ports())) {
            return true;
          }
          String adapter = layout.adapterOf(type);
          String prefix = layout.root() + ".application.";
          return ALLOWED_PACKAGES.getOrDefault(adapter, Set.of()).stream()
                  .anyMatch(name -> layout.isIn(target, prefix + name))
              || ALLOWED_USE_CASES.getOrDefault(adapter, Set.of()).stream()
                  .map(useCase -> prefix + "usecase." + useCase.getSimpleName())
                  .anyMatch(Bytecode.outermost(target).getName()::equals);
        });
  }

  static ArchRule adaptersDoNotKnowBootstrap(Layout layout) {
    return adapterRule(
        layout, "not depend on bootstrap", (_, target) -> !layout.isIn(target, layout.bootstrap()));
  }

  static ArchRule adaptersAreUsedThroughEntryTypes(Layout layout) {
    return rule(
        layout.root() + "..",
        "use only the module and the entry types of an adapter",
        (type, target) ->
            !needsEntryType(layout, type, target)
                || ENTRY_TYPES
                    .getOrDefault(layout.adapterOf(target), Set.of())
                    .contains(Bytecode.outermost(target).getSimpleName()));
  }

  private static boolean needsEntryType(Layout layout, JavaClass type, JavaClass target) {
    String adapter = layout.adapterOf(target);
    return !adapter.isEmpty()
        && !SHARED.contains(adapter)
        && !adapter.equals(layout.adapterOf(type))
        && !isModule(target);
  }

  static ArchRule onlyBootstrapSeesSeveralAdapters(Layout layout) {
    return classes()
        .that()
        .resideOutsideOfPackage(layout.bootstrap())
        .should(
            new ArchCondition<JavaClass>("see at most one adapter besides the shared libraries") {
              @Override
              public void check(JavaClass type, ConditionEvents events) {
                Set<String> seen = new TreeSet<>();
                for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                  seen.add(layout.adapterOf(dependency.getTargetClass().getBaseComponentType()));
                }
                seen.add(layout.adapterOf(type));
                seen.remove("");
                seen.removeAll(SHARED);
                if (seen.size() > 1) {
                  events.add(SimpleConditionEvent.violated(type, type.getName() + " sees " + seen));
                }
              }
            });
  }

  private interface Permission {
    boolean permits(JavaClass type, JavaClass target);
  }

  private static ArchRule adapterRule(Layout layout, String text, Permission permission) {
    return rule(layout.adapters(), text, permission);
  }

  private static ArchRule rule(String packages, String text, Permission permission) {
    return classes()
        .that()
        .resideInAPackage(packages)
        .should(
            new ArchCondition<JavaClass>(text) {
              @Override
              public void check(JavaClass type, ConditionEvents events) {
                type.getDirectDependenciesFromSelf().stream()
                    .filter(
                        dependency ->
                            !permission.permits(
                                type, dependency.getTargetClass().getBaseComponentType()))
                    .forEach(
                        dependency ->
                            events.add(
                                SimpleConditionEvent.violated(type, dependency.getDescription())));
              }
            });
  }

  private static boolean isPublicTopLevel(JavaClass type) {
    return type.isTopLevelClass() && type.getModifiers().contains(JavaModifier.PUBLIC);
  }

  private static boolean isModule(JavaClass type) {
    return type.getSimpleName().endsWith("Module");
  }

  @Test
  void adaptersNeverDependOnEachOtherExceptOnSharedLibraries() {
    RuleCheck rule = RuleCheck.of(AdaptersTest::adaptersDoNotKnowEachOther);
    rule.holds();
    rule.isBrokenBy("adapters", "adapters.webhook.KnowsAnotherAdapter");
    rule.failsWithoutClasses();
  }

  @Test
  void adaptersReachTheCoreThroughPortsOnly() {
    RuleCheck rule = RuleCheck.of(AdaptersTest::adaptersReachTheCoreThroughPorts);
    rule.holds();
    rule.isBrokenBy(
        "adapters", "adapters.kubernetes.DrivesThePass", "adapters.webhook.CallsReconcileCluster");
    rule.failsWithoutClasses();
  }

  @Test
  void adaptersDoNotDependOnBootstrap() {
    RuleCheck rule = RuleCheck.of(AdaptersTest::adaptersDoNotKnowBootstrap);
    rule.holds();
    rule.isBrokenBy("adapters", "adapters.kubernetes.KnowsBootstrap");
    rule.failsWithoutClasses();
  }

  @Test
  void onlyModulesAndEntryTypesAreUsedFromOutside() {
    RuleCheck rule = RuleCheck.of(AdaptersTest::adaptersAreUsedThroughEntryTypes);
    rule.holds();
    rule.isBrokenBy("adapters", "bootstrap.UsesInternalType");
    rule.failsWithoutClasses();
  }

  @Test
  void everyDeclaredEntryTypeIsUsed() {
    Layout layout = Layout.PRODUCTION;
    Map<String, Set<String>> used =
        Bytecode.production().stream()
            .flatMap(
                type ->
                    type.getDirectDependenciesFromSelf().stream()
                        .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                        .filter(target -> needsEntryType(layout, type, target)))
            .collect(
                Collectors.groupingBy(
                    layout::adapterOf,
                    Collectors.mapping(
                        target -> Bytecode.outermost(target).getSimpleName(), Collectors.toSet())));
    assertThat(used).isEqualTo(ENTRY_TYPES);
  }

  @Test
  void testKitAndContractsAreOnlyTestDependencies() {
    Pattern outsideTests =
        Pattern.compile(
            "acko-(?:adapter-testkit|port-contracts)(?:(?!<scope>test</scope>).)*?</dependency>",
            Pattern.DOTALL);
    for (BuildModule module : BuildModule.values()) {
      assertThat(BuildModule.read(module.pom()))
          .as(module.name())
          .doesNotContainPattern(outsideTests);
    }
    assertThat("<artifactId>acko-adapter-testkit</artifactId></dependency>")
        .containsPattern(outsideTests);
  }

  @Test
  void everyAdapterHasOneGuiceModule() {
    assertThat(adaptersWithoutOneModule(Layout.PRODUCTION, Bytecode.production())).isEmpty();
    assertThat(adaptersWithoutOneModule(Layout.planted("adapters"), Bytecode.planted("adapters")))
        .contains("kubernetes", "observability")
        .doesNotContain("aerospike");
  }

  @Test
  void onlyBootstrapSeesMoreThanOneAdapter() {
    RuleCheck rule = RuleCheck.of(AdaptersTest::onlyBootstrapSeesSeveralAdapters);
    rule.holds();
    rule.isBrokenBy("adapters", "adapters.crd.SeesTwo");
    rule.failsWithoutClasses();
  }

  private static Set<String> adaptersWithoutOneModule(Layout layout, JavaClasses classes) {
    Map<String, Long> modules =
        classes.stream()
            .filter(type -> isPublicTopLevel(type) && isModule(type))
            .collect(Collectors.groupingBy(layout::adapterOf, Collectors.counting()));
    return BuildModule.adapters().stream()
        .map(BuildModule::adapter)
        .filter(adapter -> !SHARED.contains(adapter))
        .filter(
            adapter -> modules.getOrDefault(adapter, 0L) != (adapter.equals(WITHOUT_GUICE) ? 0 : 1))
        .collect(Collectors.toSet());
  }
}
