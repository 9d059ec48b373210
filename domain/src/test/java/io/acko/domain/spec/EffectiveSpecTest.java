package io.acko.domain.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.PropertySeed;
import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.json.RandomDocuments;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster's values take precedence over overrides, and those over the template, as in ACKO. */
class EffectiveSpecTest {
  private static final long SEED = PropertySeed.VALUE;
  private static final ObjectNames NAMES = new ObjectNames(new ClusterKey("data", "demo"));

  private static JsonObject effective(String spec, String template) {
    return EffectiveSpec.of(Doc.of(spec), Doc.of(template), NAMES);
  }

  /** Another image for any of these versions would restart pods when the operator is upgraded. */
  @ParameterizedTest
  @CsvSource({"0, '', 1.16.1", "1, '', 1.34.0", "2, docker.io/, 1.34.0"})
  void defaultExporterDependsOnTheRecordedDefaults(int version, String registry, String tag) {
    ObjectNames names =
        new ObjectNames(new ClusterKey("data", "demo"), new ClusterDefaults("demo", version));
    JsonObject monitored = Doc.of("{monitoring: {enabled: true}}");

    assertThat(
            List.of(
                EffectiveSpec.of(monitored, JsonObject.EMPTY, names),
                EffectiveSpec.of(JsonObject.EMPTY, monitored, names)))
        .extracting(spec -> ClusterSpec.read(spec).monitoring().image())
        .containsOnly(registry + "aerospike/aerospike-prometheus-exporter:" + tag);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      value = {
        "{size: 2} | {size: 3} | size | 2",
        "{size: 0} | {size: 3} | size | 3",
        "{} | {size: 3, image: \"a:1\"} | image | a:1",
        "{image: \"b:1\"} | {image: \"a:1\"} | image | b:1",
        "{overrides: {size: 4}} | {size: 3} | size | 4",
        "{overrides: {size: 4}} | {} | size | 4",
        "{aerospikeConfig: {service: {a: 1}}} | {aerospikeConfig: {service: {a: 2, b: 3}}} |"
            + " aerospikeConfig.service.a | 1",
        "{aerospikeConfig: {service: {a: 1}}} | {aerospikeConfig: {service: {a: 2, b: 3}}} |"
            + " aerospikeConfig.service.b | 3",
        "{overrides: {aerospikeConfig: {service: {b: 4}}}} | {aerospikeConfig: {service: {a: 2, b:"
            + " 3}}} | aerospikeConfig.service.b | 4",
        "{overrides: {aerospikeConfig: {service: {b: 4}}}} | {aerospikeConfig: {service: {a: 2, b:"
            + " 3}}} | aerospikeConfig.service.a | 2",
        "{aerospikeConfig: {namespaces: [{name: n, x: 1}]}} | {aerospikeConfig: {namespaceDefaults:"
            + " {x: 2, storage-engine: {type: memory}}}} | aerospikeConfig.namespaces[0].x | 1",
        "{aerospikeConfig: {namespaces: [{name: n}]}} | {aerospikeConfig: {namespaceDefaults:"
            + " {storage-engine: {type: memory}}}} |"
            + " aerospikeConfig.namespaces[0].storage-engine.type | memory",
        "{aerospikeConfig: {network: {heartbeat: {interval: 1}}}} | {aerospikeConfig: {network:"
            + " {heartbeat: {interval: 2, timeout: 3}}}} |"
            + " aerospikeConfig.network.heartbeat.interval | 1",
        "{aerospikeConfig: {network: {heartbeat: {interval: 1}}}} | {aerospikeConfig: {network:"
            + " {heartbeat: {interval: 2, timeout: 3}}}} |"
            + " aerospikeConfig.network.heartbeat.timeout | 3",
        "{podSpec: {podManagementPolicy: Parallel}} | {scheduling: {podManagementPolicy:"
            + " OrderedReady}} | podSpec.podManagementPolicy | Parallel",
        "{} | {scheduling: {podManagementPolicy: OrderedReady}} | podSpec.podManagementPolicy |"
            + " OrderedReady",
        "{} | {scheduling: {tolerations: [{key: a}]}} | podSpec.tolerations[0].key | a",
        "{} | {scheduling: {podAntiAffinityLevel: required}} |"
            + " podSpec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey"
            + " | kubernetes.io/hostname",
        "{} | {scheduling: {podAntiAffinityLevel: none}} | podSpec.multiPodPerHost | true",
        "{} | {scheduling: {podAntiAffinityLevel: preferred}} |"
            + " podSpec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight"
            + " | 100",
        "{overrides: {scheduling: {podManagementPolicy: Parallel}}} | {scheduling:"
            + " {podManagementPolicy: OrderedReady, tolerations: [{key: a}]}} |"
            + " podSpec.podManagementPolicy | Parallel",
        "{} | {storage: {storageClassName: fast}} | storage.volumes[0].source.persistentVolume.size"
            + " | 1Gi",
        "{} | {storage: {storageClassName: fast, resources: {requests: {storage: 9Gi}}}} |"
            + " storage.volumes[0].source.persistentVolume.size | 9Gi",
        "{} | {storage: {storageClassName: fast}} | storage.volumes[0].aerospike.path |"
            + " /opt/aerospike/data",
        "{storage: {volumes: [{name: own}]}} | {storage: {storageClassName: fast}} |"
            + " storage.volumes[0].name | own",
        "{} | {resources: {limits: {memory: 2Gi}}} |"
            + " podSpec.aerospikeContainer.resources.limits.memory | 2Gi",
        "{overrides: {resources: {limits: {cpu: 1}}}} | {resources: {limits: {memory: 2Gi}}} |"
            + " podSpec.aerospikeContainer.resources.limits.cpu | 1",
        "{} | {monitoring: {enabled: true}} | monitoring.port | 9145",
        "{} | {monitoring: {enabled: true}} | monitoring.exporterImage |"
            + " docker.io/aerospike/aerospike-prometheus-exporter:1.34.0",
        "{} | {monitoring: {enabled: true, serviceMonitor: {enabled: true}}} |"
            + " monitoring.serviceMonitor.interval | 30s",
        "{monitoring: {port: 1}} | {monitoring: {enabled: true, port: 2}} | monitoring.port | 1",
        "{} | {aerospikeNetworkPolicy: {accessType: hostInternal}} |"
            + " aerospikeNetworkPolicy.accessType | hostInternal",
      })
  @Tag("F094")
  void appliesPrecedence(String spec, String template, String path, String value) {
    assertThat(FieldPath.parse(path).in(effective(spec, template)).flatMap(JsonValue::asText))
        .contains(value.strip());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      value = {
        "{} | {scheduling: {podAntiAffinityLevel: none}} | podSpec.affinity",
        "{} | {scheduling: {nodeAffinity: {x: 1}}} | podSpec.affinity.podAntiAffinity",
        "{overrides: {resources: {limits: {cpu: 1}}}} | {resources: {limits: {memory: 2Gi}}} |"
            + " podSpec.aerospikeContainer.resources.limits.memory",
        "{monitoring: {port: 1}} | {monitoring: {enabled: true}} | monitoring.enabled",
        "{podSpec: {affinity: {podAntiAffinity: {x: 1}}}} | {scheduling: {podAntiAffinityLevel:"
            + " required}} |"
            + " podSpec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution",
        "{} | {description: text, rackConfig: {maxRacksPerNode: 1}} | rackConfig",
      })
  void doesNotInheritField(String spec, String template, String path) {
    assertThat(FieldPath.parse(path).in(effective(spec, template))).isEmpty();
  }

  /** Another result would restart the pods of these clusters when the operator is upgraded. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void olderClusterKeepsTheAntiAffinityOfItsTemplate(int version) {
    ObjectNames names = new ObjectNames(NAMES.cluster(), new ClusterDefaults("demo", version));
    JsonObject unset = Doc.of("{scheduling: {tolerations: [{key: a}]}}");
    JsonObject none = Doc.of("{scheduling: {podAntiAffinityLevel: none}}");

    assertThat(EffectiveSpec.of(JsonObject.EMPTY, unset, names).toString()).contains("preferred");
    assertThat(EffectiveSpec.of(JsonObject.EMPTY, none, names).has("podSpec")).isFalse();
  }

  @Test
  void leavesSpecUnchangedWithoutTemplate() {
    JsonObject spec = Doc.of("{size: 3, templateRef: {name: t}, podSpec: {}}");
    assertThat(EffectiveSpec.of(spec, JsonObject.EMPTY, NAMES)).isEqualTo(spec);
  }

  @Test
  void mergeIsIdempotentForAnyDocuments() {
    RandomDocuments documents = new RandomDocuments(new Random(SEED));
    JsonObject spec =
        Doc.of(
            """
            {size: 3, aerospikeConfig: {service: {a: 1}, network: {heartbeat: {mode: mesh}}, namespaces: [{name: n}]},
              podSpec: {affinity: {}}, storage: {volumes: []}, monitoring: {}, overrides: {size: 2, scheduling: {}}}
            """);
    JsonObject template =
        Doc.of(
            """
            {size: 3, image: i, resources: {limits: {cpu: 1}}, storage: {storageClassName: a},
              scheduling: {tolerations: [{key: a}]}, monitoring: {enabled: true},
              aerospikeConfig: {service: {b: 1}, namespaceDefaults: {x: 1}, network: {heartbeat: {interval: 1}}}}
            """);
    for (int i = 0; i < 3000; i++) {
      JsonObject one = documents.mutated(documents.mutated(spec)).asMap();
      JsonObject below = documents.mutated(documents.mutated(template)).asMap();
      JsonObject effective = EffectiveSpec.of(one, below, NAMES);
      assertThat(EffectiveSpec.of(effective, below, NAMES))
          .as("-Dproperty.seed=%d, document %d", SEED, i)
          .isEqualTo(effective);
    }
  }
}
