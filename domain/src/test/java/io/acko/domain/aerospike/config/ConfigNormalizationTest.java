package io.acko.domain.aerospike.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.aerospike.parameter.ConfigParameter;
import io.acko.domain.aerospike.parameter.ParameterFlag;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.aerospike.validation.EffectiveConfig;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings that are defaulted, translated or omitted during rendering. */
class ConfigNormalizationTest {
  private static final ObjectNames NAMES = new ObjectNames(new ClusterKey("data", "demo"));

  private static ClusterSpec spec(String text) {
    return ClusterSpec.read(Doc.of(text));
  }

  private static String conf(ClusterSpec spec) {
    return ServerConfig.of(spec, spec.racks().getFirst()).render(NAMES, spec, List.of());
  }

  private static List<ValidationFinding> findings(ClusterSpec spec) {
    return ConfigValidator.findings(spec, NAMES);
  }

  @Test
  void movesNamespaceDataSizeToStorageEngine() {
    ClusterSpec spec =
        spec(
            "{size: 3, aerospikeConfig: {namespaces: [{name: a, data-size: 1073741824, storage-engine: {type: memory}}]}}");
    assertThat(conf(spec)).contains("\tstorage-engine memory {\n\t\tdata-size 1073741824\n\t}");
    assertThat(findings(spec))
        .filteredOn(finding -> !finding.severity().isError())
        .extracting(ValidationFinding::path)
        .containsExactly("spec.aerospikeConfig.namespaces[0].data-size");
  }

  @Test
  void defaultsDataSizeToMinimumOfServerVersion() {
    String text =
        "{size: 3, image: \"%s\", aerospikeConfig: {namespaces: [{name: a, storage-engine: {type: memory}}]}}";
    assertThat(conf(spec(text.formatted("aerospike:ce-8.1.1.1")))).contains("data-size 536870912");
    assertThat(conf(spec(text.formatted("aerospike:ce-8.0.0.1")))).contains("data-size 268435456");
    assertThat(findings(spec(text.formatted("aerospike:ce-8.1.1.1"))))
        .filteredOn(finding -> !finding.severity().isError())
        .singleElement()
        .satisfies(warning -> assertThat(warning.message()).contains("minimum"));
  }

  @Test
  void translatesDataInMemoryToMemoryEngine() {
    String engine = "storage-engine: {type: device, file: /d/a, filesize: 1G, data-in-memory: %s}";
    String text = "{size: 3, aerospikeConfig: {namespaces: [{name: a, " + engine + "}]}}";
    assertThat(conf(spec(text.formatted(true))))
        .contains("\tstorage-engine memory {\n\t\tfile /d/a\n\t\tfilesize 1G\n\t}");
    assertThat(conf(spec(text.formatted(false))))
        .contains("\tstorage-engine device {\n\t\tfile /d/a\n\t\tfilesize 1G\n\t}");
    assertThat(ValidationFinding.errors(findings(spec(text.formatted(true))))).isEmpty();
  }

  // memory-size has no direct translation.
  @Test
  @Tag("B037")
  void rejectsMemorySizeWithReplacementHint() {
    ClusterSpec spec =
        spec(
            """
            {size: 3, aerospikeConfig: {namespaces: [{name: t, memory-size: 4294967296, storage-engine:
              {type: device, file: /d/t.dat, filesize: 4294967296, data-in-memory: true}}]}}
            """);
    assertThat(ValidationFinding.errors(findings(spec)))
        .singleElement()
        .satisfies(
            found -> {
              assertThat(found.path()).isEqualTo("spec.aerospikeConfig.namespaces[0].memory-size");
              assertThat(found.fix()).contains("storage-engine.data-size");
            });
  }

  // B041, and the minimum of proto-fd-max.
  @Test
  @Tag("B041")
  void reportsCommonMistakesWithFixes() {
    ClusterSpec spec =
        spec(
            """
            {size: 3, aerospikeConfig: {service: {proto-fd-max: 1000}, logging: [{name: console, any: info}],
              namespaces: [{name: test, storage-engine: {type: memory, data-size: 1G}}]}}
            """);
    assertThat(ValidationFinding.errors(findings(spec)))
        .extracting(ValidationFinding::text)
        .containsExactly(
            "spec.aerospikeConfig.logging[0].any: unknown config parameter name 'any' in "
                + "logging[*]; use context: any <level>, such as context: any info "
                + "[config-unknown-name]",
            "spec.aerospikeConfig.service.proto-fd-max: proto-fd-max must be >= 1024 and "
                + "<= 2147483647, not 1000; use an integer from 1024 to 2147483647 "
                + "[config-value-invalid]");
  }

  @Test
  @Tag("F126")
  void omitsUserSeedsWithWarning() {
    JsonObject config =
        TestConfig.BASE.overlaidBy(
            Doc.of(
                "{network: {heartbeat: {mesh-seed-address-port: [a.b 3002]}, info: {port: 3003}}}"));
    ClusterSpec spec =
        ClusterSpec.read(JsonObject.build().put("size", 2).put("aerospikeConfig", config).build());
    assertThat(conf(spec)).doesNotContain("a.b 3002", "info {", "3003");
    assertThat(findings(spec))
        .filteredOn(finding -> !finding.severity().isError())
        .extracting(ValidationFinding::path)
        .containsExactly(
            "spec.aerospikeConfig.network.info",
            "spec.aerospikeConfig.network.heartbeat.mesh-seed-address-port");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"3K | 3072", "[4000] | 4000", "4e3 | 4000", "\"4000\" | 4000", "\" 4000 \" | 4000"})
  void seedsUseConfiguredHeartbeatPort(String written, int port) {
    ClusterSpec spec =
        spec(
            """
            {size: 2, aerospikeConfig: {network: {heartbeat: {port: %s}, service: {port: %s}},
              namespaces: [{name: a, storage-engine: {type: memory}}]}}
            """
                .formatted(written, written.equals("3K") ? "4K" : "3K"));
    ServerConfig config = ServerConfig.of(spec, spec.racks().getFirst());
    assertThat(ValidationFinding.errors(findings(spec))).isEmpty();
    assertThat(config.heartbeatPort()).isEqualTo(port);
    assertThat(config.servicePort()).isEqualTo(written.equals("3K") ? 4096 : 3072);
    assertThat(conf(spec)).contains("demo-0-1.demo.data.svc " + port + "\n");
  }

  // Defaults, translations, addresses, seeds and node ids do not affect the hash.
  @Test
  @Tag("B043")
  @Tag("B044")
  @Tag("F023")
  void hashCoversOnlyUserConfiguration() {
    JsonObject written = Doc.of("{namespaces: [{name: a, storage-engine: {type: memory}}]}");
    ServerConfig config = new ServerConfig(Optional.of(written));
    String text =
        "{size: %d, aerospikeNetworkPolicy: {accessType: %s}, aerospikeConfig: {namespaces: [{name: a, storage-engine: {type: memory}}]}}";
    ClusterSpec small = spec(text.formatted(1, "pod"));
    ClusterSpec large = spec(text.formatted(3, "hostInternal"));
    assertThat(ServerConfig.of(small, small.racks().getFirst()).hash(NAMES))
        .isEqualTo(config.hash(NAMES));
    assertThat(ServerConfig.of(large, large.racks().getFirst()).hash(NAMES))
        .isEqualTo(config.hash(NAMES));
    assertThat(conf(small)).isNotEqualTo(conf(large));
  }

  @Test
  void rendersPlaceholdersForAccessAddresses() {
    String text =
        "{size: 1, aerospikeNetworkPolicy: {accessType: %s, alternateAccessType: %s}, aerospikeConfig: {namespaces: [{name: a, storage-engine: {type: memory}}]}}";
    assertThat(conf(spec(text.formatted("pod", "hostInternal"))))
        .contains("\t\taccess-address MY_POD_IP\n", "\t\talternate-access-address MY_NODE_IP\n");
    assertThat(conf(spec(text.formatted("configuredIP", "configuredIP"))))
        .contains(
            "\t\taccess-address MY_ACCESS_ADDRESS\n",
            "\t\talternate-access-address MY_ALTERNATE_ACCESS_ADDRESS\n");
  }

  @Test
  void emptyConfigurationLacksOnlyNamespace() {
    ClusterSpec spec = spec("{size: 1, image: \"aerospike:ce-8.1.1.1\"}");
    assertThat(ValidationFinding.errors(findings(spec)))
        .extracting(ValidationFinding::path)
        .containsExactly("spec.aerospikeConfig.namespaces");
  }

  @Test
  void defaultsAllRequiredParameters() {
    ParameterTable table = ParameterTable.of(ServerVersion.NEWEST);
    JsonObject completed =
        EffectiveConfig.of(Optional.of(JsonObject.EMPTY), "demo", table).document();
    List<ConfigParameter> required =
        table.parameters().stream().filter(one -> one.is(ParameterFlag.REQUIRED)).toList();
    assertThat(required).isNotEmpty();
    for (ConfigParameter one : required) {
      String path = (one.context() + "/" + one.name()).replace('/', '.');
      assertThat(FieldPath.parse(path).in(completed)).as(path).isPresent();
    }
  }
}
