package io.acko.domain.admission;

import io.acko.domain.aerospike.parameter.ConfigParameter;
import io.acko.domain.aerospike.parameter.EnumValueType;
import io.acko.domain.aerospike.parameter.NumberRange;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.aerospike.parameter.ValueType;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Generates random parameter values, most of them valid. */
final class ParameterValues {
  /** The version of the simulated and real servers that start with the generated specs. */
  private static final ParameterTable TABLE = ParameterTable.of(new ServerVersion(8, 1, 2));

  private final Random random;

  ParameterValues(Random random) {
    this.random = random;
  }

  /** Returns up to {@code max} random parameters of a section. */
  JsonObject section(String context, int most) {
    List<ConfigParameter> known =
        TABLE.parameters().stream().filter(one -> one.context().equals(context)).toList();
    JsonObject section = JsonObject.EMPTY;
    for (int i = random.nextInt(most + 1); i > 0; i--) {
      ConfigParameter one = known.get(random.nextInt(known.size()));
      boolean included = !one.isEnterpriseOnly() || random.nextInt(20) == 0;
      Optional<JsonValue> value = included ? value(one.type()) : Optional.empty();
      section = value.isPresent() ? section.with(one.name(), value.get()) : section;
    }
    return section;
  }

  private Optional<JsonValue> value(ValueType form) {
    return switch (form) {
      case ValueType.Bool _ -> Optional.of(JsonValue.of(random.nextBoolean()));
      case ValueType.Int(NumberRange bounds, boolean power) ->
          Optional.of(JsonValue.of((power ? bounds.min() : within(bounds)).toString()));
      case ValueType.Seconds(NumberRange bounds) ->
          Optional.of(JsonValue.of(within(bounds).toString()));
      case EnumValueType(List<String> words) ->
          Optional.of(JsonValue.of(words.get(random.nextInt(words.size()))));
      default -> Optional.empty();
    };
  }

  private BigInteger within(NumberRange bounds) {
    BigInteger least = bounds.min().max(BigInteger.ZERO);
    return switch (random.nextInt(8)) {
      case 0 -> bounds.max();
      case 1 -> bounds.max().add(BigInteger.ONE);
      case 2, 3 -> least;
      default -> least.add(BigInteger.valueOf(random.nextInt(3))).min(bounds.max());
    };
  }
}
