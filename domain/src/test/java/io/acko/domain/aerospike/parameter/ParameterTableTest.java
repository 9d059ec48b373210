package io.acko.domain.aerospike.parameter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParameterTableTest {
  private static final ParameterTable TABLE = ParameterTable.of(ServerVersion.NEWEST);

  @ParameterizedTest
  @CsvSource({
    "service,proto-fd-mx,proto-fd-max",
    "service,proto_fd_max,proto-fd-max",
    "service,cluster-nmae,cluster-name",
    "namespace,replication-facto,replication-factor",
    "namespace,nsup-periods,nsup-period",
    "network/heartbeat,intervall,interval",
    "namespace/storage-engine-device,file-size,filesize",
    "namespace,set,set",
    "'',namespace,namespace",
    "'',servce,service",
    "'',loging,logging",
  })
  void suggestsClosestNameInSection(String context, String typed, String meant) {
    ParameterLookup found = TABLE.lookup(context, typed);
    if (found instanceof ParameterLookup.Unknown(var similar, _)) {
      assertThat(similar).first().isEqualTo(meant);
    } else {
      assertThat(typed).isEqualTo(meant);
    }
  }

  @Test
  void suggestsSectionsForMisplacedName() {
    assertThat(TABLE.lookup("namespace", "stop-writes-used-pct"))
        .isInstanceOfSatisfying(
            ParameterLookup.Unknown.class,
            unknown ->
                assertThat(unknown.elsewhere())
                    .containsExactly(
                        "namespace/storage-engine-device", "namespace/storage-engine-memory"));
    assertThat(TABLE.lookup("network/fabric", "proto-fd-max"))
        .isEqualTo(new ParameterLookup.Unknown(List.of(), List.of("service")));
  }

  @Test
  void suggestsNothingForUnrelatedName() {
    assertThat(TABLE.lookup("service", "entirely-made-up-thing"))
        .isEqualTo(new ParameterLookup.Unknown(List.of(), List.of()));
  }

  @Test
  void enterpriseNamesAreNeverSuggested() {
    assertThat(TABLE.lookup("namespace", "rack-ids"))
        .isEqualTo(new ParameterLookup.Unknown(List.of(), List.of()));
  }

  @Test
  void selectsNewestTableNotNewerThanServer() {
    assertThat(dataSize("8.0.0.1")).contains("268435456");
    assertThat(dataSize("7.2.0")).contains("268435456");
    assertThat(dataSize("8.1.1.1")).contains("536870912");
    assertThat(dataSize("9.0.0")).contains("536870912");
    ParameterTable old = ParameterTable.of(ServerVersion.parse("8.0.0.1").orElseThrow());
    assertThat(old.section("network", "admin")).isEmpty();
    assertThat(old.parameter("network/admin", "port")).isEmpty();
    assertThat(old.parameter("namespace", "apply-ttl-reductions")).isEmpty();
    assertThat(old.parameter("namespace", "replication-factor")).isPresent();
  }

  private static String dataSize(String version) {
    return ParameterTable.of(ServerVersion.parse(version).orElseThrow())
        .parameter("namespace/storage-engine-memory", "data-size")
        .orElseThrow()
        .type()
        .validate(List.of("1"))
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({"8.1.1.1,false", "8.1.2.0,true", "8.1,true", "8.0.0.1,false", "9.0.0,true"})
  void supportsParameterFromItsPatchVersion(String version, boolean known) {
    ParameterTable table = ParameterTable.of(ServerVersion.parse(version).orElseThrow());
    for (ConfigParameter one :
        List.of(
            table.parameter("service", "cgroup-mem-tracking").orElseThrow(),
            table.parameter("namespace", "tomb-raider-unmark-threads").orElseThrow())) {
      assertThat(table.supports(one.since())).as(one.name()).isEqualTo(known);
    }
  }

  @Test
  void tableOverridesRowsOfItsBase() {
    Map<String, String> rows =
        ParameterTableLoader.over(
            Map.of(
                "service", "section plain | ce |",
                "service/a", "int 1..5 | - | 1 | live | ce |",
                "service/b", "bool | - | false | static | ce |"),
            Map.of("service/a", "int 1..9 | - | 3 | static | ce |", "service/b", "absent"));
    ParameterTable table = ParameterTable.parse(ServerVersion.NEWEST, rows);
    ConfigParameter changed = table.parameter("service", "a").orElseThrow();
    assertThat(changed.defaultValue()).isEqualTo(new ParameterDefault.Literal("3"));
    assertThat(changed.type().validate(List.of("9"))).isEmpty();
    assertThat(changed.isDynamic(true)).isFalse();
    assertThat(table.parameter("service", "b")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "'float 1..2 | - | 1 | live | ce |'",
    "'int 1..2 | - | 1 | sometimes | ce |'",
    "'int 1..2 | - | 1 | live | none |'",
    "'int 1..2 | - | 1 | live | ce | odd'",
    "'int 1..2 | 1'",
    "'section odd | ce |'",
  })
  void malformedRowFailsLoading(String row) {
    assertThatThrownBy(() -> ParameterTable.parse(ServerVersion.NEWEST, Map.of("service/a", row)))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("service/a");
  }

  @ParameterizedTest
  @CsvSource({
    "aerospike:ce-8.1.1.1,8.1.1.1",
    "aerospike/aerospike-server:8.1.2.0,8.1.2.0",
    "registry.local:5000/aerospike:ce-8.0.0.1,8.0.0.1",
    "registry.local:5000/aerospike,newest",
    "aerospike@sha256:0123456789abcdef,newest",
    "aerospike:ce-8.1.2.0@sha256:0123456789abcdef,8.1.2.0",
    "aerospike:latest,newest",
    "aerospike:8.1,8.1",
    "aerospike,newest",
    "aerospike:ce-8.1.2.4_1,8.1.2.4",
    "aerospike:ce-7.2.0.6,7.2.0.6",
    "aerospike/aerospike-server:7.2,7.2",
    "mirror.example/db:6.4.0.1,6.4.0.1",
    "mirror.example/db:v8.1.2-custom,8.1.2",
    "aerospike:3f9c2ab,newest",
    "aerospike:8f9c2ab,newest",
    "aerospike:7654321,newest",
    "aerospike:v1.4.2,newest",
    "aerospike:ce-3f9c2ab,newest",
    "team.example/aerospike:1.4.2,newest",
    "team.example/aerospike:v5.0.1,newest",
    "team.example/aerospike:1.0.0.17,newest",
    "team.example/aerospike:7,newest",
    "team.example/aerospike:24.10.1.2,newest",
    "team.example/aerospike:2026.01.15,newest",
  })
  // Neither a registry port nor a digest is a tag.
  @Tag("B058")
  void readsVersionFromImageTag(String image, String version) {
    assertThat(ServerVersion.ofImage(image).text()).isEqualTo(version);
  }

  @ParameterizedTest
  @CsvSource({
    "512M,536870912",
    "1g,1073741824",
    "1K,1024",
    "2T,2199023255552",
    "1P,1125899906842624",
    "7,7"
  })
  void sizesArePowersOf1024(String text, String number) {
    assertThat(ConfNumberParser.size(text).map(Object::toString)).contains(number);
  }

  @ParameterizedTest
  @CsvSource({"30d,2592000", "2H,7200", "10m,600", "5s,5", "5,5"})
  void timesAreSeconds(String text, String number) {
    assertThat(ConfNumberParser.seconds(text).map(Object::toString)).contains(number);
  }

  /** The Kelvin sign lowercases to k, and the long s uppercases to S. */
  @Test
  void rejectsNonAsciiLookalikeLetters() {
    assertThat(ConfNumberParser.size("1\u212a")).isEmpty();
    assertThat(ConfNumberParser.seconds("1\u017f")).isEmpty();
    ValueType flag = TABLE.parameter("service", "advertise-ipv6").orElseThrow().type();
    assertThat(flag.validate(List.of("fal\u017fe"))).isPresent();
    assertThat(flag.validate(List.of("FALSE"))).isEmpty();
  }

  @Test
  void rejectsSignFractionExponentAndLongUnit() {
    for (String bad : List.of("", "-1", "+1", "1.5", "1e6", "1GiB", "1KB", "G", "1 G", "٣")) {
      assertThat(ConfNumberParser.size(bad)).as(bad).isEqualTo(Optional.empty());
      assertThat(ConfNumberParser.seconds(bad)).as(bad).isEqualTo(Optional.empty());
    }
  }
}
