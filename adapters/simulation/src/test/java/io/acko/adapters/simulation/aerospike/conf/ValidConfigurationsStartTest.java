package io.acko.adapters.simulation.aerospike.conf;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.PropertySeed;
import io.acko.domain.aerospike.config.TestConfig;
import io.acko.domain.aerospike.parameter.RawRow;
import io.acko.domain.aerospike.validation.ConfigValidationResult;
import io.acko.domain.aerospike.validation.ConfigValidations;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonNumber;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the simulated server starts with every configuration that passes validation. */
@Tag("full")
class ValidConfigurationsStartTest {
  private static final long SEED = PropertySeed.VALUE;

  private static final List<String> ODD =
      List.of(
          "0",
          "1",
          "-1",
          "-0",
          "007",
          "1e6",
          "1E3",
          "0x10",
          "1.0",
          "1_000",
          "1K",
          "2m",
          "3G",
          "4t",
          "5P",
          "1d",
          "2H",
          "30 s",
          "1KiB",
          "18446744073709551616",
          "\u0661",
          "1\u212a",
          "true",
          "True",
          "TRUE",
          "fal\u017fe",
          "yes",
          "off",
          "any",
          "none",
          "null",
          "a b",
          " a ",
          "\u00e9",
          "a;b",
          "a:b",
          "a=b",
          "\"a\"",
          "'a'",
          "$(a)",
          "\\n",
          "%s",
          "*",
          "::1",
          "[::1]:3000");

  static List<RawRow> rows() {
    return RawRow.parameters().stream()
        .filter(row -> !row.context().equals("network/tls") && !row.has("seed"))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("rows")
  void startsWithEveryAcceptedParameterValue(RawRow row) {
    int admitted = 0;
    for (JsonValue value : values(row)) {
      ConfigValidationResult review =
          ConfigValidations.of(TestConfig.of(row.context(), row.name(), value).config());
      if (ValidationFinding.errors(review.findings()).isEmpty()) {
        admitted++;
        starts(review, value.toString());
      }
    }
    assertThat(admitted > 0).isEqualTo(!row.isEnterprise());
  }

  private static List<JsonValue> values(RawRow row) {
    List<JsonValue> values = new ArrayList<>();
    Stream.of(row.accepted(), row.rejected(), ODD)
        .flatMap(List::stream)
        .forEach(
            text -> {
              values.add(JsonValue.of(text));
              values.add(JsonArray.of(JsonValue.of(text)));
            });
    for (String number : List.of("0", "5", "1e6", "1e9", "1e19", "1e999999999", "0.5", "-1")) {
      values.add(new JsonNumber(new BigDecimal(number)));
    }
    values.add(JsonValue.of(true));
    values.add(JsonValue.of(false));
    values.add(JsonObject.EMPTY);
    values.add(JsonArray.EMPTY);
    return values;
  }

  @Test
  void startsWithAcceptedParameterCombinations() {
    System.out.println("reviewed.seed=" + SEED);
    Random random = new Random(SEED);
    List<RawRow> rows = rows().stream().filter(row -> !row.isEnterprise()).toList();
    int admitted = 0;
    for (int i = 0; i < 3000; i++) {
      JsonObject config = TestConfig.BASE;
      for (int n = random.nextInt(8); n > 0; n--) {
        RawRow row = rows.get(random.nextInt(rows.size()));
        List<String> values = row.accepted();
        JsonValue value = JsonValue.of(values.get(random.nextInt(values.size())));
        config =
            TestConfig.joined(config, TestConfig.of(row.context(), row.name(), value).config());
      }
      ConfigValidationResult review = ConfigValidations.of(config);
      if (ValidationFinding.errors(review.findings()).isEmpty()) {
        admitted++;
        starts(review, "-Dproperty.seed=%d, configuration %d".formatted(SEED, i));
      }
    }
    assertThat(admitted).isGreaterThan(300);
  }

  private static void starts(ConfigValidationResult review, String what) {
    assertThat(ServerConf.read(review.conf().text(), new UnlimitedHost()))
        .as("%s%n%s", what, review.conf().text())
        .isInstanceOf(ServerConf.ParseResult.Accepted.class);
  }
}
