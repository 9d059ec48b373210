package io.acko.adapters.crd.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchemaValidatorTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          spec: {size: 3, image: a}                           |
          spec: {size: null}                                  |
          spec: {aerospikeConfig: {any: [thing, 1]}}          |
          spec: {podSpec: {affinity: {unheardOf: 1}}}         |
          spec: {maxUnavailable: 25%}                         |
          spec: {maxUnavailable: 1}                           |
          spec: {podService: {}}                              |
          spec: {monitoring: {metricLabels: {a: b}}}          |
          {}                                                  | spec
          spec: {size: 9}                                     | spec.size
          spec: {size: '3'}                                   | spec.size
          spec: {size: 3.5}                                   | spec.size
          spec: {image: 3}                                    | spec.image
          spec: {paused: 'yes'}                               | spec.paused
          spec: {maxUnavailable: true}                        | spec.maxUnavailable
          spec: {siez: 3}                                     | spec.siez
          spec: {rackConfig: {racks: []}}                     | spec.rackConfig.racks
          spec: {rackConfig: {racks: [{id: 0}]}}              | spec.rackConfig.racks[0].id
          spec: {rackConfig: {racks: [{id: 1}, {zone: a}]}}   | spec.rackConfig.racks[1].id
          spec: {podSpec: {podManagementPolicy: Both}}        | spec.podSpec.podManagementPolicy
          spec: {circuitBreaker: {openDuration: soon}}             | spec.circuitBreaker.openDuration
          spec: {templateRef: {name: ''}}                     | spec.templateRef.name
          spec: {operations: [{kind: PodRestart, id: a}, {kind: PodRestart, id: b}]} | spec.operations
          spec: {monitoring: {metricLabels: {a: 1}}}          | spec.monitoring.metricLabels.a
          """)
  void reportsWhatTheApiServerWouldReject(String yaml, String path) throws InvalidYamlException {
    assertThat(violations(yaml))
        .extracting(ValidationFinding::path)
        .isEqualTo(path == null ? List.of() : List.of(path));
  }

  @Test
  void suggestsAFix() throws InvalidYamlException {
    assertThat(violations("spec: {aerospikeConfg: {}}").getFirst().fix())
        .isEqualTo("rename it to aerospikeConfig");
    assertThat(
            violations("spec: {storage: {volumes: [{name: a, source: {}, initMethod: wipe}]}}")
                .getFirst()
                .fix())
        .contains("use one of")
        .contains("blkdiscard");
    assertThat(violations("spec: {size: 9}").getFirst())
        .isEqualTo(SchemaValidator.violation("spec.size", "9", "is 9", "use an integer, 0 to 8"));
    assertThat(violations("spec: {size: '3'}").getFirst().fix()).isEqualTo("remove the quotes");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          storage: {volumes: []}                  | move it to spec.storage
          aerospikeConfig: {service: {}}          | move it to spec.aerospikeConfig
          metadata: {size: 3}                     | move it to spec.size
          spec: {podSpec: {storage: {}}}          | move it to spec.storage
          spec: {nodeSelector: {a: b}}            | move it to spec.podSpec.nodeSelector
          spec: {racks: [{id: 1}]}                | move it to spec.rackConfig.racks
          spec: {namespaces: [{name: a}]}         | move it to spec.aerospikeConfig.namespaces
          spec: {storage: {image: a}}             | move it to spec.image
          spec: {size: 3, name: a}                | remove it
          spec: {unheardOf: 1}                    | remove it
          spec: {spec: {size: 1}}                 | move it to spec
          """)
  void suggestsTheLocationOfAMisplacedField(String yaml, String fix) throws InvalidYamlException {
    assertThat(violations(yaml)).filteredOn(one -> !one.path().equals("spec")).hasSize(1);
    assertThat(violations(yaml).getFirst().fix()).isEqualTo(fix);
  }

  @Test
  @Tag("B193")
  void acceptsRackMaxUnavailableAndIgnoresTheStatus() throws InvalidYamlException {
    String yaml =
        """
        spec: {rackConfig: {racks: [{id: 1, maxUnavailable: 1}]}}
        status: {phase: Unknown, size: many, unknownField: 1}
        """;
    assertThat(violations(yaml)).isEmpty();
  }

  @Test
  void validatesMetadata() throws InvalidYamlException {
    assertThat(violations("spec: {}\nmetadata: {name: a, labels: {a: 1}, lables: {a: b}}"))
        .extracting(ValidationFinding::path)
        .containsExactly("metadata.labels.a", "metadata.lables");
  }

  @Test
  void appliesDefaultsOnlyIfTheParentExists() throws InvalidYamlException {
    assertThat(
            completed("spec: {aerospikeNetworkPolicy: {}}")
                .text("spec", "aerospikeNetworkPolicy", "accessType"))
        .contains("pod");
    assertThat(completed("spec: {size: 1}").at("spec", "aerospikeNetworkPolicy")).isEmpty();
    assertThat(completed("spec: {size: 1}").at("status")).isEmpty();
  }

  private static List<ValidationFinding> violations(String yaml) throws InvalidYamlException {
    return SchemaValidator.of(CustomResourceDefinitions.CLUSTERS, object(yaml));
  }

  private static JsonObject completed(String yaml) throws InvalidYamlException {
    return SchemaDefaults.apply(CustomResourceDefinitions.CLUSTERS, object(yaml));
  }

  private static JsonObject object(String yaml) throws InvalidYamlException {
    String header = "kind: AerospikeCluster\n";
    return YamlCodec.read("f", yaml.equals("{}") ? header : header + yaml).getFirst().object();
  }
}
