package io.acko.domain.aerospike.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.aerospike.conffile.ConfParser;
import io.acko.domain.aerospike.config.TestConfig;
import io.acko.domain.aerospike.parameter.RawRow;
import io.acko.domain.aerospike.parameter.Replacements;
import io.acko.domain.failure.Reading;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonValue;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Validates a configuration for every row of the parameter table. */
class EveryParameterValidationTest {

  static List<RawRow> community() {
    return RawRow.parameters().stream()
        .filter(row -> !row.isEnterprise() && !row.has("seed"))
        .toList();
  }

  static List<RawRow> enterprise() {
    return RawRow.parameters().stream()
        .filter(row -> row.isEnterprise() && !row.context().equals("network/tls"))
        .toList();
  }

  /** Excludes data-in-memory, which is translated for compatibility. */
  static List<RawRow> obsolete() {
    return RawRow.obsolete().stream().filter(row -> !row.name().equals("data-in-memory")).toList();
  }

  @ParameterizedTest
  @MethodSource("community")
  void rendersAndParsesValidValues(RawRow row) {
    for (String value : row.accepted()) {
      TestConfig placed = TestConfig.of(row.context(), row.name(), JsonValue.of(value));
      ConfigValidationResult review = ConfigValidations.of(placed.config());
      assertThat(ValidationFinding.errors(review.findings()))
          .as(value)
          .noneMatch(found -> isOfTheValue(found, placed, row));
      assertThat(review.conf().text()).contains("\t" + row.name() + " " + value + "\n");
      assertThat(ConfParser.parse(review.conf().text()))
          .isEqualTo(new Reading.Known<>(review.conf()));
    }
  }

  @ParameterizedTest
  @MethodSource("community")
  void reportsInvalidValuesWithValueAndFix(RawRow row) {
    for (String value : row.rejected()) {
      TestConfig placed = TestConfig.of(row.context(), row.name(), JsonValue.of(value));
      List<ValidationFinding> violations = ConfigValidations.errors(placed.config());
      assertThat(violations).as(value).anyMatch(found -> isOfTheValue(found, placed, row));
      assertThat(violations)
          .filteredOn(found -> isOfTheValue(found, placed, row))
          .allMatch(found -> found.fix().startsWith("use "))
          .allMatch(found -> value.isBlank() || mentions(found.message(), value));
    }
  }

  @ParameterizedTest
  @MethodSource("enterprise")
  void rejectsEnterpriseParameterWithAnyValue(RawRow row) {
    for (String value : List.of("0", "false", "anything")) {
      TestConfig placed = TestConfig.of(row.context(), row.name(), JsonValue.of(value));
      assertThat(ConfigValidations.errors(placed.config()))
          .anyMatch(
              found ->
                  found.path().equals(placed.path())
                      && found.message().contains("'" + row.name() + "' is Enterprise-only"));
      assertThat(ConfigValidations.of(placed.config()).conf().text())
          .doesNotContain("\t" + row.name() + " ");
    }
  }

  @ParameterizedTest
  @MethodSource("obsolete")
  @Tag("B037")
  @Tag("B038")
  @Tag("F020")
  void rejectsObsoleteParameterWithItsReplacement(RawRow row) {
    TestConfig placed = TestConfig.of(row.context(), row.name(), JsonValue.of("1"));
    assertThat(ConfigValidations.errors(placed.config()))
        .anyMatch(
            found ->
                found.path().equals(placed.path())
                    && found.message().contains("'" + row.name() + "' is obsolete")
                    && found
                        .fix()
                        .equals(Replacements.of(row.context(), row.name()).orElseThrow()));
  }

  private static boolean isOfTheValue(ValidationFinding found, TestConfig placed, RawRow row) {
    return found.path().equals(placed.path())
        && (found.message().startsWith(row.name() + " ")
            || found.message().contains("config parameter"));
  }

  private static boolean mentions(String message, String value) {
    return message.contains(value)
        || message.contains(value.substring(value.lastIndexOf(' ') + 1))
        || message.contains(value.split(" ", -1).length + " words")
        || message.contains(value.substring(0, Math.min(30, value.length())));
  }
}
