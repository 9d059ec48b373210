package io.acko.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Type and package names do not contain vague words. */
class NamesTest {
  private static final Set<String> VAGUE_WORDS =
      Set.of("util", "helper", "manager", "impl", "abstract", "base", "common");

  /** Matches the word boundaries in a CamelCase name. */
  private static final Pattern WORD_BOUNDARY =
      Pattern.compile("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|[^A-Za-z0-9]+");

  /** The Kubernetes term for the owner of a field in server-side apply. */
  private static final String KUBERNETES_TERM = "FieldManager";

  static ArchRule namesAreSpecific(Layout layout) {
    return classes()
        .that()
        .resideInAPackage(layout.root() + "..")
        .should(
            new ArchCondition<JavaClass>("have no vague word in their name") {
              @Override
              public void check(JavaClass type, ConditionEvents events) {
                String below = type.getName().substring(layout.root().length() + 1);
                if (words(below).anyMatch(VAGUE_WORDS::contains)) {
                  events.add(
                      SimpleConditionEvent.violated(
                          type, type.getName() + " contains a vague word"));
                }
              }
            });
  }

  /** Returns the words of a name in lower case, with vague plurals in the singular. */
  private static Stream<String> words(String name) {
    return WORD_BOUNDARY
        .splitAsStream(name.replace(KUBERNETES_TERM, "CrdField"))
        .map(word -> word.toLowerCase(Locale.ROOT))
        .map(
            word ->
                VAGUE_WORDS.contains(word.replaceAll("s$", "")) ? word.replaceAll("s$", "") : word);
  }

  @Test
  void namesContainNoVagueWord() {
    RuleCheck rule = RuleCheck.of(NamesTest::namesAreSpecific);
    rule.holds();
    rule.isBrokenBy(
        "names", "QuantityUtils", "PodManager", "BaseStep", "common.Anything", "Outer$StepImpl");
    rule.failsWithoutClasses();
  }

  @Test
  void matchesOnlyWholeWords() {
    for (String fine :
        List.of("Database", "Baseline", "Implied", "Utility", "FieldManagerMigration")) {
      assertThat(words(fine)).as(fine).doesNotContainAnyElementsOf(VAGUE_WORDS);
    }
    for (String bad :
        List.of(
            "PodUtil",
            "FieldManagerHelper",
            "CRDHelper",
            "HelperOfPods",
            "Outer$Base",
            "a.util.B")) {
      assertThat(words(bad)).as(bad).containsAnyElementsOf(VAGUE_WORDS);
    }
  }
}
