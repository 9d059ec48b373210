package io.acko.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ClassTree;
import com.sun.source.util.TreePathScanner;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import io.acko.domain.api.Provisional;
import io.acko.domain.api.PublicApi;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The types marked {@link PublicApi} are documented, and can be used without an internal type. */
class PublicApiTest {
  private static final Pattern ALLOWED_PACKAGES =
      Pattern.compile("(java|com\\.google\\.inject|org\\.junit)(\\..*)?");
  private static final Path PAGE = BuildModule.ROOT.resolve("bootstrap/docs/reference/java-api.md");
  private static final String TABLE_HEAD = "| Package | Type | Members |\n| --- | --- | --- |\n";

  private static final String SIGNATURES_HEAD =
      """

      ## Signatures

      Each heading is the package to import from. An indented type is nested, as in `Reading.Unknown`. The members of a provisional type are provisional too.
      A type of acko that is not listed here is internal, but you can pass its values on.
      """;

  private static final SourceRule HAS_JAVADOC =
      (source, findings) ->
          new TreePathScanner<Void, Void>() {
            @Override
            public Void visitClass(ClassTree tree, Void none) {
              if (tree.getModifiers().getAnnotations().stream()
                  .anyMatch(found -> found.getAnnotationType().toString().endsWith("PublicApi"))) {
                findings.markChecked();
                if (source.trees().getDocComment(getCurrentPath()) == null) {
                  findings.violation(source.at(tree) + " has no Javadoc");
                }
              }
              return super.visitClass(tree, none);
            }
          }.scan(source.unit(), null);

  static ArchRule apiExposesOnlyApi(Layout layout) {
    return classes()
        .that()
        .resideInAPackage(layout.root() + "..")
        .and(DescribedPredicate.describe("are supported", PublicApiTest::isApi))
        .should(
            new ArchCondition<JavaClass>("expose only supported types, the JDK, Guice and JUnit") {
              @Override
              public void check(JavaClass type, ConditionEvents events) {
                violations(type)
                    .forEach(found -> events.add(SimpleConditionEvent.violated(type, found)));
              }
            });
  }

  private static List<String> violations(JavaClass type) {
    List<String> found = new ArrayList<>();
    internal(relatedTypes(type)).forEach(name -> found.add(type.getName() + " exposes " + name));
    List<JavaMember> members = supportedMembers(type);
    for (JavaMember member : members) {
      internal(signature(member))
          .forEach(name -> found.add(member.getFullName() + " exposes " + name));
    }
    only(type).stream()
        .filter(name -> members.stream().noneMatch(member -> member.getName().equals(name)))
        .forEach(name -> found.add(type.getName() + " has no public member " + name));
    return found;
  }

  /** Returns the supertypes and the bounds, and the subtypes that a switch must name. */
  private static Stream<JavaClass> relatedTypes(JavaClass type) {
    List<JavaType> related = new ArrayList<>(type.getInterfaces());
    type.getSuperclass().ifPresent(related::add);
    related.addAll(type.getTypeParameters());
    if (type.reflect().isSealed() && !type.isEnum()) {
      related.addAll(type.getSubclasses());
    }
    return related.stream().flatMap(one -> one.getAllInvolvedRawTypes().stream());
  }

  private static Stream<JavaClass> signature(JavaMember member) {
    Stream<JavaClass> thrown =
        member instanceof JavaCodeUnit code ? code.getExceptionTypes().stream() : Stream.empty();
    return Stream.concat(member.getAllInvolvedRawTypes().stream(), thrown);
  }

  private static Stream<String> internal(Stream<JavaClass> types) {
    return types
        .map(JavaClass::getBaseComponentType)
        .filter(type -> !type.isPrimitive() && !isApi(type))
        .filter(type -> !ALLOWED_PACKAGES.matcher(type.getPackageName()).matches())
        .map(JavaClass::getName);
  }

  private static List<JavaMember> supportedMembers(JavaClass type) {
    List<String> only = only(type);
    return type.getMembers().stream()
        .filter(PublicApiTest::isVisible)
        .filter(member -> !member.isAnnotatedWith(Provisional.class))
        .filter(member -> only.isEmpty() || only.contains(member.getName()))
        .toList();
  }

  private static boolean isApi(JavaClass type) {
    return isVisible(type)
        && (type.isAnnotatedWith(PublicApi.class)
            || type.getEnclosingClass()
                .filter(outer -> isApi(outer) && only(outer).isEmpty())
                .isPresent());
  }

  private static boolean isProvisional(JavaClass type) {
    return type.isAnnotatedWith(Provisional.class)
        || type.getEnclosingClass()
            .filter(outer -> isProvisional(outer) && listed(outer).isEmpty())
            .isPresent();
  }

  /** Returns the supported and the provisional members, if the type is only partly marked. */
  private static List<String> listed(JavaClass type) {
    List<String> names = new ArrayList<>(only(type));
    type.tryGetAnnotationOfType(Provisional.class)
        .ifPresent(mark -> names.addAll(List.of(mark.only())));
    return names;
  }

  private static boolean isListed(JavaClass type, String member) {
    return listed(type).isEmpty() || listed(type).contains(member.replace("<init>", "new"));
  }

  private static boolean isVisible(HasModifiers element) {
    Set<JavaModifier> modifiers = element.getModifiers();
    return (modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED))
        && !modifiers.contains(JavaModifier.SYNTHETIC);
  }

  private static List<String> only(JavaClass type) {
    return type.tryGetAnnotationOfType(PublicApi.class)
        .map(api -> List.of(api.only()))
        .orElse(List.of());
  }

  private static String row(JavaClass type) {
    String name = type.getName().substring(type.getPackageName().length() + 1).replace('$', '.');
    String members = only(type).isEmpty() ? "All" : "`" + String.join("`, `", only(type)) + "`";
    return "| `%s` | `%s` | %s |\n".formatted(type.getPackageName(), name, members);
  }

  @Test
  void signaturesExposeOnlySupportedTypes() {
    RuleCheck rule = RuleCheck.of(PublicApiTest::apiExposesOnlyApi);
    rule.holds();
    apiExposesOnlyApi(Layout.PRODUCTION).check(Bytecode.contracts());
    rule.isBrokenBy(
        "api",
        "Exposes$InTypeArgument",
        "Exposes$AsSuperclass",
        "Exposes$InConstructor",
        "Exposes$InNestedType",
        "Exposes$InProtectedMethod",
        "Exposes$AsSubtype",
        "Exposes$OtherLibrary",
        "Exposes$MissingMember");
    rule.failsWithoutClasses();
  }

  @Test
  @Tag("full")
  void exampleUsesNoInternalApi(@TempDir Path output) {
    String classPath =
        System.getProperty("java.class.path")
            + File.pathSeparator
            + BuildModule.CONTRACTS.resolve("target/classes");
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-cp", classPath, "-d", output.toString()));
    BuildModule.files(BuildModule.EXAMPLE.resolve("src"), ".java")
        .forEach(file -> arguments.add(file.toString()));
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    assertThat(compiler.run(null, null, null, arguments.toArray(String[]::new))).isZero();

    assertThat(internalUses(new ClassFileImporter().importPath(output))).isEmpty();
    assertThat(internalUses(Bytecode.of(BuildModule.BOOTSTRAP)))
        .contains("io.acko.adapters.wiring.Injectors", "io.acko.bootstrap.Main.commandLine");
  }

  /** Returns the internal types and members of this project that some classes use. */
  private static List<String> internalUses(JavaClasses users) {
    Map<String, JavaClass> ours =
        Stream.concat(Bytecode.production().stream(), Bytecode.contracts().stream())
            .collect(toMap(JavaClass::getName, type -> type));
    List<String> found = new ArrayList<>();
    for (JavaClass user : users) {
      for (Dependency dependency : user.getDirectDependenciesFromSelf()) {
        JavaClass type = ours.get(dependency.getTargetClass().getName());
        if (type != null && !isApi(type) && !isProvisional(type)) {
          found.add(type.getName());
        }
      }
      for (JavaAccess<?> access : user.getAccessesFromSelf()) {
        JavaClass type = ours.get(access.getTargetOwner().getName());
        if (type != null && !isListed(type, access.getName())) {
          found.add(type.getName() + "." + access.getName());
        }
      }
    }
    return found;
  }

  @Test
  void markedTypesHaveJavadoc() {
    HAS_JAVADOC.holdsIn(Sources.containing("@PublicApi"));
    HAS_JAVADOC.isBrokenBy(
        Sources.planted("Bare", "@io.acko.domain.api.PublicApi class Bare {}"), "has no Javadoc");
    HAS_JAVADOC.failsOnNothing();
  }

  @Test
  void referencePageListsTheMarkedTypes() throws IOException {
    String rows =
        Stream.concat(Bytecode.production().stream(), Bytecode.contracts().stream())
            .filter(type -> type.isAnnotatedWith(PublicApi.class))
            .sorted(Comparator.comparing(JavaClass::getName))
            .map(PublicApiTest::row)
            .collect(joining());
    String page = BuildModule.read(PAGE);
    String expected =
        page.substring(0, page.indexOf(TABLE_HEAD))
            + TABLE_HEAD
            + rows
            + SIGNATURES_HEAD
            + ApiSignatures.markdown();
    if (Boolean.getBoolean("pages.write")) {
      Files.writeString(PAGE, expected);
    }
    assertThat(BuildModule.read(PAGE))
        .as("%s is out of date; regenerate it with -Dpages.write=true", PAGE)
        .isEqualTo(expected);
  }
}
