package io.acko.domain.aerospike.parameter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks against all parameter tables that no real name counts as a misspelling. */
class ObviousMisspellingTest {
  private static final List<ParameterTable> TABLES =
      ParameterTable.versions().stream().map(ParameterTable::of).toList();

  @Test
  void noTableRefusesASettingOfAnotherVersion() {
    for (ParameterTable table : TABLES) {
      for (String context : contexts()) {
        assertThat(namesIn(context)).noneMatch(name -> table.isObviousMisspelling(context, name));
      }
    }
  }

  /** Covers the settings that were added in a patch release, or before the oldest table. */
  @Test
  void noSettingWouldHaveBeenRefusedWhenItWasAdded() {
    // None of these was added last. The first two are older than sindex-stage-size and sindex-type.
    // The others are the singular and the plural name of the same section.
    assertThat(contexts().stream().flatMap(context -> refusedIfAddedLast(namesIn(context))))
        .containsExactlyInAnyOrder(
            "index-stage-size", "index-type", "namespace", "namespaces", "set", "sets");
  }

  @Test
  void noChoiceOrLoggingContextWouldHaveBeenRefusedWhenItWasAdded() {
    for (ParameterTable table : TABLES) {
      for (ConfigParameter parameter : table.parameters()) {
        if (parameter.type() instanceof EnumValueType(var values)) {
          assertThat(refusedIfAddedLast(values)).isEmpty();
        } else if (parameter.type() instanceof LogLevelValueType(var levels, var contexts)) {
          assertThat(refusedIfAddedLast(levels)).isEmpty();
          // The context index resembles sindex, but every supported server has both.
          assertThat(refusedIfAddedLast(contexts)).containsExactly("index");
        }
      }
    }
  }

  private static Stream<String> refusedIfAddedLast(List<String> names) {
    return names.stream()
        .filter(
            name ->
                NameSuggestions.isObviousMisspelling(
                    name, names.stream().filter(other -> !other.equals(name)).toList()));
  }

  private static List<String> namesIn(String context) {
    return TABLES.stream().flatMap(table -> table.namesIn(context).stream()).distinct().toList();
  }

  private static List<String> contexts() {
    return TABLES.stream()
        .flatMap(
            table ->
                Stream.concat(
                    table.parameters().stream().map(ConfigParameter::context),
                    table.sections().stream().map(ConfigSectionDefinition::context)))
        .distinct()
        .toList();
  }
}
