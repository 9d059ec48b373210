package io.acko.domain.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.json.JsonObject;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Every accepted way to write one in-memory namespace with a single replica is treated alike. */
@ParameterizedClass
@ValueSource(
    strings = {
      "aerospikeConfig: {namespaces: [{name: test, replication-factor: 1, %s}]}",
      "aerospikeConfig: {namespace: [{name: test, replication-factor: 1, %s}]}",
      "aerospikeConfig: {namespace test: {replication-factor: 1, %s}}",
      "aerospikeConfig: {namespaces test: {replication-factor: 1, %s}}",
      "aerospikeConfig: {namespaces: [{name: test, replication-factor: [1], %s}]}",
      "aerospikeConfig: {namespaces: [{name: test, replication-factor: \" 1\", %s}]}",
      "rackConfig: {racks: [{id: 1, aerospikeConfig: {namespaces: [{name: test, replication-factor: 1, %s}]}}]}"
    })
class NamespaceSectionsTest {
  private static final String ENGINE = "storage-engine: {type: memory, data-size: 1G}";

  private final ClusterSpec spec;

  NamespaceSectionsTest(String written) {
    JsonObject own = Doc.of("{" + written.formatted(ENGINE) + "}");
    spec = ClusterSpec.read(Clusters.specDocument(3).without("aerospikeConfig").overlaidBy(own));
  }

  @Test
  void factorIsTheOneInTheRenderedFile() {
    assertThat(render(config())).contains("namespace test {", "replication-factor 1\n");
    assertThat(ReplicationFactors.of(spec).byNamespace()).isEqualTo(Map.of("test", 1));
  }

  @Test
  void anotherFactorChangesOnlyThatLine() {
    assertThat(render(config().withFactors(Map.of("test", 3))))
        .isEqualTo(render(config()).replace("replication-factor 1", "replication-factor 3"));
  }

  @Test
  void conflictResolutionHasItsDefault() {
    assertThat(render(config())).contains("conflict-resolution-policy last-update-time");
  }

  @Test
  void consentAppliesToTheNamespace() {
    TestCluster cluster = TestCluster.stable(spec);

    assertThat(safety(cluster).acceptsInAllNamespaces(Loss.RECORDS)).isFalse();
    assertThat(safety(cluster.allowDataLoss("test")).acceptsInAllNamespaces(Loss.RECORDS)).isTrue();
  }

  private static SafetyContext safety(TestCluster cluster) {
    return SafetyContext.of(cluster.observed(), cluster.operatorState(), cluster.now());
  }

  private ServerConfig config() {
    return ServerConfig.of(spec, spec.racks().getFirst());
  }

  private String render(ServerConfig config) {
    return config.render(TestCluster.fresh(spec).observed().names(), spec, List.of());
  }
}
