package io.acko.domain.aerospike.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.config.TestConfig;
import io.acko.domain.aerospike.info.CommitLevel;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.aerospike.parameter.ConfigParameter;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.aerospike.parameter.RawRow;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.aerospike.validation.ConfigValidations;
import io.acko.domain.json.JsonValue;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The impact of changing each parameter matches its row in the parameter table. */
class EveryParameterChangeTest {
  private static final ParameterTable TABLE = ParameterTable.of(new ServerVersion(8, 1, 2, 2));

  static List<RawRow> community() {
    return RawRow.parameters().stream()
        .filter(row -> !row.isEnterprise() && !row.has("seed") && !row.has("required"))
        .toList();
  }

  static List<RawRow> required() {
    return RawRow.parameters().stream().filter(row -> row.has("required")).toList();
  }

  @ParameterizedTest
  @MethodSource("community")
  void impactMatchesRow(RawRow row) {
    String one = row.accepted().get(0);
    String other = row.accepted().get(1);
    ConfigChangeSet change = between(conf(row, one), conf(row, other));
    assertThat(change.impact()).isEqualTo(expected(row));
    if (change.impact() == ChangeImpact.DYNAMIC && !row.form().equals("log-level")) {
      assertThat(change.commands())
          .singleElement()
          .extracting(SetConfigCommand::text)
          .asString()
          .startsWith("set-config:context=")
          .endsWith(row.name() + "=" + canonical(row, other));
    }
    assertThat(between(conf(row, one), conf(row, one)))
        .isEqualTo(new ConfigChangeSet(List.of(), List.of()));
  }

  @ParameterizedTest
  @MethodSource("community")
  @Tag("F022")
  void removedValueResetsToDefault(RawRow row) {
    if (row.defaultValue().equals("-")
        || row.defaultValue().startsWith("~")
        || !row.isDefaultValid()) {
      return;
    }
    String fallback = row.defaultValue();
    String other =
        row.accepted().stream()
            .filter(value -> !canonical(row, value).equals(canonical(row, fallback)))
            .findFirst()
            .orElseThrow();
    ConfFile without =
        ConfigValidations.of(TestConfig.of(row.context(), "absent", JsonValue.of("x")).config())
            .conf();
    // Without the commit level in the spec, a pod uses its own value instead of the default.
    assertThat(between(without, conf(row, fallback)).impact())
        .isEqualTo(row.name().equals(CommitLevel.SETTING) ? expected(row) : ChangeImpact.NONE);
    ConfigChangeSet change = between(conf(row, other), without);
    assertThat(change.impact()).isEqualTo(expected(row));
    if (change.impact() == ChangeImpact.DYNAMIC) {
      assertThat(change.commands())
          .singleElement()
          .extracting(SetConfigCommand::text)
          .asString()
          .endsWith(row.name() + "=" + canonical(row, fallback));
    }
  }

  @ParameterizedTest
  @MethodSource("required")
  void clusterWideParameterIsNotRolledOutPerNode(RawRow row) {
    ConfigChangeSet change =
        between(conf(row, row.accepted().get(0)), conf(row, row.accepted().get(1)));
    assertThat(change.impact())
        .isEqualTo(row.has("parts") ? ChangeImpact.FORBIDDEN : ChangeImpact.RESTART);
    assertThat(change.commands()).isEmpty();
  }

  private static ChangeImpact expected(RawRow row) {
    if (row.has("parts")) {
      return ChangeImpact.FORBIDDEN;
    }
    if (row.has("wipes")) {
      return ChangeImpact.NEW_VOLUME_OR_WIPE;
    }
    boolean live = row.setConfig().startsWith("live") && !row.setConfig().endsWith("backing");
    return live || row.form().equals("log-level") ? ChangeImpact.DYNAMIC : ChangeImpact.RESTART;
  }

  private static String canonical(RawRow row, String value) {
    ConfigParameter parameter = TABLE.parameter(row.context(), row.name()).orElseThrow();
    return String.join(" ", parameter.type().canonical(List.of(value.split(" "))));
  }

  private static ConfFile conf(RawRow row, String value) {
    return ConfigValidations.of(
            TestConfig.of(row.context(), row.name(), JsonValue.of(value)).config())
        .conf();
  }

  private static ConfigChangeSet between(ConfFile before, ConfFile after) {
    return ConfigDiff.between(before, after, TABLE);
  }
}
