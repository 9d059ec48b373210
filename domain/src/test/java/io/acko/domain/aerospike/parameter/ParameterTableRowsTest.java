package io.acko.domain.aerospike.parameter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The loaded table matches every row of the data file. */
class ParameterTableRowsTest {
  private static final ParameterTable TABLE = ParameterTable.of(new ServerVersion(8, 1, 2));

  static List<RawRow> parameters() {
    return RawRow.parameters();
  }

  static List<RawRow> obsolete() {
    return RawRow.obsolete();
  }

  @ParameterizedTest
  @MethodSource("parameters")
  void acceptsExactlyTheValuesOfItsRow(RawRow row) {
    ConfigParameter parameter = TABLE.parameter(row.context(), row.name()).orElseThrow();
    for (String value : row.accepted()) {
      assertThat(parameter.type().validate(words(value))).as(value).isEmpty();
    }
    for (String value : row.rejected()) {
      assertThat(parameter.type().validate(words(value))).as(value).isPresent();
    }
    assertThat(parameter.type().fix()).startsWith("use ");
  }

  @Test
  void suggestsAerospikeUnitForKubernetesQuantity() {
    ValueType size =
        TABLE.parameter("namespace/storage-engine-memory", "data-size").orElseThrow().type();
    assertThat(size.validate(List.of("4Gi"))).isPresent();
    assertThat(size.fix(List.of("4Gi"))).startsWith("use 4G,");
    assertThat(size.fix(List.of("4GB"))).isEqualTo(size.fix());
    assertThat(size.fix(List.of())).isEqualTo(size.fix());
  }

  @ParameterizedTest
  @MethodSource("parameters")
  void mutabilityAndEditionMatchRow(RawRow row) {
    ConfigParameter parameter = TABLE.parameter(row.context(), row.name()).orElseThrow();
    assertThat(parameter.mutability().text()).isEqualTo(row.setConfig());
    assertThat(parameter.isDynamic(false))
        .isEqualTo(row.setConfig().matches("live|live-unchecked"));
    assertThat(parameter.isEnterpriseOnly()).isEqualTo(row.isEnterprise());
    assertThat(TABLE.lookup(row.context(), row.name()))
        .isEqualTo(new ParameterLookup.Found(parameter));
    for (ParameterFlag trait : ParameterFlag.values()) {
      assertThat(parameter.is(trait)).as(trait.text()).isEqualTo(row.has(trait.text()));
    }
  }

  @ParameterizedTest
  @MethodSource("parameters")
  void literalDefaultIsValidUnlessParameterIsStatic(RawRow row) {
    ConfigParameter parameter = TABLE.parameter(row.context(), row.name()).orElseThrow();
    Optional<String> literal = parameter.defaultValue().literal();
    assertThat(literal.isPresent())
        .isEqualTo(!row.defaultValue().equals("-") && !row.defaultValue().startsWith("~"));
    if (!row.isEnterprise()) {
      assertThat(row.isDefaultValid() || row.setConfig().equals("static"))
          .as("an out-of-range default is never sent with set-config: %s", literal)
          .isTrue();
    }
  }

  @Test
  void onlyAdminPortHasOutOfRangeDefault() {
    assertThat(parameters().stream().filter(row -> !row.isEnterprise() && !row.isDefaultValid()))
        .extracting(RawRow::toString)
        .containsExactly("network/admin/port");
    assertThat(TABLE.parameter("network/admin", "port").orElseThrow().defaultValue())
        .isEqualTo(new ParameterDefault.Literal("0"));
  }

  @ParameterizedTest
  @MethodSource("obsolete")
  void obsoleteNameReturnsServerHint(RawRow row) {
    assertThat(TABLE.lookup(row.context(), row.name()))
        .isEqualTo(
            new ParameterLookup.Removed(
                new RemovedParameter(row.context(), row.name(), row.cells().get(1))));
  }

  @Test
  void rowCountMatchesReference() {
    List<RawRow> rows = RawRow.parameters();
    // The reference combines console and file; the data file has a row for each.
    // It also has allow-unsafe-lua, which is newer than the reference.
    assertThat(rows).hasSize(255 + 1 + 1);
    assertThat(rows.stream().filter(row -> row.setConfig().matches("live|live-unchecked")))
        .hasSize(104);
    assertThat(rows.stream().filter(row -> row.setConfig().equals("live-with-backing"))).hasSize(1);
    assertThat(rows.stream().filter(RawRow::isEnterprise)).hasSize(73);
    assertThat(RawRow.obsolete()).hasSize(31);
  }

  @Test
  void loadsEveryRowExactlyOnce() {
    Set<String> keys = new HashSet<>();
    RawRow.all().forEach(row -> assertThat(keys.add(row.toString())).as("%s", row).isTrue());
    assertThat(TABLE.parameters().size() + TABLE.sections().size() + TABLE.obsolete().size())
        .isEqualTo(keys.size());
  }

  private static List<String> words(String value) {
    return value.isEmpty() ? List.of() : List.of(value.split(" "));
  }
}
