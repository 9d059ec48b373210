package io.acko.domain.aerospike.validation;

import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.Optional;

/** Validates configurations for a cluster of three pods. */
public final class ConfigValidations {
  private ConfigValidations() {}

  public static ConfigValidationResult of(JsonObject config) {
    return of(config, 3, ServerVersion.NEWEST);
  }

  public static ConfigValidationResult of(JsonObject config, int size, ServerVersion version) {
    ParameterTable table = ParameterTable.of(version);
    return ConfigValidationResult.of(
        EffectiveConfig.of(Optional.of(config), "demo", table), size, table);
  }

  static List<ValidationFinding> errors(JsonObject config) {
    return ValidationFinding.errors(of(config).findings());
  }
}
