package io.acko.domain.aerospike.diff;

import io.acko.domain.Doc;
import io.acko.domain.aerospike.config.TestConfig;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.aerospike.validation.ConfigValidations;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import java.util.List;

/** Builds and compares variants of the base configuration. */
final class Changes {
  static final ParameterTable TABLE = ParameterTable.of(ServerVersion.NEWEST);

  private Changes() {}

  static ConfigChangeSet between(JsonObject before, JsonObject after) {
    return ConfigDiff.between(
        ConfigValidations.of(before).conf(), ConfigValidations.of(after).conf(), TABLE);
  }

  /** Returns the base configuration with a change applied to its namespace. */
  static JsonObject namespace(String change) {
    JsonObject namespace = TestConfig.BASE.list("namespaces").maps().getFirst();
    return TestConfig.BASE.with("namespaces", JsonArray.of(namespace.overlaidBy(Doc.of(change))));
  }

  static JsonObject file(String change) {
    return TestConfig.BASE.overlaidBy(Doc.of(change));
  }

  static List<String> commands(ConfigChangeSet change) {
    return change.commands().stream().map(SetConfigCommand::text).toList();
  }
}
