package io.acko.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAnnotation;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Tags;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.commons.annotation.Testable;

/**
 * Every test belongs to exactly one tier: the one that its tag names, or else the default one. A
 * test that no build would run belongs to none. Every test also belongs to exactly one part of the
 * release gate. Only the end-to-end suite runs in jobs of its own instead.
 */
@Tag("full")
class TestTiersTest {
  private static final Set<String> TIER_TAGS = Set.of("full", "nightly");

  /** The IDs in faults-of-other-operators.md. */
  private static final Pattern FAULT_TAGS = Pattern.compile("[BF]\\d{3}");

  private static final List<GatePart> PARTS = GatePart.all();

  /** A test method as it runs in one concrete class. */
  private record TestCase(JavaClass type, JavaMethod method) {

    Optional<String> violation() {
      return tagProblem()
          .or(this::reasonItNeverRuns)
          .or(this::partProblem)
          .map(problem -> type.getName() + "." + method.getName() + " " + problem);
    }

    private Optional<String> tagProblem() {
      Set<String> tags = tags();
      if (tags.containsAll(TIER_TAGS)) {
        return Optional.of("is in two tiers; keep one of the tags full and nightly");
      }
      return tags.stream()
          .filter(tag -> !TIER_TAGS.contains(tag) && !FAULT_TAGS.matcher(tag).matches())
          .filter(tag -> PARTS.stream().noneMatch(part -> part.usesTag(tag)))
          .map(tag -> "has the unknown tag " + tag + "; use a tag of .ci/parts or none")
          .findFirst();
    }

    private Optional<String> reasonItNeverRuns() {
      if (annotations().anyMatch(found -> found.getRawType().isEquivalentTo(Disabled.class))) {
        return Optional.of("is disabled; fix or delete it");
      }
      if (method.getModifiers().contains(JavaModifier.PRIVATE)
          || method.getModifiers().contains(JavaModifier.STATIC)) {
        return Optional.of("never runs; it must not be private or static");
      }
      if (!type.isTopLevelClass() && !(type.isInnerClass() && type.isAnnotatedWith(Nested.class))) {
        return Optional.of("never runs; make its class an inner class with @Nested");
      }
      String name = Bytecode.outermost(type).getName();
      if (name.matches("io\\.acko\\.bootstrap\\..*(IT|E2E)")) {
        return tags().stream().anyMatch(TIER_TAGS::contains)
            ? Optional.empty()
            : Optional.of("cannot run in the default tier; tag it full or nightly");
      }
      return name.endsWith("Test")
          ? Optional.empty()
          : Optional.of("never runs; end its class name with Test");
    }

    private Optional<String> partProblem() {
      List<GatePart> parts = parts();
      if (parts.size() != 1) {
        List<String> names = parts.stream().map(GatePart::name).toList();
        return Optional.of("is in the parts " + names + " of .ci/parts; tag it for exactly one");
      }
      GatePart part = parts.getFirst();
      return Bytecode.outermost(type).getName().endsWith("IT") && !part.runsIntegrationTests()
          ? Optional.of("never runs; the part " + part.name() + " stops before packaging")
          : Optional.empty();
    }

    List<GatePart> parts() {
      Set<String> tags = tags();
      return PARTS.stream().filter(part -> part.selects(tags)).toList();
    }

    private Set<String> tags() {
      return annotations().flatMap(TestTiersTest::tagsOf).collect(Collectors.toSet());
    }

    private Stream<JavaAnnotation<?>> annotations() {
      return Stream.concat(method.getAnnotations().stream(), inheritedAnnotations(type));
    }
  }

  private static Stream<JavaAnnotation<?>> inheritedAnnotations(JavaClass type) {
    return Stream.concat(
        type.getAllClassesSelfIsAssignableTo().stream()
            .flatMap(parent -> parent.getAnnotations().stream()),
        type.getEnclosingClass().stream().flatMap(TestTiersTest::inheritedAnnotations));
  }

  /** Returns the tags that an annotation sets, also through the project's own annotations. */
  private static Stream<String> tagsOf(JavaAnnotation<?> annotation) {
    JavaClass type = annotation.getRawType();
    if (type.isEquivalentTo(Tag.class)) {
      return Stream.of(annotation.as(Tag.class).value());
    }
    if (type.isEquivalentTo(Tags.class)) {
      return Arrays.stream(annotation.as(Tags.class).value()).map(Tag::value);
    }
    return type.getName().startsWith("io.acko.")
        ? type.getAnnotations().stream().flatMap(TestTiersTest::tagsOf)
        : Stream.empty();
  }

  private static List<TestCase> testCases(JavaClasses classes) {
    return classes.stream()
        .filter(type -> !type.getModifiers().contains(JavaModifier.ABSTRACT))
        .flatMap(
            type ->
                type.getAllMethods().stream()
                    .filter(method -> method.isMetaAnnotatedWith(Testable.class))
                    .map(method -> new TestCase(type, method)))
        .toList();
  }

  private static List<String> violations(List<TestCase> tests) {
    return tests.stream().flatMap(test -> test.violation().stream()).toList();
  }

  @Test
  void everyTestBelongsToExactlyOneTierAndPart() {
    List<TestCase> tests = testCases(Bytecode.tests());

    assertThat(tests)
        .as("tests with the tag of @WithControlPlane")
        .filteredOn(test -> test.tags().contains("control-plane"))
        .hasSizeGreaterThan(100);
    assertThat(violations(tests)).isEmpty();
    assertThat(tests.stream().flatMap(test -> test.parts().stream()).distinct())
        .as("parts that have a test")
        .containsExactlyInAnyOrderElementsOf(
            PARTS.stream().filter(part -> !part.tags().isEmpty()).toList());
  }

  @Test
  void workflowsRunTheParts() {
    assertThat(partsOf("nightly.yaml"))
        .containsExactlyElementsOf(PARTS.stream().map(GatePart::name).toList());
    assertThat(partsOf("ci.yaml"))
        .containsExactlyElementsOf(
            PARTS.stream().filter(GatePart::runsFullTier).map(GatePart::name).toList());
  }

  private static List<String> partsOf(String workflow) {
    String text = BuildModule.read(BuildModule.ROOT.resolve(".github/workflows").resolve(workflow));
    return Pattern.compile("part: \\[(.*)]")
        .matcher(text)
        .results()
        .flatMap(list -> Stream.of(list.group(1).split(", ")))
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          two tiers    | @Tag("full") class ATest { @Tag("nightly") @Test void a() {} }
          two tiers    | @Tag("nightly") class ATest extends FullContract {}
          two tiers    | @Full class ATest { @Nested class B { @Tag("nightly") @Test void a() {} } }
          unknown tag  | class ATest { @Tag("B001") @Tag("slow") @RepeatedTest(2) void a() {} }
          is disabled  | @Disabled class ATest { @Test void a() {} }
          private      | class ATest { @Test private void a() {} }
          @Nested      | class ATest { class B { @Test void a() {} } }
          class name   | class ACheck extends FullContract {}
          default tier | class AnIT { @Test void a() {} }
          exactly one  | @Tag("nightly") @Tag("seeds") class ATest { @Tag("crashes") @Test void a() {} }
          exactly one  | @Tag("seeds") class ATest { @Test void a() {} }
          packaging    | @Tag("nightly") class AnIT { @Test void a() {} }
          """)
  void detects(String problem, String source, @TempDir Path directory) throws IOException {
    String header =
        """
        package io.acko.bootstrap.planted;
        import org.junit.jupiter.api.*;
        @Tag("full") @interface Full {}
        @Full abstract class FullContract { @Test void a() {} }
        """;
    Path file = Files.writeString(directory.resolve("Planted.java"), header + source);
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, file.toString()))
        .isZero();

    assertThat(violations(testCases(new ClassFileImporter().importPath(directory))))
        .singleElement()
        .asString()
        .contains(problem);
  }
}
