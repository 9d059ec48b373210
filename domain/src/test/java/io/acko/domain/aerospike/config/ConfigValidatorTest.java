package io.acko.domain.aerospike.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Findings are attributed to the cluster's or the rack's configuration. */
class ConfigValidatorTest {
  private static final ObjectNames NAMES = new ObjectNames(new ClusterKey("data", "demo"));

  private static List<String> paths(JsonObject cluster, String... racks) {
    JsonObject spec =
        JsonObject.build()
            .put("size", 4)
            .put("image", "aerospike:ce-8.1.1.1")
            .put("aerospikeConfig", cluster)
            .put(
                "rackConfig",
                JsonObject.build()
                    .put("racks", JsonArray.of(List.of(racks).stream().map(Doc::of).toList()))
                    .build())
            .build();
    return ValidationFinding.errors(ConfigValidator.findings(ClusterSpec.read(spec), NAMES))
        .stream()
        .map(ValidationFinding::path)
        .toList();
  }

  @Test
  void reportsClusterErrorOnceForAllRacks() {
    assertThat(
            paths(
                TestConfig.BASE.overlaidBy(Doc.of("{service: {proto-fd-max: 1}}")),
                "{id: 1}",
                "{id: 2, aerospikeConfig: {service: {migrate-threads: 2}}}"))
        .containsExactly("spec.aerospikeConfig.service.proto-fd-max");
  }

  @Test
  @Tag("F017")
  void reportsRackErrorAtRackPath() {
    assertThat(
            paths(
                TestConfig.BASE,
                "{id: 1}",
                "{id: 2, aerospikeConfig: {service: {proto-fd-max: 1}, xdr: {}}}"))
        .containsExactly(
            "spec.rackConfig.racks[1].aerospikeConfig.service.proto-fd-max",
            "spec.rackConfig.racks[1].aerospikeConfig.xdr");
  }

  @Test
  void attributesReplacedNamespacesToRack() {
    assertThat(
            paths(
                TestConfig.BASE,
                "{id: 1, aerospikeConfig: {namespaces: [{name: a, storage-engine: {type: device}}]}}"))
        .containsExactly("spec.rackConfig.racks[0].aerospikeConfig.namespaces[0].storage-engine");
  }

  @Test
  void reportsConflictBetweenClusterAndRack() {
    assertThat(
            paths(
                TestConfig.BASE, "{id: 1, aerospikeConfig: {network: {heartbeat: {port: 3000}}}}"))
        .containsExactly("spec.rackConfig.racks[0].aerospikeConfig.network.heartbeat.port");
  }

  @Test
  void attributesMissingSettingToCluster() {
    assertThat(paths(TestConfig.BASE.without("namespaces"), "{id: 1}"))
        .containsExactly("spec.aerospikeConfig.namespaces");
  }
}
