package io.acko.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The domain and the application depend only on the JDK, and are deterministic. */
class CoreDependsOnNothingTest {
  private static final Set<String> JAVA_BASE = exports("java.base"::equals);
  private static final Set<String> JDK = exports(name -> name.startsWith("java."));
  private static final String NULLNESS = "org.jspecify.annotations";

  /** Packages for files, networking, threads, logging and randomness. */
  private static final Pattern IMPURE_PACKAGE =
      Pattern.compile(
          "java\\.(io|net|nio\\.file|nio\\.channels|util\\.concurrent|util\\.logging|util\\.random"
              + "|util\\.prefs|lang\\.management|sql|rmi)(\\..*)?");

  /** Impure types in packages that are otherwise allowed. */
  private static final Set<String> IMPURE_TYPES =
      Set.of(
          "java.lang.Thread",
          "java.lang.ThreadLocal",
          "java.lang.InheritableThreadLocal",
          "java.lang.Process",
          "java.lang.ProcessBuilder",
          "java.lang.ProcessHandle",
          "java.lang.Runtime",
          "java.lang.System$Logger",
          "java.security.SecureRandom",
          "java.time.Clock",
          "java.time.InstantSource",
          "java.util.Random",
          "java.util.SplittableRandom",
          "java.util.Scanner",
          "java.util.ServiceLoader",
          "java.util.Timer",
          "java.util.TimerTask");

  /** Impure methods of types that are otherwise allowed. */
  private static final Pattern IMPURE_CALL =
      Pattern.compile(
          "java\\.lang\\.System\\.(?!arraycopy$).*"
              + "|java\\.lang\\.Math\\.random"
              + "|java\\.lang\\.Object\\.(wait|notify|notifyAll)"
              + "|java\\.time\\..*\\.now"
              + "|java\\.time\\.ZoneId\\.systemDefault"
              + "|java\\.util\\.TimeZone\\.getDefault"
              + "|java\\.util\\.UUID\\.randomUUID"
              + "|java\\.util\\.Collections\\.shuffle"
              + "|java\\..*\\.(parallel|parallelStream)"
              + "|java\\.lang\\.Integer\\.getInteger"
              + "|java\\.lang\\.Long\\.getLong"
              + "|java\\.lang\\.Boolean\\.getBoolean");

  /** The only class that may read a stream: the scripts in the domain's jar are constants. */
  private static final String SCRIPT_LOADER = "io.acko.domain.manifest.ShellScript";

  private static final Set<String> SCRIPT_LOADER_TYPES =
      Set.of("java.io.InputStream", "java.io.IOException", "java.io.UncheckedIOException");

  static ArchRule domainNeedsJavaBaseOnly(Layout layout) {
    return classes()
        .that()
        .resideInAPackage(layout.domain())
        .should()
        .onlyDependOnClassesThat(
            describe(
                "belong to the domain or to java.base",
                type ->
                    layout.isIn(type, layout.domain())
                        || JAVA_BASE.contains(type.getPackageName())
                        || type.getPackageName().equals(NULLNESS)));
  }

  static ArchRule applicationNeedsDomainAndJdkOnly(Layout layout) {
    return classes()
        .that()
        .resideInAPackage(layout.application())
        .should()
        .onlyDependOnClassesThat(
            describe(
                "belong to the core or to the JDK",
                type ->
                    layout.isIn(type, layout.domain())
                        || layout.isIn(type, layout.application())
                        || JDK.contains(type.getPackageName())
                        || type.getPackageName().equals(NULLNESS)));
  }

  static ArchRule coreIsPure(Layout layout) {
    return classes()
        .that()
        .resideInAnyPackage(layout.domain(), layout.application())
        .should(bePure());
  }

  private static ArchCondition<JavaClass> bePure() {
    return new ArchCondition<>(
        "use no clock, randomness, thread, file, network, log or environment") {
      @Override
      public void check(JavaClass type, ConditionEvents events) {
        type.getDirectDependenciesFromSelf().stream()
            .filter(dependency -> isImpure(dependency))
            .map(Dependency::getDescription)
            .forEach(found -> events.add(SimpleConditionEvent.violated(type, found)));
        type.getAccessesFromSelf().stream()
            .filter(access -> isImpure(access))
            .map(JavaAccess::getDescription)
            .forEach(found -> events.add(SimpleConditionEvent.violated(type, found)));
      }
    };
  }

  private static boolean isImpure(Dependency dependency) {
    JavaClass target = dependency.getTargetClass().getBaseComponentType();
    if (dependency.getOriginClass().getName().equals(SCRIPT_LOADER)
        && SCRIPT_LOADER_TYPES.contains(target.getName())) {
      return false;
    }
    return IMPURE_PACKAGE.matcher(target.getPackageName()).matches()
        || IMPURE_TYPES.contains(target.getName());
  }

  private static boolean isImpure(JavaAccess<?> access) {
    AccessTarget target = access.getTarget();
    return IMPURE_CALL.matcher(target.getOwner().getName() + "." + target.getName()).matches();
  }

  private static DescribedPredicate<JavaClass> describe(String text, Predicate<JavaClass> test) {
    return DescribedPredicate.describe(text, type -> test.test(type.getBaseComponentType()));
  }

  private static Set<String> exports(Predicate<String> module) {
    return ModuleFinder.ofSystem().findAll().stream()
        .map(ModuleReference::descriptor)
        .filter(descriptor -> module.test(descriptor.name()))
        .flatMap(descriptor -> descriptor.exports().stream())
        .filter(exported -> !exported.isQualified())
        .map(ModuleDescriptor.Exports::source)
        .collect(Collectors.toSet());
  }

  @Test
  void domainDependsOnJavaBaseAndItself() {
    RuleCheck rule = RuleCheck.of(CoreDependsOnNothingTest::domainNeedsJavaBaseOnly);
    rule.holds();
    rule.isBrokenBy("core", "domain.SpeaksSql", "domain.KnowsItsUseCase", "domain.ReadsInternals");
    rule.failsWithoutClasses();
  }

  @Test
  void applicationDependsOnDomainAndJdk() {
    RuleCheck rule = RuleCheck.of(CoreDependsOnNothingTest::applicationNeedsDomainAndJdkOnly);
    rule.holds();
    rule.isBrokenBy("core", "application.KnowsGuice", "application.KnowsAnAdapter");
    rule.failsWithoutClasses();
  }

  @Test
  void coreHasNoSideEffects() {
    RuleCheck rule = RuleCheck.of(CoreDependsOnNothingTest::coreIsPure);
    rule.holds();
    rule.isBrokenBy(
        "core",
        "domain.AsksTheTime",
        "domain.HandsTheClockOn",
        "domain.TakesAClock",
        "domain.DrawsLots",
        "domain.DrawsAnIdentity",
        "domain.ReadsTheEnvironment",
        "domain.Prints",
        "application.StartsAThread",
        "application.OpensAFile",
        "application.OpensASocket",
        "application.Logs");
    rule.failsWithoutClasses();
  }

  @Test
  void compilerLimitsDomainToJavaBase() {
    String pom = BuildModule.read(BuildModule.DOMAIN.pom()).replaceAll("\\s+", "");
    assertThat(pom)
        .contains("<id>default-compile</id>")
        .containsPattern("<arg>--limit-modules</arg>(<!--.*?-->)?<arg>java\\.base</arg>");
    // The dependencies of a Maven plugin are not on the class path of the domain.
    assertThat(pom.replaceAll("<plugin>.*?</plugin>", ""))
        .doesNotContain("<scope>compile</scope>", "<dependencies>");
  }
}
